"""Finds content that a PDF holds outside its pages: attached files, deleted pages and earlier versions."""

import re
import subprocess
from collections.abc import Iterator
from hashlib import sha256
from io import BytesIO

import pikepdf

from nerima_core.files.gate.findings import Concealed, Concealment
from nerima_core.files.gate.pdf_attachments import embedded_files
from nerima_core.files.redaction import objects
from nerima_core.files.redaction.duplicates import duplicate_streams
from nerima_core.files.redaction.telling import folded, is_read
from nerima_core.printing.uploads.layers import members

_WRITES_TEXT = re.compile(rb"\bBT\b.{1,2000}?[)>\]]\s*T[jJ]\b", re.DOTALL)


def find(pdf: pikepdf.Pdf, content: bytes) -> Iterator[Concealed]:
    """Yield findings for content outside the PDF's pages: embedded files, form values, deleted pages, earlier versions.

    `content` is the bytes from which `pdf` was opened.
    """
    annotations = [annotation for page in pdf.pages for annotation in members(page.obj.get("/Annots"))]
    on_pages = objects.below(note.get("/FS") for note in annotations if note.get("/Subtype") == "/FileAttachment")
    if count := max(len(pdf.attachments), len(embedded_files(pdf) - on_pages)):
        yield Concealed(Concealment.BESIDE_PAGES, f"ファイルが埋め込まれています（{count}件）")
    fields = members(pdf.Root.get("/AcroForm", pikepdf.Dictionary()).get("/Fields"))
    if _has_unplaced_value(fields, objects.below(annotations, stop=("/P", "/Kids", "/Dest", "/A"))):
        yield Concealed(Concealment.BESIDE_PAGES, "どのページにもない入力欄に、値が残っています")
    undrawn = _undrawn(pdf, [*annotations, *fields])
    if undrawn:
        is_in_resources = undrawn & objects.below(page.obj.get("/Resources") for page in pdf.pages)
        kind = Concealment.UNDRAWN if is_in_resources else Concealment.BESIDE_PAGES
        yield Concealed(kind, "削除したページなど、どのページにも表示されない文字または画像が残っています")
    if _has_lost_content(content):
        yield Concealed(Concealment.BESIDE_PAGES, "上書き保存の前の版に、現在は表示されない文字または画像があります")


def _has_unplaced_value(fields: list[pikepdf.Object], placed: set[objects.Number]) -> bool:
    for field in fields:
        value = field.get("/V")
        if isinstance(value, pikepdf.String) and str(value).strip() and field.objgen not in placed:
            return True
        if _has_unplaced_value(members(field.get("/Kids")), placed):
            return True
    return False


def _undrawn(pdf: pikepdf.Pdf, annotations: list[pikepdf.Object]) -> set[objects.Number]:
    thumbnails = [page.obj.get("/Thumb") for page in pdf.pages]
    attached = [file.obj for file in pdf.attachments.values()]
    known = objects.Drawn(pdf).numbers | objects.below([*annotations, *thumbnails, *attached])
    streams = (item for item in pdf.objects if isinstance(item, pikepdf.Stream) and item.objgen not in known)
    left_over = [stream for stream in streams if _is_image(stream) or _WRITES_TEXT.search(stream.read_bytes())]
    return {stream.objgen for stream in left_over} - duplicate_streams(pdf, left_over, known)


def _is_image(item: object) -> bool:
    return isinstance(item, pikepdf.Stream) and item.get("/Subtype") == "/Image"


def _has_lost_content(content: bytes) -> bool:
    """Return whether an earlier version inside the PDF has text or images that the current version lacks.

    Filling in or stamping a PDF also appends a version, so having one is not enough.
    """
    *earlier_ends, _ = [end.end() for end in re.finditer(rb"%%EOF", content)] or [0]
    if not earlier_ends:
        return False
    present_text = folded(_text(content))
    present_images = _images(content)
    for end in earlier_ends:
        try:
            images = _images(content[:end])
            text = _text(content[:end])
        except pikepdf.PdfError, pikepdf.PasswordError, subprocess.CalledProcessError:
            continue  # a linearized PDF has an end mark in its middle
        if images - present_images or not is_read(text, present_text):
            return True
    return False


def _text(content: bytes) -> str:
    command = ["pdftotext", "-raw", "-", "-"]
    result = subprocess.run(command, input=content, capture_output=True, check=True)  # noqa: S603
    return result.stdout.decode(errors="replace")


def _images(content: bytes) -> set[bytes]:
    with pikepdf.open(BytesIO(content), attempt_recovery=False) as pdf:
        return {sha256(item.read_raw_bytes()).digest() for item in pdf.objects if _is_image(item)}
