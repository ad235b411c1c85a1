"""Names what differs between two texts and is not shown by the comparison by word."""

import zipfile
from pathlib import Path

from texts import DOCX_MEMBERS, ODT_MEMBERS

HARMLESS = ("meta.xml", "settings.xml", "Thumbnails/", "docProps/", "META-INF/", "layout-cache")


def checksums(path: Path) -> set[tuple[str, int]]:
    if not zipfile.is_zipfile(path):
        return set()
    with zipfile.ZipFile(path) as archive:
        return {(member.filename, member.CRC) for member in archive.infolist()}


def differing_parts(old: Path, new: Path) -> list[str]:
    """Returns the names of the parts that differ."""
    return sorted({
        name for name, _ in checksums(old) ^ checksums(new)
        if not (name.startswith(HARMLESS) or ODT_MEMBERS.fullmatch(name) or DOCX_MEMBERS.fullmatch(name))
    })
