"""Translates the messages of Byline's Python programs, with the data from scripts/translations.

Each program is installed on its own, so it has a link to this package, which packaging replaces with a copy.
"""

import contextlib
import json
import os
import re
import unicodedata
from collections.abc import Mapping
from pathlib import Path
from typing import Any

DATA = Path(__file__).with_name("data")
ENGLISH = "en"
PLACEHOLDER = re.compile(r"\{(\w+)\}")
DIRECTION_CONTROL = re.compile("[\u202a-\u202e\u2066-\u2069]")

Values = Mapping[str, object]

_language = ENGLISH
_catalogue: dict[str, Any] = {"messages": {}}


def available_languages() -> set[str]:
    return {ENGLISH, *(path.stem for path in DATA.glob("*.json"))}


def locale_language(environment: Mapping[str, str] = os.environ) -> str:
    """Chooses as gettext does, but also under a locale that is not generated."""
    locale = environment.get("LC_ALL") or environment.get("LC_MESSAGES") or environment.get("LANG", "")
    if locale in ("", "C", "POSIX"):
        return ENGLISH
    available = available_languages()
    for name in (*environment.get("LANGUAGE", "").split(":"), locale):
        regional = re.split("[.@]", name)[0]
        for code in (regional, regional.partition("_")[0]):
            if code in available:
                return code
    return ENGLISH


def set_language(code: str | None) -> None:
    """None changes nothing, as when no variable or answer names one. A language without data is English."""
    global _language, _catalogue
    if code is None or code == _language:
        return
    _language, _catalogue = code, {"messages": {}}
    if code in available_languages():
        with contextlib.suppress(OSError, ValueError):
            _catalogue = json.loads((DATA / f"{code}.json").read_bytes())


def _isolated(value: object) -> str:
    text = DIRECTION_CONTROL.sub("", str(value))
    has_right_to_left = any(unicodedata.bidirectional(letter) in ("R", "AL") for letter in text)
    return f"\u2068{text}\u2069" if has_right_to_left else text


class Translated(str):
    """A message in the editor's language. Programs get `english`."""

    english: str


def english(value: object) -> str:
    return value.english if isinstance(value, Translated) else str(value)


def _filled(translation: str, original: str, values: Values) -> Translated:
    text = Translated(PLACEHOLDER.sub(lambda name: _isolated(values.get(name[1], name[0])), translation))
    text.english = PLACEHOLDER.sub(lambda name: english(values.get(name[1], name[0])), original)
    return text


def t(message: str, values: Values | None = None) -> str:
    translation = _catalogue["messages"].get(message)
    return _filled(translation if isinstance(translation, str) else message, message, values or {})


def tn(singular: str, plural: str, count: int) -> str:
    translation = original = singular if count == 1 else plural
    if isinstance(forms := _catalogue["messages"].get(singular), list):
        translation = forms[_catalogue["plurals"][min(count, 100 + count % 100)]] or original
    return _filled(translation, original, {"count": count})
