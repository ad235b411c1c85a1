"""The guard around LibreOffice's calls into the extension, with UNO's real exceptions."""

import contextlib
import importlib.util
import io
import pathlib
import sys
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.append(str(ROOT / "Sources/Editing/Extensions/LibreOffice/pythonpath"))


@unittest.skipUnless(importlib.util.find_spec("uno"), "needs python3-uno")
class Guard(unittest.TestCase):
    def setUp(self):
        from byline_office import unknown_api

        self.guard, self.failures = unknown_api.Guard(), []
        unknown_api.set_handler(lambda: self.failures.append(True))

    def test_the_veto_of_a_save_passes_unchanged(self):
        from byline_office import saving

        try:
            with self.guard:
                saving.veto()
        except Exception as error:
            code = getattr(error, "ErrCode", repr(error))
        self.assertEqual((code, self.failures), (saving.ERRCODE_ABORT, []))

    def test_only_a_missing_method_of_a_living_object_turns_the_extension_off(self):
        with self.assertRaises(AttributeError), self.guard:
            None.getFrame()
        self.assertEqual(self.failures, [])
        with contextlib.redirect_stderr(io.StringIO()), self.guard:
            object().getAccessibleContext()
        self.assertEqual(self.failures, [True])
