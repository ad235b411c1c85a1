"""Merges texts as spreadsheets and Windows save them."""

from test_merge import MergeTestCase

TABLE = "Bezirk;Stimmen;Notiz\r\nSüd;900;„Fähre“\r\nNord;800;spät\r\nOst;700;5 €\r\nWest;600;offen\r\n"
FIRST, LAST = ("900", "950"), ("600", "650")


def edited(base, *edits):
    for old, new in edits:
        base = base.replace(old, new)
    return base


def windows(*texts):
    return [text.encode("cp1252") for text in texts]


class EncodingTests(MergeTestCase):
    def test_windows_1252_merges_byte_for_byte(self):
        edit = ("offen", "geöffnet")
        *texts, expected = windows(*(edited(TABLE, *edits) for edits in ([], [FIRST], [edit], [FIRST, edit])))
        self.assertEqual(self.merged(*texts), expected)

    def test_the_first_such_byte_may_come_from_either_side(self):
        for sides in ((b"a\n\xe9\n", b"A\nb\n"), (b"A\nb\n", b"a\n\xe9\n")):
            self.assertEqual(self.merged(b"a\nb\n", *sides), b"A\n\xe9\n")

    def test_the_base_may_have_another_encoding(self):
        for old, new in (("utf-8", "cp1252"), ("utf-16", "cp1252"), ("cp1252", "utf-8")):
            *sides, expected = (edited(TABLE, *each).encode(new) for each in ([FIRST], [LAST], [FIRST, LAST]))
            self.assertEqual(self.merged(TABLE.encode(old), *sides), expected)

    def test_two_encodings_are_not_mixed(self):
        for other in ("Ä\nb\n", "\ufeffA\nb\n", "A\nb\n".encode("utf-16")):
            self.assert_refused("a\nb\n", b"a\n\xe9\n", other, "line 2 of .* mix two encodings")

    def test_windows_1252_is_not_mixed_with_mac_roman_or_dos(self):
        table = edited(TABLE, ("„Fähre“", "Fähre"), ("€", "Euro"))
        file = edited(table, ("Nord", "Münster")).encode("cp1252")
        for encoding in ("mac-roman", "cp850"):
            other = edited(table, LAST).encode(encoding)
            for base in ("cp1252", encoding, "utf-8"):
                self.assert_refused(table.encode(base), file, other, "“Süd”.* different encodings")

    def test_one_word_or_sign_is_enough_to_tell_two_encodings_apart(self):
        for word, misread in (("Münster", "MŸnster"), ("€", "Û")):
            base = f"Ort;Stimmen\n{word};900\nWest;600\n"
            sides = edited(base, FIRST).encode("cp1252"), edited(base, LAST).encode("mac-roman")
            reason = self.merge(base, *sides).reason
            self.assertIn(f"Ada's text has “{word}” where Grace's text has “{misread}”", reason)

    def test_two_texts_in_mac_roman_merge(self):
        texts = (edited(TABLE, *each) for each in ([FIRST], [LAST], [FIRST, LAST]))
        *sides, expected = (text.encode("mac-roman") for text in texts)
        self.assertEqual(self.merged(*windows(TABLE), *sides), expected)

    def assert_merges_in_windows(self, base, edit):
        texts = [edited(base, *each) for each in ([], [edit], [LAST], [edit, LAST])]
        base, *sides, expected = windows(*texts)
        self.assertEqual(self.merged(base, *sides), expected)
        self.assertEqual(self.merged(base, *reversed(sides)), expected)

    def test_the_only_accented_word_can_be_rewritten_or_deleted(self):
        base = "Ort;Stimmen\r\nMünster;900\r\nNord;800\r\nWest;600\r\n"
        for edit in (("Münster", "Köln"), ("Münster", "Muenster"), ("Münster", ""), ("Münster;900\r\n", "")):
            self.assert_merges_in_windows(base, edit)

    def test_a_corrected_accent_is_not_taken_for_another_encoding(self):
        self.assert_merges_in_windows(edited(TABLE, ("Nord", "Müller")), ("Müller", "Möller"))
        base = "Name;Stimmen\r\nMüller;900\r\nMöller;800\r\nWest;600\r\n"
        self.assert_merges_in_windows(base, ("Müller", "Möller"))

    def test_a_typed_escape_never_becomes_a_byte(self):
        self.assert_refused("a\nb\n", b"a\n\xe9\n", "\\xe4\nb\n", "xe4” in .* could be mistaken")
        self.assertEqual(self.merged(b"a\nb\n\xe9\n", "a\nb\n", "\\xe4\nb\n"), b"\\xe4\nb\n")
        self.assertEqual(self.merged("a\nb\n", b"a\n\xe9\n", "\\x41\nb\n"), b"\\x41\n\xe9\n")

    def test_the_rules_see_quotation_marks_and_numbers(self):
        base = "Berg sagte: „Das ist nicht geschehen. Wir haben alles bezahlt.“"
        self.assert_refused(*windows(base, base.replace("nicht ", ""), base.replace("alles", "nichts")))
        base = "Es sind vier Schulen geschlossen.\n\n- Nord\n- Ost\n- West\n"
        sides = (edited(base, ("vier", "fünf"), (old, f"{old}\n- {old}tor")) for old in ("Nord", "West"))
        self.assert_refused(*windows(base, *sides), "this number may count")


class LineBreakTests(MergeTestCase):
    def assert_merges(self, base, ours, theirs):
        for first, second in ((ours, theirs), (theirs, ours)):
            merged = self.merged(base, edited(base, first), edited(base, second))
            self.assertEqual(merged.decode(), edited(base, first, second))

    def test_other_rows_and_cells_merge(self):
        for cell in ('"erst\nspät"', '"erst ""so"";\n\nspät"', '"erst\r\nspät"'):
            for delimiter in ";,\t":
                base = edited(TABLE, ("spät", cell), (";", delimiter))
                self.assert_merges(base, FIRST, LAST)
            self.assert_merges(base, ("800", "850"), ("erst", "sehr"))
        self.assert_merges(edited(TABLE, ("Bezirk", '"Name des\nBezirks"')), FIRST, LAST)

    def test_a_new_blank_line_merges_with_a_changed_cell_below_it(self):
        self.assert_merges(TABLE, ("\r\nOst", "\r\n\r\nOst"), LAST)

    def test_a_new_break_is_not_taken_for_the_end_of_a_row(self):
        self.assert_merges(TABLE, FIRST, ("offen", '"noch\noffen"'))

    def test_a_program_may_convert_the_line_ends_inside_cells(self):
        base = edited(TABLE, ("spät", '"erst\nspät"'), ("offen", '"noch\n\noffen"'))
        edits = ((FIRST, LAST), (("800", "850"), ("erst", "sehr")), (("noch", "ganz"), FIRST))
        for end in ("\n", "\r\n", "\r"):
            def converted(text, end=end):
                return edited(text, ("\r\n", "\n"), ("\n", end))

            for ours, theirs in edits:
                sides = edited(base, ours), converted(edited(base, theirs))
                expected = edited(base, ours, theirs)
                self.assertEqual(self.merged(base, *sides).decode(), expected)
                self.assertEqual(self.merged(base, *reversed(sides)).decode(), converted(expected))

    def test_unchanged_rows_keep_their_bytes_and_others_get_the_usual_line_end_for_cells(self):
        base = edited(TABLE, ("spät", '"erst\r\nsehr\r\nspät"'), ("5 €", '"5\n€"'))
        other = edited(base, ("\r", ""), ("offen", '"noch\noffen"'))
        merged = self.merged(base, edited(base, FIRST), other)
        self.assertEqual(merged.decode(), edited(base, FIRST, ("offen", '"noch\r\noffen"')))

    def test_a_sentence_in_a_cell_has_one_editor(self):
        base = edited(TABLE, ("spät", '"Das Gericht fand, dass\nBerg gelogen hat."'))
        self.assert_refused(base, base.replace("fand", "fand nicht"), base.replace("gelogen", "nie gelogen"))

    def test_a_quotation_in_prose_is_no_cell(self):
        base = '"It is late,\r\nand cold", he said, "so\r\nwe left."\r\n\r\nThe end.\r\n'
        merged = self.merged(base, base.replace("end", "rest"), edited(base, ("\r", ""), ("late", "dark")))
        self.assertEqual(merged.decode(), edited(base, ("end", "rest"), ("late", "dark")))
