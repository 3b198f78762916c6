"""Takes the document properties, such as the author's name, out of a PDF or workbook that residents get."""

import shutil
from io import BytesIO
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

import pikepdf
from lxml import etree

from nerima_core.common.tables.excel_layout import WORKBOOK
from nerima_core.files.gate.services import REQUEST_SECONDS
from nerima_core.files.kinds import FileType
from nerima_core.files.models import StoredFile
from nerima_core.files.redaction import objects
from nerima_core.files.redaction.apart import Ended, apart
from nerima_core.files.services import content_of
from nerima_core.history.errors import DomainError
from nerima_core.printing import caching
from nerima_core.printing.uploads.pages import to_bytes

# XMP, the editing program's own data, and what vouches for a signature.
_PDF_KEYS = {"/Metadata", "/PieceInfo", "/Perms", "/DSS"}
_NOBODY = "作成者"  # as Excel itself calls the author of a comment after it has removed the name
_PARTS_WITH_NAMES = ("xl/comments", "xl/persons/", "xl/pivotCache/pivotCacheDefinition", "xl/revisions/")
# The attribute in which each of these elements names a person.
_NAME_ATTRIBUTES = {
    "fileSharing": "userName",
    "pivotCacheDefinition": "refreshedBy",
    "header": "userName",
    "userInfo": "name",
    "rcmt": "author",
}


class UnreadableFile(DomainError):
    """A file whose properties cannot be removed does not go out."""

    template = (
        "「{}」から作成者などの情報を削除できないため、公表できません。ファイルを作成し直して、差し替えてください。"
    )


def without_properties(stored: StoredFile) -> bytes:
    """Return the same bytes each time. Raises UnreadableFile, and as `content_of` does."""
    content = content_of(stored)  # first, so that the cache does not serve a file that is gone
    key = caching.key_of(["without properties", stored.digest])
    stripped = caching.find(key)
    if stripped is None:
        strip = _strip_workbook if stored.type == FileType.XLSX else _strip_pdf
        try:
            stripped = apart(lambda report: strip(content), REQUEST_SECONDS)
        except Ended:
            raise UnreadableFile(stored.name) from None
        caching.keep(key, stripped)
    return stripped


def _strip_pdf(content: bytes) -> bytes:
    with pikepdf.open(BytesIO(content)) as pdf:
        del pdf.docinfo
        for item in list(objects.dictionaries(pdf)):
            for key in _PDF_KEYS & item.keys():
                del item[key]
            # /T names an annotation's author, but a form field itself.
            if "/Rect" in item and "/T" in item and item.get("/Subtype") != "/Widget":
                del item.T
            # A signature names its signer, and readers would call it broken in the rewritten file.
            if objects.is_dictionary(item.get("/V")) and "/ByteRange" in item.V:
                del item.V
        return to_bytes(pdf)


def _strip_workbook(content: bytes) -> bytes:
    output = BytesIO()
    with ZipFile(BytesIO(content)) as source, ZipFile(output, "w") as target:
        links = _parsed(source.read("_rels/.rels"))
        properties = {
            link.get("Target", "").lstrip("/") for link in links if link.get("Type", "").endswith("roperties")
        }
        for name in source.namelist():
            entry = ZipInfo(name)  # with a fixed date
            entry.compress_type = ZIP_DEFLATED
            if name in properties:
                root = _parsed(source.read(name))
                del root[:]
                target.writestr(entry, _serialized(root))
            elif name == WORKBOOK or (name.startswith(_PARTS_WITH_NAMES) and name.endswith(".xml")):
                root = _parsed(source.read(name))
                _remove_names(root)
                target.writestr(entry, _serialized(root))
            else:
                with source.open(name) as part, target.open(entry, "w") as copy:
                    shutil.copyfileobj(part, copy)
    return output.getvalue()


def _remove_names(root: etree._Element) -> None:
    for wrapper in root.findall("{*}AlternateContent"):
        if wrapper.find(".//{*}absPath") is not None:  # the folder in which the file was saved
            root.remove(wrapper)
    for tag, attribute in _NAME_ATTRIBUTES.items():
        for element in root.iter(f"{{*}}{tag}"):
            if attribute in element.attrib:
                element.set(attribute, _NOBODY)
    for author in root.iterfind("{*}authors/{*}author"):
        if not (author.text or "").startswith("tc="):  # this ties a note to its thread
            author.text = _NOBODY
    for person in root.iterfind("{*}person"):
        person.attrib.update({"displayName": _NOBODY, "userId": _NOBODY, "providerId": "None"})


def _parsed(part: bytes) -> etree._Element:
    return etree.fromstring(part, etree.XMLParser(resolve_entities=False, remove_comments=True, remove_pis=True))


def _serialized(root: etree._Element) -> bytes:
    markup: bytes = etree.tostring(root, encoding="UTF-8", xml_declaration=True, standalone=True)
    return markup
