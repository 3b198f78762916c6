"""Flattens PDF annotations (boxes, stamps, corrections and form fields) into the page, so that they
cannot be removed.
"""

import re
import subprocess
from io import BytesIO
from itertools import groupby

import pikepdf
from pikepdf import AnnotationFlag, Array, Dictionary, Matrix, Name, Object, String

from nerima_core.printing.uploads import page_boxes
from nerima_core.printing.uploads.layers import Layers, members

_SECONDS = 30
_DEEPEST_FIELD = 10  # the form fields of a broken file may form a cycle
_JAPANESE_FONT = "/WardJapanese"
_LINK_KEYS = ("/Type", "/Subtype", "/Rect", "/Border", "/BS", "/C", "/F")
_HARMLESS_ACTIONS = ("/URI", "/GoTo")


def is_shown(annotation: Object, layers: Layers) -> bool:
    """Return whether a PDF viewer draws the annotation on the page."""
    if int(annotation.get("/F", 0)) & (AnnotationFlag.hidden | AnnotationFlag.no_view):
        return False
    return annotation.get("/Subtype") != "/Popup" and "/Rect" in annotation and not layers.hides(annotation.get("/OC"))


def draw_annotations(pdf: pikepdf.Pdf, page: pikepdf.Page, layers: Layers) -> None:
    """Flatten the page's visible annotations into its content, and remove all annotations except plain links."""
    shown = [annotation for annotation in members(page.obj.get("/Annots")) if is_shown(annotation, layers)]
    forms: list[tuple[Object, Matrix]] = []
    for is_left_to_reader, group in groupby(shown, lambda annotation: _needs_generated_appearance(pdf, annotation)):
        if is_left_to_reader:
            forms.append(_drawn_by_poppler(pdf, page, list(group)))
        else:
            forms.extend(filter(None, (_appearance(pdf, page, annotation) for annotation in group)))
    if forms:
        page_boxes.replace_content(pdf, page, [(page_boxes.content_as_form(pdf, page), Matrix()), *forms])
    if "/Annots" in page.obj:
        page.obj.Annots = Array([pdf.make_indirect(_bare_link(pdf, link)) for link in shown if _is_plain_link(link)])


def _is_plain_link(annotation: Object) -> bool:
    if annotation.get("/Subtype") != "/Link" or "/AA" in annotation:
        return False
    action = annotation.get("/A")
    return action is None or (str(action.get("/S", "")) in _HARMLESS_ACTIONS and "/Next" not in action)


def _bare_link(pdf: pikepdf.Pdf, link: Object) -> Dictionary:
    bare = Dictionary({key: link[key] for key in _LINK_KEYS if key in link})
    action = link.get("/A", Dictionary())
    destination = _destination(pdf, link.get("/Dest", action.get("/D")))
    if "/URI" in action:
        bare.A = Dictionary(S=Name.URI, URI=action.URI)
    elif destination is not None:
        bare.Dest = destination
    return bare


def _destination(pdf: pikepdf.Pdf, target: Object | None) -> Object | None:
    """Return a link target as an explicit destination array, or None.

    Named destinations are resolved here, because the file's name table is not copied.
    """
    tree = pdf.Root.get("/Names", Dictionary()).get("/Dests")
    if isinstance(target, Name):
        target = pdf.Root.get("/Dests", Dictionary()).get(target)
    elif isinstance(target, String) and tree is not None:
        target = pikepdf.NameTree(pdf.make_indirect(tree)).get(str(target))
    if isinstance(target, Dictionary):
        target = target.get("/D")
    return target if isinstance(target, Array) else None


def with_inherited(annotation: Object) -> Dictionary:
    """Return a copy of the annotation with what it inherits from its form fields."""
    entries: dict[str, Object] = {}
    for _ in range(_DEEPEST_FIELD):
        entries = dict(annotation.items()) | entries
        annotation = annotation.get("/Parent", Dictionary())
    return Dictionary({key: value for key, value in entries.items() if value is not None})


def _needs_generated_appearance(pdf: pikepdf.Pdf, annotation: Object) -> bool:
    """Return whether the annotation has no usable stored appearance, so that the PDF viewer must generate one.

    Some programs store only a box's colour or a field's value. A plain link without one gives False, because it stays a
    link.
    """
    if annotation.get("/Subtype") == "/Link" and "/AP" not in annotation:
        return not _is_plain_link(annotation)  # a removed link's border must still be drawn
    normal = annotation.get("/AP", Dictionary()).get("/N")
    if normal is None:
        return True
    if isinstance(normal, Dictionary):  # a check box has one appearance for each state
        state = annotation.get("/AS", Name.Off)
        return state != Name.Off and state not in normal
    is_outdated = bool(pdf.Root.get("/AcroForm", Dictionary()).get("/NeedAppearances"))
    return is_outdated and with_inherited(annotation).get("/FT") in ("/Tx", "/Ch")


def _appearance(pdf: pikepdf.Pdf, page: pikepdf.Page, annotation: Object) -> tuple[Object, Matrix] | None:
    """Return the annotation's stored appearance and the matrix that places it (ISO 32000, 12.5.5).

    Return None if it has no appearance or covers no area.
    """
    form = annotation.get("/AP", Dictionary()).get("/N")
    if isinstance(form, Dictionary):
        form = form.get(annotation.get("/AS", Name.Off))  # type: ignore[call-overload]
    if not isinstance(form, pikepdf.Stream) or "/BBox" not in form:
        return None
    form.Subtype = Name.Form
    if "/Resources" not in form:
        form.Resources = _fallback_resources(pdf, page)
    place = page_boxes.rectangle(annotation.Rect)
    box = page_boxes.rectangle(form.BBox)
    if "/Matrix" in form:
        box = Matrix(Array(form.Matrix.as_list())).transform(box)
    if not (box.width and box.height and place.width and place.height):
        return None
    matrix = Matrix().translated(place.llx, place.ury)
    if int(annotation.get("/F", 0)) & AnnotationFlag.no_rotate:
        matrix = matrix.rotated(page.rotation)
    return form, matrix.scaled(place.width / box.width, place.height / box.height).translated(-box.llx, -box.ury)


def _fallback_resources(pdf: pikepdf.Pdf, page: pikepdf.Page) -> Dictionary:
    """Return resources for an appearance that has none: the page's, plus the default fonts of the form fields.

    PDF viewers look for fonts in the same places.
    """
    resources = Dictionary(dict(page.obj.get("/Resources", Dictionary()).items()))
    defaults = pdf.Root.get("/AcroForm", Dictionary()).get("/DR", Dictionary())
    fonts = dict(resources.get("/Font", Dictionary()).items())
    fonts.update(defaults.get("/Font", Dictionary()).items())
    resources.Font = Dictionary(fonts)
    return resources


def _drawn_by_poppler(pdf: pikepdf.Pdf, page: pikepdf.Page, annotations: list[Object]) -> tuple[Object, Matrix]:
    area = page_boxes.visible_area(page)
    source = BytesIO()
    with pikepdf.new() as alone:
        blank = alone.add_blank_page()
        blank.obj.MediaBox = area.as_array()
        form = _form_defaults(pdf)
        copies = [alone.copy_foreign(pdf.make_indirect(_for_poppler(annotation, form))) for annotation in annotations]
        blank.obj.Annots = Array(copies)
        alone.Root.AcroForm = alone.copy_foreign(pdf.make_indirect(form))
        alone.Root.AcroForm.Fields = Array([copy for copy in copies if copy.get("/Subtype") == "/Widget"])
        alone.save(source)
    command = ["pdftocairo", "-pdf", "-noshrink", "-nocenter", "-", "-"]
    result = subprocess.run(command, input=source.getvalue(), capture_output=True, check=True, timeout=_SECONDS)  # noqa: S603
    with pikepdf.open(BytesIO(result.stdout)) as drawn:
        height = page_boxes.visible_area(drawn.pages[0]).height
        appearance = pdf.copy_foreign(page_boxes.content_as_form(drawn, drawn.pages[0]))
    return appearance, Matrix().translated(area.llx, area.ury - height)


def _form_defaults(pdf: pikepdf.Pdf) -> Dictionary:
    stored = pdf.Root.get("/AcroForm", Dictionary())
    fonts = Dictionary(dict(stored.get("/DR", Dictionary()).get("/Font", Dictionary()).items()))
    fonts[_JAPANESE_FONT] = _japanese_font(pdf)
    style = stored.get("/DA", String("/Helv 0 Tf 0 g"))
    return Dictionary(DR=Dictionary(Font=fonts), DA=style, Q=stored.get("/Q", 0), NeedAppearances=True)


def _for_poppler(annotation: Object, form: Dictionary) -> Dictionary:
    copy = with_inherited(annotation)
    for key in {"/Parent", "/Kids", "/P", "/Popup", "/IRT", "/OC", "/AP", "/A", "/AA"} & set(copy.keys()):
        del copy[key]
    copy.F = int(AnnotationFlag.print)  # pdftocairo renders for print, and would omit screen-only annotations
    text = str(copy.get("/V", copy.get("/Contents", "")))
    if not text.isascii():
        # Fields usually name a Latin font. Other viewers fall back to a Japanese one, but poppler draws nothing.
        style = str(copy.get("/DA", form.DA))
        style, has_font = re.subn(r"/[^\s/]+(?=\s+[\d.]+\s+Tf)", _JAPANESE_FONT, style)
        if not has_font:
            style += f" {_JAPANESE_FONT} 10 Tf"
        copy.DA = String(style)
        copy.DR = form.DR
    return copy


def _japanese_font(pdf: pikepdf.Pdf) -> Object:
    name = Name("/BIZUDGothic")
    glyphs = Dictionary(
        Type=Name.Font,
        Subtype=Name.CIDFontType2,
        BaseFont=name,
        CIDSystemInfo=Dictionary(Registry=String("Adobe"), Ordering=String("Japan1"), Supplement=6),
        FontDescriptor=Dictionary(Type=Name.FontDescriptor, FontName=name, Flags=4, Ascent=880, Descent=-120),
        W=[1, 632, 500],  # the half-width letters
    )
    encoding = Name("/Identity-H")
    font = Dictionary(Type=Name.Font, Subtype=Name.Type0, BaseFont=name, Encoding=encoding, DescendantFonts=[glyphs])
    return pdf.make_indirect(font)
