"""Edits that may depend on each other are refused, in every format."""

import textwrap

from test_merge import MergeTestCase, odt, picture, table

LI, BERG = "Mayor Li denied everything.", "Councillor Berg admitted taking a payment."
QUOTE, POLICE, END = "“I took the money,” he said.", "The police have opened a case.", "A trial may follow."
DEPENDS = "may depend|overlap|entangled"
FORMATS = {
    "Markdown": "\n\n".join, "lines": "\n".join, "one paragraph": " ".join,
    "wrapped": lambda texts: "\n\n".join(textwrap.fill(text, 24) for text in texts),
    "ODT": lambda texts: odt(*texts), "one paragraph in ODT": lambda texts: odt(" ".join(texts)),
}


def delimited(delimiter, start="", end=""):
    return lambda rows: "".join(f"{start}{row.replace('|', delimiter)}{end}\n" for row in rows)


TABLES = {
    **{delimiter: delimited(delimiter) for delimiter in (",", ", ", ";", "\t", "   ")},
    "quoted": delimited('","', '"', '"'), "ODT": lambda rows: odt(table(*rows)),
    "Markdown": lambda rows: "The results:\n" + delimited(" | ", "| ", " |")(rows),
}


class RuleTests(MergeTestCase):
    def assert_refused_in(self, formats, *versions, reason=DEPENDS):
        for name, write in formats.items():
            with self.subTest(name, versions=versions):
                self.assert_refused(*map(write, versions), reason)

    def test_a_quote_keeps_its_speaker(self):
        for changed in (
            [LI, POLICE, END], [LI, POLICE, END, BERG], [BERG, LI, POLICE, END], [LI, POLICE, BERG, END],
            [LI, "His driver was questioned too.", POLICE, END], [LI, f"{BERG} So did Dahl.", POLICE, END],
            [LI, BERG.replace("Berg", "Dahl"), POLICE, END],
        ):
            self.assert_refused_in(FORMATS, [LI, BERG, POLICE, END], changed, [LI, BERG, QUOTE, POLICE, END])

    def test_a_quote_in_the_next_paragraph_keeps_its_speaker(self):
        for added in (f"{QUOTE} {POLICE}", QUOTE, f"“I took the money,” he said, and the{POLICE[3:]}"):
            self.assert_refused_in(FORMATS, [LI, BERG, POLICE], [LI, POLICE], [LI, BERG, added])

    def test_an_introduction_keeps_what_follows(self):
        self.assert_refused_in(FORMATS, [LI, QUOTE, END], [LI, END], [LI, BERG, QUOTE, END])

    def test_a_caption_keeps_its_picture(self):
        shown = f"<text:p>{picture('x')}</text:p>"
        versions = [LI, shown, END], [LI, END], [LI, shown, "Berg in May.", END]
        self.assert_refused(*(odt(*texts, members={"Pictures/x": "X"}) for texts in versions), DEPENDS)

    def test_a_slight_change_or_a_distant_cut_merges_with_new_text(self):
        for name in ("Markdown", "lines", "wrapped", "ODT"):
            changed = [BERG.replace("payment", "bribe"), POLICE]
            versions = [BERG, POLICE, END], changed, [BERG, QUOTE, POLICE, END]
            self.merged(*map(FORMATS[name], versions))

    def test_a_new_row_keeps_its_columns(self):
        base = ["ward|votes|seats", "North|900|1"]
        for changed in (
            ["ward|year|votes|seats", "North|2020|900|1"], ["ward|votes|seats|year", "North|900|1"],
            ["ward|seats|votes", "North|1|900"], ["ward|seats", "North|1"], ["ward|voters|seats", base[1]],
        ):
            self.assert_refused_in(TABLES, base, changed, [*base, "Harbour|2100|3"], reason="columns|overlap")

    def test_a_new_row_keeps_its_unit(self):
        base = ["ward|party|cost", "North|Left|1000", "South|Green|2000", "East|Right|3000"]
        changed = [row.replace("000", "") for row in base]
        self.assert_refused_in(TABLES, base, changed, [*base, "West|Left|4000"])

    def test_a_new_row_merges_with_a_changed_cell(self):
        base = ["ward|votes|seats", "North|900|1"]
        for write in TABLES.values():
            self.merged(*map(write, (base, [base[0], "North|950|1"], [*base, "Harbour|2100|3"])))

    def test_a_sentence_with_an_uncertain_end_has_one_editor(self):
        formats = {"plain": str, "ODT": lambda text: odt(*text.split("\n"))}
        for middle in (
            "\nMayor Li", " Calif. Governor Li", " the dept. Head", " art. 12", " Yahoo! News",
            " “Why?” Ltd", " ... Berg", " Berg (he resigned. He is ill)", "\n“Honest” Berg", "\n12 members",
            " Berg\n- the mayor -", " the men,\nBerg,\nLi and\nDahl,", " Berg,  the mayor,\nLi,  and Dahl",
        ):
            base = f"The court in the capital found on Monday that{middle} had broken the law."
            sides = base.replace("found", "did not find"), base.replace("had", "had not")
            self.assert_refused_in(formats, base, *sides, reason="overlap")
        for base in (
            "It found that\nBerg had lied.", "> It found that\n> Berg had lied.", "- It found\n  Li had.",
            "It found that Gov.\nBerg had lied.",
        ):
            self.assert_refused(base, base.replace("found", "did not find"), base.replace("had", "had not"))

    def test_lines_that_stand_alone_merge(self):
        for base in (
            "# A first heading\nThe second line.", "- first item.\n- second item.", "on: first\nby: second",
            "Our first line.\nOur second line.", "First.\nSecond.",
        ):
            self.merged(base, base.replace("irst", "ormer"), base.replace("econd", "ubsequent"))

    def test_a_label_keeps_its_meaning(self):
        formats = {name: FORMATS[name] for name in ("Markdown", "ODT")}
        for definition, mention in (
            ("[^1]: %s", "[^1]"), ("[Report]: https://%s.example", "[it][report]"), ("[1] %s", "[1]"),
            ("Figure 2: %s", "figure 2"), ("%s {#vote}", "[it](#vote)"), ("%s \\label{vote}", "\\ref{vote}"),
        ):
            base, first, second = [LI, BERG, END], definition % "first", definition % "second"
            self.assert_refused_in(formats, base, [first, *base], [*base, second], reason="same thing")
            citing = [f"{LI} See {mention}.", BERG, END, first]
            self.assert_refused_in(formats, [*base, first], base, citing, reason="same thing")

    def test_different_labels_merge(self):
        base = f"{LI}\n\n{BERG}\n\n{END}"
        self.merged(base, base.replace(LI, f"{LI}[^1]\n\n[^1]: one"), f"{base}[^2]\n\n[^2]: two")
