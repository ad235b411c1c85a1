"""A contributor adds Polish with scripts/translations, in a small copy of the repository."""

import json
import pathlib
import runpy
import shutil
import subprocess
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[3]
MENU_ENTRY = "scripts/package.d/byline.desktop"
SOURCES = {
    "Words.swift": '/// As in t("An example").\n"\\(words.t("{name} asks " + "for it.", ["name": name]))"',
    "Web/board/words.js": '`${tn("{count} mark", "{count} marks", 2)}` + tc("verb", "Open")',
    "Web/board/index.html": '<b translate="no">Byline</b><input placeholder="Find"><p>In\n use</p>',
}
ASKS = 'msgid "{name} asks for it."\nmsgstr "%s"'


@unittest.skipUnless(shutil.which("xgettext"), "needs gettext")
class Translations(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.root)
        for name in ("scripts/package.d", "Sources/Languages/po", "Sources/Languages/data"):
            (self.root / name).mkdir(parents=True)
        (self.root / "Sources/Web/board").mkdir(parents=True)
        for name in ("scripts/translations", MENU_ENTRY):
            shutil.copy(ROOT / name, self.root / name)
        self.package = self.root / "Sources/Languages/python"
        shutil.copytree(ROOT / "Sources/Languages/python", self.package, symlinks=True)
        for name, text in SOURCES.items():
            (self.root / "Sources" / name).write_text(text)
        self.script("--add", "pl", "Polski")

    def script(self, *arguments, status=0):
        command = [self.root / "scripts/translations", *arguments]
        result = subprocess.run(command, capture_output=True, text=True)
        self.assertEqual(result.returncode, status, result.stderr)
        return result.stderr if status else result.stdout

    def translate(self, entry, text):
        po = self.root / "Sources/Languages/po/pl.po"
        po.write_text(po.read_text().replace(entry % "", entry % text))

    def formatter(self):
        self.script()
        module = runpy.run_path(str(self.package / "__init__.py"))
        module["set_language"]("pl")
        return module

    def test_the_pseudo_language_has_every_message_and_is_longer(self):
        messages = json.loads(self.script("--pseudo"))["messages"]
        self.assertLess({"{count} mark", "verb\x04Open", "Find", "In use"}, set(messages))
        self.assertFalse({"An example", "Byline"} & set(messages))
        self.assertEqual(messages["{name} asks for it."], "⟦{name} ásks fór ít.~~~~~ ⟧")

    def test_a_missing_translation_is_english_and_no_error(self):
        (self.root / "Sources/new.py").write_text('t("New")')
        self.script("--check")
        self.assertEqual(self.formatter()["t"]("{name} asks for it.", {"name": "Ada"}), "Ada asks for it.")

    def test_outdated_data_fails_the_check(self):
        self.translate(ASKS, "{name} prosi.")
        self.assertIn("pl.json is out of date", self.script("--check", status=1))

    def test_a_wrong_placeholder_is_refused(self):
        self.translate(ASKS, "{imie} prosi.")
        self.assertIn("imie", self.script(status=1))

    def test_an_interpolated_message_is_refused(self):
        (self.root / "Sources/Words.swift").write_text('t("\\(name) asks.")')
        self.assertIn("plain literal", self.script("--check", status=1))

    def test_an_argument_is_isolated_and_not_expanded(self):
        self.translate(ASKS, "{name} prosi.")
        t = self.formatter()["t"]
        for name, shown in {"שרה": "\u2068שרה\u2069", "a\u202eda": "ada", "{name}": "{name}"}.items():
            self.assertEqual(t("{name} asks for it.", {"name": name}), f"{shown} prosi.")

    def test_plural_forms_follow_the_rule_of_the_po_file(self):
        for index, form in enumerate(("znak", "znaki", "znaków")):
            self.translate(f'msgstr[{index}] "%s"', "{count} " + form)
        tn = self.formatter()["tn"]
        texts = [tn("{count} mark", "{count} marks", count) for count in (1, 2, 12, 201, 1022)]
        self.assertEqual(texts, ["1 znak", "2 znaki", "12 znaków", "201 znaków", "1022 znaki"])

    def plural_forms(self, code, *counts):
        plurals = json.loads((self.root / f"Sources/Languages/data/{code}.json").read_text())["plurals"]
        return [plurals[count] for count in counts]

    def test_a_language_whose_plural_rule_gettext_lacks_can_be_added(self):
        expected = {"ca": [1, 0, 1, 1, 1, 1], "zh_CN": [0] * 6, "ar": [0, 1, 2, 3, 4, 5]}
        for code, forms in expected.items():
            self.script("--add", code, code)
            self.assertEqual(self.plural_forms(code, 0, 1, 2, 3, 11, 100), forms)
        self.assertIn('msgstr[5] ""', (self.root / "Sources/Languages/po/ar.po").read_text())

    def test_an_unknown_or_wrong_plural_rule_leaves_no_file(self):
        add = ("--add", "se", "Davvisámegiella")
        self.assertIn("--plurals", self.script(*add, status=1))
        self.script(*add, "--plurals", "nplurals=2; plural=n;", status=1)
        self.script(*add, "--plurals", "nplurals=3; plural=(n == 1 ? 0 : n == 2 ? 1 : 2);")
        self.assertEqual(self.plural_forms("se", 1, 2, 3), [0, 1, 2])

    def test_the_locale_chooses_the_language(self):
        choose = self.formatter()["locale_language"]
        self.assertEqual(choose({"LANG": "pl_PL.UTF-8"}), "pl")
        self.assertEqual(choose({"LANG": "fr_FR", "LANGUAGE": "fr:pl"}), "pl")
        self.assertEqual(choose({"LANG": "pl_PL", "LANGUAGE": "en:pl"}), "en")
        self.assertEqual(choose({"LC_ALL": "C", "LANG": "pl_PL", "LANGUAGE": "pl"}), "en")

    def test_the_menu_entry_is_translated(self):
        self.translate('msgid "See who is working on which article"\nmsgstr "%s"', "Kto pisze")
        self.script()
        self.assertIn("\nComment[pl]=Kto pisze\n", (self.root / MENU_ENTRY).read_text())

    def test_the_packaged_extension_has_its_own_copy_of_the_data(self):
        subprocess.run([ROOT / "scripts/package.d/libreoffice-extension", self.root / "oxt", "1"], check=True)
        data = self.root.resolve() / "oxt/pythonpath/byline_office/languages/data/de.json"
        self.assertEqual(data.resolve(strict=True), data)
