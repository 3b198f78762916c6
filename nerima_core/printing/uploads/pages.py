"""The pages of an uploaded PDF as a reader shows them, without anything else that the file holds."""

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
    """Holds the new PDF, and the numbers of the pages from which a hidden layer was removed."""

    content: bytes
    with_hidden_layer: list[int]
    has_doubtful_layer: bool


def as_shown(content: bytes, reading: type[Layers] = BrowserLayers) -> ShownPages:
    """Draw annotations into the pages, and drop hidden layers, actions and all that lies outside the pages."""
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
    """Return the pages as they are shown, with room for the stamps if `is_stamped`. Raises DomainError."""

    def prepare() -> bytes:
        shown = as_shown(content).content
        if not is_stamped:
            return shown
        with pikepdf.open(BytesIO(shown)) as pdf:
            margins.make_room(pdf, shown)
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
    """Equal content gives equal bytes."""
    output = BytesIO()
    pdf.save(output, deterministic_id=True, min_version="1.7")
    return output.getvalue()
