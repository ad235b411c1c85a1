"""The editor's language changes the words of a report, but not its codes or the merged text."""

import json
import os
import subprocess
import sys

from test_merge import SOURCES, MergeTestCase, odt


class LanguageTests(MergeTestCase):
    def in_german(self, *arguments, paths):
        operands = [word for path in paths for word in (path, path.name)]
        result = subprocess.run(
            [sys.executable, "-I", "-B", SOURCES, *arguments, "--", *operands],
            env=os.environ | {"BYLINE_LANGUAGE": "de"}, capture_output=True)
        return json.loads(result.stdout)

    def test_a_merge_has_the_same_result(self):
        texts = odt("One.", header="Draft"), odt("One.", header="Final"), odt("Two.", header="Draft")
        expected = self.merge(*texts).as_json(color=False)["result"]
        report = self.in_german("merge", "--output", self.output, paths=self.paths)
        self.assertEqual(report["result"], json.loads(json.dumps(expected)))
        self.assertIn("„Final“ eingefügt", report["summary"])

    def test_a_failure_is_english_for_programs(self):
        self.write("One.", "{\\rtf1}", "")
        failure = self.in_german("diff", paths=self.paths[:2])
        self.assertIn("cannot compare file: it is not plain text", failure["error"])
        self.assertIn("Byline kann „file“ nicht vergleichen. Die Datei ist weder", failure["editorText"])
