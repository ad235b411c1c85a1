"""The small ODT files of which tests make conflicts."""

import hashlib
import io
import re
import zipfile

ODF = "urn:oasis:names:tc:opendocument:xmlns"
MEDIA_TYPE = "application/vnd.oasis.opendocument.text"
MANIFEST = f"""<manifest:manifest xmlns:manifest="{ODF}:manifest:1.0">
<manifest:file-entry manifest:full-path="/" manifest:media-type="{MEDIA_TYPE}"/>
<manifest:file-entry manifest:full-path="content.xml" manifest:media-type="text/xml"/></manifest:manifest>"""
CONTENT = f"""<office:document-content xmlns:office="{ODF}:office:1.0" xmlns:text="{ODF}:text:1.0">
<office:body><office:text><text:p>The council %s the budget.</text:p><text:p>It meets on %s.</text:p>
</office:text></office:body></office:document-content>"""


def document(verb, day="Monday"):
    content = CONTENT % (verb, day)
    members = {"mimetype": MEDIA_TYPE, "META-INF/manifest.xml": MANIFEST, "content.xml": content}
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w") as archive:
        for name, content in members.items():
            archive.writestr(zipfile.ZipInfo(name), content)
    return data.getvalue()


def revision(*words):
    return hashlib.sha256(document(*words)).hexdigest()[:16]


def words_of(path):
    with zipfile.ZipFile(path) as archive:
        return " ".join(re.sub("<.*?>", "", archive.read("content.xml").decode(), flags=re.DOTALL).split())
