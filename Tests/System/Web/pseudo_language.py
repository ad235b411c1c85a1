"""Shows a page in a pseudo-language that is 40 % longer, and finds untranslated and clipped texts.

The daemon has only real languages. It is set to German, and the page gets the pseudo-language in its place.
"""

import json
import re
import subprocess

from kit import ROOT

WIDTH = 390
REPLACE_CATALOGUE = """{
  const original = fetch;
  globalThis.fetch = async (path, options) =>
    path === "/languages/de.json" ? Response.json(CATALOGUE) : original(path, options);
}"""
# Hidden texts count too. Commands, documents and the administrator's details are not translated.
TEXTS = """() => [...document.body.querySelectorAll("*")]
  .filter((one) => !one.closest("noscript, pre, code, [translate=no], [lang=en], p[dir=auto]"))
  .flatMap((one) => [
    ...[...one.childNodes].filter((node) => node instanceof Text).map(({ data }) => data),
    ...["aria-label", "placeholder", "title"].map((name) => one.getAttribute(name)),
    ...["::before", "::after"].map((part) => getComputedStyle(one, part).content.match(/"(.*)"/)?.[1]),
  ]).filter(Boolean)"""
# By design, the network's table scrolls, the day's picture cuts names, and codes and paths break anywhere.
CLIPPED = """() => {
  const pen = document.createElement("canvas").getContext("2d");
  const isTooNarrow = (field) => {
    const { fontSize, fontFamily, paddingLeft } = getComputedStyle(field);
    pen.font = `${fontSize} ${fontFamily}`;
    const texts = field.options ? [...field.options].map(({ text }) => text) : [field.placeholder];
    const room = field.clientWidth - 2 * parseFloat(paddingLeft);
    return texts.some((text) => pen.measureText(text).width > room);
  };
  const breaksWord = (node) => [...node.data?.matchAll(/\\p{L}+/gu) ?? []].some((word) => {
    const range = new Range();
    range.setStart(node, word.index);
    range.setEnd(node, word.index + word[0].length);
    return new Set([...range.getClientRects()].map(({ top }) => top)).size > 1;
  });
  const isClipped = (one) => {
    const { left, right } = one.getBoundingClientRect();
    if (left < 0 || right > document.documentElement.clientWidth + 1) return true;
    if (one.matches("input, select")) return isTooNarrow(one);
    if (getComputedStyle(one).overflowY === "hidden" && one.scrollHeight > one.clientHeight + 1) return true;
    return one.scrollWidth > one.clientWidth + 1 || [...one.childNodes].some(breaksWord);
  };
  return [...document.body.querySelectorAll("*")]
    .filter((one) => one.checkVisibility())
    .filter((one) => !one.closest(".spoken, .skip, #link-table, svg, code, .place small"))
    .filter(isClipped).map((one) => one.outerHTML.slice(0, 200));
}"""


def words_in(text):
    return set(re.findall(r"[^\W\d_]{2,}", text))


def phrases_in(catalogue):
    """Returns the parts of all messages that stand between placeholders, the longest first."""
    messages = json.loads(catalogue)["messages"].values()
    forms = [form for one in messages for form in ([one] if isinstance(one, str) else one)]
    return sorted({part for form in forms for part in re.split(r"\{\w+\}", form)}, key=len, reverse=True)


class Walk:
    def __init__(self, page, names):
        """`names` is a text with all that is no message: people, articles, notes and paths."""
        pseudo = subprocess.check_output([ROOT / "scripts/translations", "--pseudo"], text=True)
        german = (ROOT / "Sources/Languages/data/de.json").read_text()
        self.page = page
        self.known_words = words_in(" ".join([names, *phrases_in(pseudo)]))
        # A single word, such as "Details", may be English too.
        self.german = [phrase for phrase in phrases_in(german) if " " in phrase and words_in(phrase)]
        page.call("Page.enable")
        script = REPLACE_CATALOGUE.replace("CATALOGUE", pseudo)
        page.call("Page.addScriptToEvaluateOnNewDocument", source=script)
        page.resize(WIDTH, 800)
        page.reload()

    def is_translated(self, text):
        german_words = words_in(" ".join(phrase for phrase in self.german if phrase in text))
        return words_in(text) <= self.known_words | german_words

    def check(self, name, selector):
        """Checks the whole page, once it shows such an element."""
        page = self.page
        page.sees(selector)
        page.photograph(f"language-{name}")
        page.resize(WIDTH, 800)
        texts = set(page.run(TEXTS))
        assert any("⟦" in text for text in texts), texts
        untranslated = [text for text in texts if not self.is_translated(text)]
        problems = {"untranslated": untranslated, "clipped": page.run(CLIPPED), "errors": page.errors}
        assert not any(problems.values()), (name, problems)

    def check_dialog(self, name, selector="[type=submit]"):
        """Checks a dialog, and closes it."""
        self.check(name, f"dialog {selector}")
        self.page.key("Escape")
        self.page.sees_no("dialog")
