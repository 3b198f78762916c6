"""Helpers for a PDF page's visible area, and for wrapping its content in one object that can be moved or drawn over."""

import pikepdf
from pikepdf import Dictionary, Matrix, Name, Object, Rectangle


def rectangle(corners: Object) -> Rectangle:
    """Return a PDF rectangle array as a normalized Rectangle. A PDF may give any two opposite corners."""
    x0, y0, x1, y1 = (float(side) for side in corners.as_list())
    return Rectangle(min(x0, x1), min(y0, y1), max(x0, x1), max(y0, y1))


def visible_area(page: pikepdf.Page) -> Rectangle:
    """Return the page area that a viewer shows: the crop box within the media box, or the media box if
    that is empty.
    """
    sheet = rectangle(page.mediabox)
    area = sheet & rectangle(page.cropbox)
    if area.width <= 0 or area.height <= 0:
        return sheet
    return area


def content_as_form(pdf: pikepdf.Pdf, page: pikepdf.Page) -> Object:
    """Return the page's content as a form XObject.

    In a form, the page's patterns move with it, and its graphics state cannot affect what is drawn next.
    """
    return pdf.make_stream(
        pikepdf.unparse_content_stream(pikepdf.parse_content_stream(page)),
        Type=Name.XObject,
        Subtype=Name.Form,
        BBox=visible_area(page).as_array(),
        Resources=page.obj.get("/Resources", Dictionary()),
    )


def replace_content(pdf: pikepdf.Pdf, page: pikepdf.Page, forms: list[tuple[Object, Matrix]]) -> None:
    """Replace the page's content with the given form XObjects, each drawn in order with its matrix."""
    named = Dictionary()
    content = []
    for number, (form, matrix) in enumerate(forms):
        named[f"/Part{number}"] = form
        content.append(b"q %s cm /Part%d Do Q" % (matrix.encode(), number))
    page.obj.Resources = Dictionary(XObject=named)
    page.obj.Contents = pdf.make_stream(b"\n".join(content))
