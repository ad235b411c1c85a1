"""Fuzzes `byline diff` and `byline merge` with atheris, which is on PyPI.

    python comparison.py TARGET CORPUS_DIRECTORY [libFuzzer options]

Without arguments, it lists the targets. An empty corpus is seeded from Tests/Editing/ComparisonTests.
An input is two or three texts with a separator between them. Any exception but a `Failure` is a fault.
"""

import contextlib
import importlib
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from types import ModuleType

ROOT = Path(__file__).resolve().parents[2]
SEPARATOR = b"\n@@@@\n"
# Later options override these.
DEFAULTS = ["-timeout=60", "-rss_limit_mb=2048", "-max_len=8192"]


def product(module: str) -> ModuleType:
    return importlib.import_module(f"byline_comparison.{module}")


def tests(module: str) -> ModuleType:
    return importlib.import_module(f"test_{module}")


def split(data: bytes, count: int) -> list[bytes]:
    """An input with too few texts repeats its first."""
    parts = data.split(SEPARATOR, count - 1)
    return parts + parts[:1] * (count - len(parts))


def diff(*files: bytes) -> None:
    old, new = (product("formats.texts").text_of(file, "a text") for file in files)
    paragraphs = list(product("diff.words").compare(old.document, new.document))
    others = product("diff.remainder").other_differences(old, new)
    list(product("diff.report").render_report(paragraphs, others, old, new, True))


def merge(*files: bytes) -> None:
    text_of = product("formats.texts").text_of
    texts = [text_of(file, "a text") for file in files]
    merged = product("merge.command").merge_texts(texts)
    list(product("merge.result").marked_result([*texts, text_of(merged, "the result")]))


def as_odt(body: bytes) -> bytes:
    return bytes(tests("merge").odt(body.decode(errors="replace")))


def as_docx(body: bytes) -> bytes:
    return bytes(tests("word_diff").docx(body.decode(errors="replace")))


def diff_markup(data: bytes) -> None:
    """Packs the markup, because a mutation inside an archive rarely passes its checksum."""
    diff(*map(as_docx if b"<w:" in data else as_odt, split(data, 2)))


TARGETS: dict[str, Callable[[bytes], None]] = {
    "diff-files": lambda data: diff(*split(data, 2)),
    "diff-markup": diff_markup,
    "merge-plain": lambda data: merge(*split(data, 3)),
    "merge-odt": lambda data: merge(*map(as_odt, split(data, 3))),
}


def edited_files() -> Iterator[list[bytes]]:
    """Yields a base and two edited texts in each format of the tests."""
    helpers, rules, meaning = tests("merge"), tests("merge_rules"), tests("merge_meaning")
    story = [rules.LI, rules.BERG, rules.POLICE]
    rows = ["ward|votes|seats", "North|900|1"]
    lists = [meaning.ELECTED, meaning.COUNTING]
    objects = [helpers.note("n", rules.END), helpers.picture("x"), helpers.span("T1", rules.QUOTE)]
    for formats, versions in (
        (rules.FORMATS, (story, [*story, rules.END], [rules.QUOTE, *story])),
        (rules.FORMATS, (story, [f"{rules.LI}{''.join(objects)}", *story[1:]], story[:2])),
        (rules.TABLES, (rows, [rows[0], "North|950|1"], [rows[0], "North|900|2", "Harbour|2100|3"])),
        (meaning.SECTIONS, (lists, [lists[0][:2], lists[1]], [lists[0], [*lists[1], "Nygaard"]])),
    ):
        for write in formats.values():
            yield [helpers.encoded(write(version)) for version in versions]


def odt_body(file: bytes) -> bytes:
    content: str = tests("merge").member(file)
    return content.partition("<office:text>")[2].partition("</office:text>")[0].encode()


def seeds(target: str) -> list[list[bytes]]:
    files = list(edited_files())
    plain = [texts for texts in files if not texts[0].startswith(b"PK")]
    bodies = [list(map(odt_body, texts)) for texts in files if texts not in plain]
    paragraph = tests("word_diff").word_paragraph
    word = [[paragraph(text.decode()).encode() for text in texts] for texts in plain[:4]]
    encodings = [[text.decode().encode(name) for text in plain[0]] for name in ("utf-16", "cp1252")]
    archives = [list(map(as_docx, texts)) for texts in word]
    return {
        "diff-files": [texts[:2] for texts in files + encodings + archives],
        "diff-markup": [texts[:2] for texts in bodies + word],
        "merge-plain": plain + encodings,
        "merge-odt": bodies,
    }[target]


def main(target: str = "", corpus: str = "", *options: str) -> None:
    if not target:
        print("\n".join(TARGETS))
        return
    if target not in TARGETS or not corpus:
        sys.exit(__doc__)
    sys.dont_write_bytecode = True
    sys.path[:0] = [str(ROOT / "Sources/Editing/Comparison"), str(ROOT / "Tests/Editing/ComparisonTests")]
    atheris = importlib.import_module("atheris")
    with atheris.instrument_imports(include=["byline_comparison"]):
        product("merge.command")
    directory = Path(corpus)
    directory.mkdir(parents=True, exist_ok=True)
    if not any(directory.iterdir()):
        for number, texts in enumerate(seeds(target)):
            (directory / f"seed-{number}").write_bytes(SEPARATOR.join(texts))

    def run(data: bytes) -> None:
        with contextlib.suppress(product("failure").Failure):
            TARGETS[target](data)

    atheris.Setup([sys.argv[0], corpus, *DEFAULTS, *options], run)
    atheris.Fuzz()


if __name__ == "__main__":
    main(*sys.argv[1:])
