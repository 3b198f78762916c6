"""Creates the empty Word document: A4, Japanese fonts and language, black headings and page numbers."""

from functools import cache
from io import BytesIO
from typing import Any

from docx import Document
from docx.enum.style import WD_STYLE_TYPE
from docx.enum.text import WD_ALIGN_PARAGRAPH, WD_LINE_SPACING
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from docx.shared import Mm, Pt, RGBColor

from nerima_core.printing.word.blocks import LINE_HEIGHT
from nerima_core.printing.word.cascade import BODY_SIZE, MM

# These fonts come with Windows, so the file embeds none.
MINCHO, GOTHIC = "ＭＳ 明朝", "ＭＳ ゴシック"
LANGUAGE = "ja-JP"
TEXT_WIDTH = 170 * MM
_KEPT_STYLES = ("Normal", "Default Paragraph Font", "Normal Table", "No List", "Table Grid")
# Unwanted parts of python-docx's template, such as its thumbnail, statistics and blue Word 2010 heading styles.
_DROPPED_PARTS = ("thumbnail", "extended-properties", "customXml", "stylesWithEffects", "numbering")


def element(tag: str, *children: Any, **attributes: object) -> Any:
    """Create a WordprocessingML element, for settings that python-docx has no property for."""
    made = OxmlElement(f"w:{tag}", {qn(f"w:{name}"): str(value) for name, value in attributes.items()})
    made.extend(children)
    return made


def fonts_element(name: str) -> Any:
    """Return an `rFonts` element that sets the font `name` for all scripts, including symbols such as ①, ○ and □."""
    return element("rFonts", ascii=name, eastAsia=name, hAnsi=name, cs=name, hint="eastAsia")


def new_document(continued: str = "") -> Any:
    """Return an empty A4 Word document with page numbers. `continued` is the header of every page after the first."""
    document = Document(BytesIO(_template()))
    page = document.sections[0]
    _number_pages(page.footer)
    if continued:
        page.different_first_page_header_footer = True
        page.header.paragraphs[0].text = continued
        _number_pages(page.first_page_footer)
    return document


def _number_pages(footer: Any) -> None:
    paragraph = footer.paragraphs[0]
    for words, code in (("", "PAGE"), (" / ", "NUMPAGES")):
        if words:
            paragraph.add_run(words)
        paragraph.add_run().element.append(element("fldChar", fldCharType="begin"))
        instruction = element("instrText")
        instruction.text = code
        paragraph.add_run().element.append(instruction)
        paragraph.add_run().element.append(element("fldChar", fldCharType="separate"))
        paragraph.add_run("1")
        paragraph.add_run().element.append(element("fldChar", fldCharType="end"))


@cache
def _template() -> bytes:
    document: Any = Document()
    page = document.sections[0]
    page.page_width, page.page_height = Mm(210), Mm(297)
    page.left_margin = page.right_margin = Mm(20)
    page.top_margin, page.bottom_margin = Mm(22), Mm(18)
    page.header_distance, page.footer_distance = Mm(12), Mm(9)
    for relationships in (document.part.package.rels, document.part.rels):
        for key in [key for key, one in relationships.items() if one.reltype.endswith(_DROPPED_PARTS)]:
            del relationships[key]
    settings = document.settings.element
    for mode in settings.xpath(".//w:compatSetting[@w:name='compatibilityMode']"):
        mode.set(qn("w:val"), "15")  # otherwise Word opens the file in compatibility mode
    for zoom in settings.xpath("w:zoom"):
        settings.replace(zoom, element("zoom", percent=100))
    _set_defaults(document.styles.element)
    _set_styles(document.styles)
    document.save(content := BytesIO())
    return content.getvalue()


def _set_defaults(styles: Any) -> None:
    size = round(BODY_SIZE * 2)
    language = element("lang", val=LANGUAGE, eastAsia=LANGUAGE)
    font = element("rPr", fonts_element(MINCHO), element("sz", val=size), element("szCs", val=size), language)
    # Turn off Word's automatic spacing around digits and Latin letters, which the column widths do not allow for.
    paragraph = element("pPr", element("autoSpaceDE", val=0), element("autoSpaceDN", val=0))
    styles.find(qn("w:docDefaults"))[:] = [element("rPrDefault", font), element("pPrDefault", paragraph)]


def _set_styles(styles: Any) -> None:
    for style in list(styles):
        if style.name not in _KEPT_STYLES:
            style.delete()
    normal = styles["Normal"]
    normal.element.get_or_add_rPr().append(fonts_element(MINCHO))
    normal.font.size = Pt(BODY_SIZE)
    normal.paragraph_format.widow_control = True
    normal.paragraph_format.line_spacing = Pt(BODY_SIZE * LINE_HEIGHT)
    normal.paragraph_format.line_spacing_rule = WD_LINE_SPACING.AT_LEAST
    for level in (1, 2, 3):
        heading = styles.add_style(f"Heading {level}", WD_STYLE_TYPE.PARAGRAPH, builtin=True)
        heading.base_style = heading.next_paragraph_style = normal
        heading.element.get_or_add_pPr().append(element("outlineLvl", val=level - 1))
        heading.element.get_or_add_rPr().append(fonts_element(MINCHO))
        heading.quick_style = heading.paragraph_format.keep_with_next = True
        heading.font.color.rgb = RGBColor(0, 0, 0)
    for name, alignment in (("Header", WD_ALIGN_PARAGRAPH.RIGHT), ("Footer", WD_ALIGN_PARAGRAPH.CENTER)):
        margin = styles.add_style(name, WD_STYLE_TYPE.PARAGRAPH, builtin=True)
        margin.base_style, margin.font.size, margin.paragraph_format.alignment = normal, Pt(9), alignment
