"""Reduces an uploaded PDF to its pages as a viewer shows them, dropping everything else in the file."""

import subprocess
from hashlib import sha256
from io import BytesIO
from typing import NamedTuple

import pikepdf

from nerima_core.history.errors import DomainError
from nerima_core.printing import pdf_cache
from nerima_core.printing.uploads import margins, page_boxes
from nerima_core.printing.uploads.annotations import draw_annotations
from nerima_core.printing.uploads.layers import BrowserLayers, LayerFilter, Layers

_PAGE_KEYS = {"/Type", "/Parent", "/MediaBox", "/CropBox", "/Rotate", "/UserUnit", "/Group"}
_CONTENT_KEYS = {"/Contents", "/Resources", "/Annots"}
_UNREADABLE = (
    pikepdf.PdfError,
    subprocess.SubprocessError,
    ArithmeticError,
    AttributeError,
    LookupError,
    RecursionError,
    TypeError,
    ValueError,
)


class ShownPages(NamedTuple):
    """A flattened PDF, with the numbers of the pages from which hidden-layer content was removed.

    `has_doubtful_layer` means that PDF viewers may disagree on whether some layer is visible.
    """

    content: bytes
    with_hidden_layer: list[int]
    has_doubtful_layer: bool


def as_shown(content: bytes, reading: type[Layers] = BrowserLayers) -> ShownPages:
    """Flatten a PDF: draw annotations into the pages, and drop hidden layers and all data besides the pages.

    Actions are dropped too, except for plain links to a URL or a page.
    """
    with_hidden_layer = []
    with pikepdf.open(BytesIO(content)) as source, pikepdf.new() as shown:
        layers = reading(source)
        layer_filter = LayerFilter(source, layers)
        for number, page in enumerate(source.pages, 1):
            draw_annotations(source, page, layers)
            if layer_filter.apply(page):
                with_hidden_layer.append(number)
            page.obj.CropBox = page_boxes.visible_area(page).as_array()
            for key in set(page.obj.keys()) - _PAGE_KEYS - _CONTENT_KEYS:
                del page.obj[key]
        shown.pages.extend(source.pages)
        return ShownPages(to_bytes(shown), with_hidden_layer, layers.has_met_doubt)


def for_packet(name: str, content: bytes, *, is_stamped: bool) -> bytes:
    """Return an uploaded PDF flattened for merging into a packet, with room for stamps if `is_stamped`.

    The result is cached. Raises DomainError if the PDF cannot be read.
    """

    def prepare() -> bytes:
        shown = as_shown(content).content
        if not is_stamped:
            return shown
        with pikepdf.open(BytesIO(shown)) as pdf:
            margins.make_room_for_stamps(pdf, shown)
            return to_bytes(pdf)

    key = pdf_cache.key_of(["upload", sha256(content).hexdigest(), str(is_stamped)])
    prepared = pdf_cache.find(key)
    if prepared is None:
        try:
            prepared = prepare()
        except _UNREADABLE as error:
            raise DomainError(f"「{name}」のPDFを読み込めません。PDFを作成し直して、差し替えてください。") from error
        pdf_cache.keep(key, prepared)
    return prepared


def to_bytes(pdf: pikepdf.Pdf) -> bytes:
    """Serialize the PDF deterministically, so that the same content gives the same bytes."""
    output = BytesIO()
    pdf.save(output, deterministic_id=True, min_version="1.7")
    return output.getvalue()
