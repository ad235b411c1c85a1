"""The merged text that an editor reads before she accepts it."""

from test_merge import MergeTestCase, note, odt


def runs(report):
    return [[(run.change, run.text, *run.sides) for run in one.runs] for one in report.result]


class ResultTests(MergeTestCase):
    def test_each_change_has_its_side(self):
        versions = ["a b", "cut", "c d", "f e"], ["a B", "c d", "F e"], ["a b", "cut", "c d", "F e", "new"]
        for write in ("\n\n".join, lambda texts: odt(*texts)):
            self.assertEqual(runs(self.merge(*map(write, versions))), [
                [("same", "a"), ("removed", "b", 0), ("added", "B", 0)], [("removed", "cut", 0)],
                [("same", "c d")], [("removed", "f", 0, 1), ("added", "F", 0, 1), ("same", "e")],
                [("added", "new", 1)]])

    def test_the_preview_has_context_and_points_out_close_changes(self):
        report = self.merge(*map("\n\n".join, ("abcdefgh", "Abcdefgh", "aBcdefGh")))
        self.assertEqual(report.preview(False).split("\n\n")[1:], [
            "! [-a-]{+A+}(A)", "! [-b-]{+B+}(B)", "  c", "  [...]", "  f", "  [-g-]{+G+}(B)", "  h\n"])
        self.assertEqual(len(report.result), 8)

    def test_wrapped_lines_are_one_paragraph(self):
        base = "The council of the town met on Monday and heard\nMayor Li about the bridge. It voted twice.\n"
        report = self.merge(base, base.replace("Monday", "Friday"), base.replace("twice", "once"))
        self.assertEqual([paragraph.close for paragraph in report.result], [True])

    def test_notes_follow_the_body(self):
        report = self.merge(*(odt(first, f"b{note('n', text)}") for first, text in ("ax", "Ax", "aX")))
        self.assertIn("  b\n\nFootnotes and endnotes:\n\n  [-x-]{+X+}(B)\n", report.preview(False))

    def test_a_refusal_has_no_result(self):
        self.assertIsNone(self.merge("a", "b", "c").as_json(False)["result"])
