"""Removes the names of the people who worked on a workbook, and leaves its cells as they are."""

import re
from collections.abc import Collection
from io import BytesIO
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from lxml import etree

_NOBODY = "作成者"  # as Excel itself calls the author of a comment after it has removed the name
_SIGNATURES = "_xmlsignatures/"  # each has its signer's certificate, and would be broken in the rewritten file
# The attribute in which each of these elements names a person.
_NAME_ATTRIBUTES = {
    "fileSharing": "userName",
    "pivotCacheDefinition": "refreshedBy",
    "header": "userName",
    "userInfo": "name",
    "rcmt": "author",
}
# These may be named after a person. They are numbered, not removed, because revision logs refer to views.
_NUMBERED = {"customWorkbookView": "ビュー", "namedSheetView": "ビュー", "protectedRange": "範囲"}
# Attributes that contain accounts and folder paths.
_DROPPED_ATTRIBUTES = {"protectedRange": ["securityDescriptor"], "connection": ["sourceFile", "odcFile"]}
_EMPTIED_ATTRIBUTES = {"dbPr": "connection", "textPr": "sourceFile"}
_DROPPED_ELEMENTS = [
    "{*}scenarios",
    "{*}customSheetView/{*}autoFilter",
    "{*}customSheetView/{*}headerFooter",
    "{*}namedSheetView/{*}nsvFilter",
    "{*}protectedRange/{*}securityDescriptor",
    "{*}threadedComment/{*}mentions",
]
_LINKED_FILES = ("externalLinkPath", "xlPathMissing", "oleObject")
_TAGS = [*_NAME_ATTRIBUTES, *_NUMBERED, *_DROPPED_ATTRIBUTES, *_EMPTIED_ATTRIBUTES]
_TAGS += ["scenarios", "customSheetView", "absPath", "authors", "person", "threadedComment", "Relationships", "Types"]
# Parsing a large sheet is costly, so only a part with one of these elements is parsed, or one in UTF-16.
_MAY_HAVE_NAMES = re.compile(rf"[<:]({'|'.join(_TAGS)})[\s/>]|\x00".encode())
# Offsets in Windows's DEVMODE structure.
_PRINTER_NAME_END = 64
_DEVMODE_SIZE_END = 70


def without_names(content: bytes) -> bytes:
    """Return the workbook without its document properties and the people's names that Excel stores
    outside the cells.
    """
    output = BytesIO()
    with ZipFile(BytesIO(content)) as source, ZipFile(output, "w") as target:
        links = _parse(source.read("_rels/.rels"))
        properties = {
            link.get("Target", "").lstrip("/") for link in links if link.get("Type", "").endswith("roperties")
        }
        people = _people_of(source)
        for name in source.namelist():
            if name.startswith(_SIGNATURES):
                continue
            part = source.read(name)
            if name in properties or re.fullmatch(r"customXml/item\d+\.xml", name):
                root = _parse(part)
                del root[:]
                root.text = None
                part = _serialize(root)
            elif name.startswith("xl/printerSettings/"):
                part = _without_driver_data(part)
            elif name.endswith((".xml", ".rels")) and _MAY_HAVE_NAMES.search(part):
                part = _cleaned(part, people)
            target.writestr(ZipInfo(name), part, ZIP_DEFLATED)  # with a fixed date
    return output.getvalue()


def _cleaned(part: bytes, people: Collection[str]) -> bytes:
    """Return an XML part of the workbook without names, or its original bytes if there is nothing to remove."""
    root = _parse(part)
    before = _serialize(root)
    _remove_names(root)
    _unlink_signatures(root)
    _remove_folders(root)
    _remove_commenters(root, people)
    after = _serialize(root)
    return part if after == before else after


def _people_of(source: ZipFile) -> list[str]:
    """Return the names that a threaded comment can mention."""
    parts = [name for name in source.namelist() if name.startswith("xl/persons/") and name.endswith(".xml")]
    return [person.get("displayName", "") for name in parts for person in _parse(source.read(name))]


def _without_driver_data(settings: bytes) -> bytes:
    """Return a workbook's printer settings without the printer's name and its driver's private data.

    Both often contain the user's account name.
    """
    size = int.from_bytes(settings[_DEVMODE_SIZE_END - 2 : _DEVMODE_SIZE_END], "little")
    versions_and_size = settings[_PRINTER_NAME_END:_DEVMODE_SIZE_END]
    if not _DEVMODE_SIZE_END < size <= min(len(settings), 220):  # no DEVMODE is longer
        return b""
    return bytes(_PRINTER_NAME_END) + versions_and_size + bytes(2) + settings[_DEVMODE_SIZE_END + 2 : size]


def _remove_names(root: etree._Element) -> None:
    for path in _DROPPED_ELEMENTS:
        for element in root.findall(f".//{path}"):
            element.getparent().remove(element)
    for tag, attribute in _NAME_ATTRIBUTES.items():
        for element in root.iter(f"{{*}}{tag}"):
            if attribute in element.attrib:
                element.set(attribute, _NOBODY)
    for tag, noun in _NUMBERED.items():
        for number, element in enumerate(root.iter(f"{{*}}{tag}"), 1):
            element.set("name", f"{noun}{number}")
    for person in root.iterfind("{*}person"):
        person.attrib.update({"displayName": _NOBODY, "userId": _NOBODY, "providerId": "None"})


def _unlink_signatures(root: etree._Element) -> None:
    for link in list(root):
        if link.get("Target", link.get("PartName", "")).lstrip("/").startswith(_SIGNATURES):
            root.remove(link)


def _remove_folders(root: etree._Element) -> None:
    for wrapper in root.findall("{*}AlternateContent"):
        if wrapper.find(".//{*}absPath") is not None:  # the folder in which the file was saved
            root.remove(wrapper)
    for tag, attributes in _DROPPED_ATTRIBUTES.items():
        for element in root.iter(f"{{*}}{tag}"):
            for attribute in attributes:
                element.attrib.pop(attribute, None)
    for tag, attribute in _EMPTIED_ATTRIBUTES.items():
        for element in root.iter(f"{{*}}{tag}"):
            element.set(attribute, "")
    for link in root.iterfind("{*}Relationship[@TargetMode='External']"):
        if link.get("Type", "").endswith(_LINKED_FILES):
            link.set("Target", re.split(r"[/\\]", link.get("Target", ""))[-1])


def _remove_commenters(root: etree._Element, people: Collection[str]) -> None:
    """Replace the authors of comments, also where Excel has put "Name:" or "@Name" into a comment's text."""
    replacements = {f"@{name}": f"@{_NOBODY}" for name in people if name}
    for author in root.iterfind("{*}authors/{*}author"):
        if author.text and not author.text.startswith("tc="):  # this ties a note to its thread
            replacements[f"{author.text}:"] = f"{_NOBODY}:"
            author.text = _NOBODY
    for text in [*root.iterfind(".//{*}comment//{*}t"), *root.iterfind("{*}threadedComment/{*}text")]:
        for name in sorted(replacements, key=len, reverse=True):
            text.text = (text.text or "").replace(name, replacements[name])
    for reading in root.findall(".//{*}comment//{*}rPh"):  # it may spell the name, and its offsets no longer fit
        reading.getparent().remove(reading)


def _parse(part: bytes) -> etree._Element:
    return etree.fromstring(part, etree.XMLParser(resolve_entities=False, remove_comments=True, remove_pis=True))


def _serialize(root: etree._Element) -> bytes:
    markup: bytes = etree.tostring(root, encoding="UTF-8", xml_declaration=True, standalone=True)
    return markup
