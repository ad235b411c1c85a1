"""New text keeps its heading, a key stays unique, and a count stays true, in every format."""

from test_merge import MergeTestCase, items, member, odt, span, style, table
from test_merge_rules import BERG, END, FORMATS, LI, POLICE, TABLES


def marked(heading, bullet="- ", gap="\n\n"):
    return lambda sections: "\n\n".join(
        (heading % title + gap if title else "") + "\n".join(bullet + name for name in names)
        for title, *names in sections)


def in_odt(heading, write_names=items):
    return lambda sections: odt(
        *((heading % title if title else "") + write_names(*names) for title, *names in sections),
        automatic=style("T1"))


def paragraphs(*names):
    return "".join(f"<text:p>{name}</text:p>" for name in names)


SECTIONS = {
    "Markdown": marked("## %s"), "underlined": marked("%s\n-----"), "bold": marked("**%s**"),
    "AsciiDoc": marked("== %s", "* "), "wiki": marked("== %s ==", "* ", "\n"), "HTML": marked("<h2>%s</h2>"),
    "LaTeX": marked("\\section{%s}", "\\item ", "\n"), "colon": marked("%s:", gap="\n"),
    "bare lines": marked("%s", "", "\n"), "unmarked": marked("%s"), "nested": marked("- %s", "  - ", "\n"),
    "Org": marked("* %s", gap="\n"), "brackets": marked("[%s]", "", "\n"),
    "introduction": marked("The returning officer gave us these names last night as %s:"),
    "sentences": marked("%s", "We spoke to "), "ODT": in_odt('<text:h text:outline-level="2">%s</text:h>'),
    "ODT, unmarked": in_odt("<text:p>%s</text:p>"),
    "ODT, bold": in_odt(f"<text:p>{span('T1', '%s')}</text:p>", paragraphs),
    "ODT, table": in_odt("<text:h>%s</text:h>", lambda *names: table(*names, name=names[0])),
}
ELECTED, COUNTING = ["Elected", "Berg", "Dahl"], ["Still counting", "Moen", "Lund", "Vik", "Haug"]
PROSE = {name: FORMATS[name] for name in ("Markdown", "wrapped", "ODT")}


def body_of(data):
    return member(data).partition("<office:body>")[2]


class MeaningTestCase(MergeTestCase):
    def assert_refused_in(self, formats, *versions, reason):
        for name, write in formats.items():
            with self.subTest(name, versions=versions):
                self.assert_refused(*map(write, versions), reason)

    def assert_merges_in(self, formats, *versions):
        """The last version is the result."""
        for name, write in formats.items():
            with self.subTest(name, versions=versions):
                base, file, other, expected = map(write, versions)
                merged = self.merged(base, file, other)
                if isinstance(expected, str):
                    self.assertEqual(merged.decode(), expected)
                else:
                    self.assertEqual(body_of(merged), body_of(self.merged(expected, expected, expected)))


class HeadingTests(MeaningTestCase):
    def test_a_new_name_keeps_its_heading(self):
        for changed in (
            [[*ELECTED, *COUNTING[1:]]], [ELECTED, ["Defeated", *COUNTING[1:]]],
            [ELECTED, COUNTING[:2], ["Withdrawn", *COUNTING[2:]]],
        ):
            added = [ELECTED, [*COUNTING, "Nygaard"]]
            self.assert_refused_in(SECTIONS, [ELECTED, COUNTING], changed, added, reason="heading|overlap")

    def test_a_corrected_typo_or_a_change_to_another_heading_merges(self):
        base = [ELECTED, ["Still cuonting", *COUNTING[1:]]]
        added, renamed = [ELECTED, [*base[1], "Nygaard"]], ["Elected today", *ELECTED[1:]]
        self.assert_merges_in(SECTIONS, base, [renamed, COUNTING], added, [renamed, [*COUNTING, "Nygaard"]])

    def test_a_small_change_of_meaning_is_no_typo(self):
        for old, new in (
            ("Hired", "Fired"), ("Round 1", "Round 2"), ("Iran", "Iraq"), ("Now open", "Not open"),
            ("Elected", "Elected?"), ("Elected", "Unelected"), ("Ward A", "Ward B"),
        ):
            versions = [[old, *COUNTING[1:]]], [[new, *COUNTING[1:]]], [[old, *COUNTING[1:], "Nygaard"]]
            self.assert_refused(*map(SECTIONS["Markdown"], versions), "another heading")

    def test_every_heading_above_counts_except_the_headline(self):
        base = f"# Results\n\n## Elected\n\n### North\n\n{LI}\n\n{POLICE} We met Moen, Lund and Vik.\n"
        for added in (f"{base}\n{END}\n", base.replace("Lund", "Lund, Haug")):
            self.assert_refused(base, base.replace("Elected", "Defeated"), added, "another heading")
            self.merged(base, base.replace("Results", "A long night"), added)

    def test_a_replaced_name_is_new_text(self):
        versions = [COUNTING], [["Elected", *COUNTING[1:]]], [[*COUNTING[:-1], "Nygaard"]]
        self.assert_refused(*map(SECTIONS["Markdown"], versions), "another heading")

    def test_code_and_pictures_are_no_headings(self):
        for block in ("```sh\n# old\n```", "[source,sh]\n----\n# old\n----", "![The old pier](pier.jpg)"):
            base = f"{block}\n\n{LI}\n\n{BERG}\n"
            self.merged(base, base.replace("old", "former"), f"{base}\n{END}\n")

    def test_a_short_line_is_not_always_a_heading(self):
        for base, added in (
            ("Old pier\nNew bridge\nTown hall\n", "Fish market\n"),
            (f"Old pier sold\n\n{LI}\n\n{BERG}\n", END),
            (f"# One\n\n{LI}\n\n# Two\n\nOld pier\n\n{BERG}\n", END),
        ):
            self.merged(base, base.replace("Old", "Former"), base + added)

    def test_a_new_row_keeps_its_subheading(self):
        base = ["name|votes", "Elected|", "Berg|900", "Still counting|", "Moen|300", "Lund|200"]
        formats = {name: TABLES[name] for name in (",", ";", "Markdown", "ODT")}
        self.assert_refused_in(formats, base, base[:3] + base[4:], [*base, "Vik|100"], reason="another head")

    def test_a_corrected_word_is_no_new_text(self):
        base = f"## Elected\n\n{LI}\n\n{BERG}\n"
        self.merged(base, base.replace("Elected", "Accused"), base.replace("a payment", "a small bribe"))


class KeyTests(MeaningTestCase):
    def test_a_field_is_not_added_twice(self):
        def fields(fence, pattern):
            return lambda pairs: "\n".join([fence, *(pattern % pair for pair in pairs), fence, "", LI])

        formats = {
            "YAML": fields("---", "%s: %s"), "TOML": fields("+++", '%s = "%s"'), "bare": fields("", "%s: %s"),
            "Org": fields("", "#+%s: %s"), "AsciiDoc": fields("", ":%s: %s"),
            "ODT": lambda pairs: odt(*(": ".join(pair) for pair in pairs), LI),
        }
        base = [("title", "Budget"), ("desk", "city"), ("author", "Ada"), ("status", "draft")]
        first = [base[0], ("embargo", "Friday"), *base[1:]]
        self.assert_refused_in(formats, base, first, [*base, ("Embargo", "none")], reason="embargo.*twice")
        last = ("photo", "Grace")
        self.assert_merges_in(formats, base, first, [*base, last], [*first, last])

    def test_a_nested_field_belongs_to_its_parent(self):
        base = "---\nprint:\n  page: 3\n  desk: city\nweb:\n  slot: top\n---\n"
        self.merged(base, base.replace("3\n", "3\n  by: x\n"), base.replace("top\n", "top\n  by: y\n"))
        sides = base.replace("print:\n", "print:\n  by: x\n"), base.replace("city\n", "city\n  by: y\n")
        self.assert_refused(base, *sides, "twice")

    def test_a_row_is_not_added_twice(self):
        base = ["ward|votes|seats", "North|900|1", "South|700|1"]
        sides = [*base[:2], "Harbour|2100|3", base[2]], [*base, "Harbour|1900|2"]
        self.assert_refused_in(TABLES, base, *sides, reason="twice")

    def test_a_first_column_that_repeats_is_no_key(self):
        base = ["party|name|seats", "Left|Berg|1", "Right|Dahl|1"]
        first = [*base[:2], "Left|Moen|3", base[2]]
        self.assert_merges_in(TABLES, base, first, [*base, "Left|Vik|2"], [*first, "Left|Vik|2"])

    def test_a_renamed_row_does_not_take_the_old_rows_figure(self):
        versions = (["ward|party|seats", row] for row in ("North|Left|1", "South|Left|1", "North|Left|2"))
        self.assert_refused_in(TABLES, *versions, reason="renames|overlap")


class SharedCutTests(MeaningTestCase):
    def test_a_word_that_both_cut_may_be_used_in_another_paragraph(self):
        cut = ["The city bought the buses.", LI, POLICE, "A vote is due."]
        for word in ("new", "long delayed"):
            base = [f"The city bought the {word} buses.", *cut[1:]]
            for ending in ([f"A {word} vote is due."], [cut[3], f"Berg wants a {word} inquiry."]):
                hers = [*cut[:3], *ending]
                self.assert_merges_in(PROSE, base, cut, hers, hers)
                his = [cut[0], "Mayor Li denied it.", *cut[2:]]
                self.assert_merges_in(PROSE, base, hers, his, [*his[:3], *ending])

    def test_what_one_cut_and_the_other_may_have_moved_is_refused(self):
        for base, cut, moved in (
            ("He only said that she lied.", "He said that she lied.", "He said that she only lied."),
            ("We met Eva Berg.|Dahl left.", "We met Berg.|Dahl left.", "We met Berg.|Eva Dahl left."),
            ("He has 40 cars.|We saw vans.", "He has cars.|We saw vans.", "He has cars.|We saw 40 vans."),
            (f"{LI}|draft|{BERG}|{END}", f"{LI}|{BERG}|{END}", f"{LI}|{BERG}|draft|{END}"),
            (f"He ran as if drunk.|{LI}|She sang.", f"He ran.|{LI}|She sang.",
             f"He ran.|{LI}|She sang as if drunk."),
        ):
            versions = (text.split("|") for text in (base, cut, moved))
            self.assert_refused_in(PROSE, *versions, reason="entangled|overlap")


class RowTests(MeaningTestCase):
    def test_figures_after_a_blank_line_are_no_headings(self):
        formats = {
            name: lambda rows, write=write: write(["ward|votes", "North|900"]) + "\n" + write(rows)
            for name, write in TABLES.items() if name not in ("ODT", "Markdown")}
        base, hers = ["East|700", "West|600"], ["East|750", "West|600"]
        for rest in (["West|650"], ["West|600", "South|40"]):
            self.assert_merges_in(formats, base, hers, [base[0], *rest], [hers[0], *rest])

    def test_a_second_table_keeps_its_own_headings(self):
        for old, new in (
            ("party,won,lost", "party,held,lost"), ("party,2020,2024", "party,2016,2024"),
            ("round,1,2", "round,2,1"), ("ward,1,2", "ward,3,2"), ("party,Q1,Q2", "party,Q3,Q2"),
        ):
            with self.subTest(old):
                base = f"ward,votes,seats\nNorth,900,1\n\n{old}\nLeft,5,6\nRight,7,8\n"
                self.assert_refused(base, base.replace(old, new), base.replace("7", "9"), "columns")

    def test_a_blank_line_ends_no_table(self):
        base, swapped = ["ward|votes|seats", "North|900|1"], ["ward|seats|votes", "North|1|900"]
        for name in TABLES.keys() - {"ODT", "Markdown"}:
            write = TABLES[name]
            for gap in ("\n", "\n\n\n"):
                with self.subTest(name):
                    old, new = (write(rows) + gap + write(["East|5|5"]) for rows in (base, swapped))
                    self.assert_refused(old, new, old + gap + write(["Harbour|2100|3"]), "columns")

    def test_a_note_ends_no_csv_table(self):
        base = "ward,votes,seats\nNorth,900,1\n\nThese came late.\n"
        swapped = base.replace("votes,seats", "seats,votes").replace("900,1", "1,900")
        self.assert_refused(base, swapped, f"{base}\nHarbour,2100,3\n", "columns")

    def test_two_cells_of_one_row_merge(self):
        formats = {name: write for name, write in TABLES.items() if name != "   "}
        rows = "North|Left|900|1", "North|Left|950|1", "North|Left|900|2", "North|Left|950|2"
        self.assert_merges_in(formats, *(["ward|party|votes|seats", row] for row in rows))

    def test_a_cell_has_one_editor(self):
        for cell in ('"Berg, the mayor, lied"', "Berg the mayor lied"):
            base = f"ward,note,seats\nNorth,{cell},1\n"
            self.assert_refused(base, base.replace("Berg", "Dahl"), base.replace("lied", "won"))

    def test_a_row_that_gains_a_cell_has_one_editor(self):
        base = "ward,votes,seats\nNorth,900,1\n"
        self.assert_refused(base, base.replace("North,", "North,Left,"), base.replace(",1", ",2"))


class NumberTests(MeaningTestCase):
    def test_a_count_that_both_raised_is_refused(self):
        names = ["Oak School", "Elm School", "Ash School", "Fir School"]
        for old, new in (("4", "5"), ("Four", "Five")):
            before, after = (f"{count} schools will close." for count in (old, new))
            for first, second in (
                ([names[0], "Yew School", *names[1:]], [*names, "Birch School"]),
                ([names[0], *names[2:]], names[:3]),
            ):
                versions = [before, LI, *names], [after, LI, *first], [after, LI, *second]
                self.assert_refused_in(PROSE, *versions, reason="this number")

    def test_a_total_that_both_raised_is_refused(self):
        versions = (
            ["ward|seats", f"North|{north}", f"South|{south}", f"Total|{north + south}"]
            for north, south in ((3, 5), (4, 5), (3, 6)))
        self.assert_refused_in(TABLES, *versions, reason="this number")

    def test_a_corrected_number_merges_unless_both_add(self):
        old, new = "So far 4 schools have closed.", "So far 5 schools have closed."
        reworded = LI.replace("denied", "rejected")
        self.assert_merges_in(
            PROSE, [old, LI, BERG], [new, reworded, BERG], [new, LI, BERG, END], [new, reworded, BERG, END])


class SeparateEditTests(MeaningTestCase):
    def test_two_additions_may_share_a_title_a_link_or_markup(self):
        base = [LI, BERG, POLICE]
        title, site = "A Safer Harbour for Every Season", "https://news.example/local/council"
        for first, second in (
            ([f"She wrote “{title}” in May."], [f"Nobody on the council has read “{title}” yet."]),
            ([f"See [the budget]({site}/budget)."], [f"[Her speech]({site}/speech) was short."]),
            (["{: .quote}", "It rained."], ["{: .quote}", "Nobody came."]),
        ):
            self.assert_merges_in(
                {name: FORMATS[name] for name in ("Markdown", "ODT")},
                base, [*first, *base], [*base, *second], [*first, *base, *second])

    def test_two_new_sections_may_share_their_title(self):
        base = ["# North", LI, "# South", BERG]
        first, second = [*base[:2], "## Reactions", POLICE, *base[2:]], ["## Reactions", END]
        self.assert_merges_in({"Markdown": FORMATS["Markdown"]}, base, first, base + second, first + second)

    def test_a_heading_that_both_moved_or_added_is_not_doubled(self):
        title = "## Reactions"
        sides = [LI, title, BERG, POLICE, END], [LI, BERG, POLICE, title, END]
        for base in ([LI, BERG, POLICE, END], [title, LI, BERG, POLICE, END]):
            self.assert_refused(*map(FORMATS["Markdown"], (base, *sides)), "same words|entangled")

    def test_nearly_the_same_sentence_is_not_added_twice(self):
        base, first = [LI, BERG, POLICE], "The council voted against it."
        for second in (
            first, "The council has voted against it.",
            "On Monday, after a debate of many hours, the council voted against it.",
        ):
            self.assert_refused_in(FORMATS, base, [first, *base], [*base, second], reason="same words")

    def test_a_name_is_not_added_twice(self):
        sides = [[*ELECTED, "Nygaard"], COUNTING], [ELECTED, [*COUNTING, "Nygaard"]]
        self.assert_refused_in(SECTIONS, [ELECTED, COUNTING], *sides, reason="same words")

    def test_a_correction_that_both_made_leaves_the_sentence_to_one(self):
        typo, further = BERG.replace("admitted", "admited"), BERG.replace("a payment", "two bribes")
        self.assert_merges_in(
            FORMATS, [LI, typo, POLICE, END], [LI, BERG, POLICE], [LI, further, POLICE, END],
            [LI, further, POLICE])

    def test_a_correction_that_both_made_does_not_share_the_sentence(self):
        sides = [BERG.replace("Berg", "Dahl")], [BERG.replace("payment", "bribe")]
        self.assert_refused_in(FORMATS, [BERG.replace("admitted", "admited")], *sides, reason="overlap")

    def test_a_paragraph_that_was_only_wrapped_takes_the_others_word(self):
        for start, indent in (("", ""), ("- ", "  "), ("> ", "> ")):
            base = f"{start}The council met on Monday\n{indent}and voted for\n{indent}the bridge.\n"
            for wrapped in (
                f"{start}The council met\n{indent}on Monday and voted\n{indent}for the bridge.\n",
                f"{start}The council met on Monday and voted for the bridge.\n",
            ):
                for old, new in (("for", "against"), ("The", "Today the"), ("Monday", "Friday")):
                    changed, expected = (text.replace(old, new) for text in (base, wrapped))
                    self.assertEqual(self.merged(base, wrapped, changed).decode(), expected)
                    self.assertEqual(self.merged(base, changed, wrapped).decode(), expected)

    def test_a_paragraph_that_was_wrapped_and_changed_has_one_editor(self):
        base = "The council met on Monday\nand voted for the bridge.\n"
        wrapped = "The council met\non Friday and voted for the bridge.\n"
        self.assert_refused(base, wrapped, base.replace("for", "against"))
