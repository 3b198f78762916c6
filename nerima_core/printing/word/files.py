"""Converts a sheet's HTML fragment to a .docx file without macros or links."""

from datetime import UTC, date, datetime, time
from io import BytesIO

from nerima_core.printing.pdf import Pictures
from nerima_core.printing.word.blank import LANGUAGE, TEXT_WIDTH, new_document
from nerima_core.printing.word.cascade import Node, parse_styled, strip_unwritable
from nerima_core.printing.word.flow import blocks_of
from nerima_core.printing.word.writer import Writer

_LONGEST_PROPERTY = 255


def as_docx(
    fragment: str, *, author: str, day: date, title: str = "", number: str = "", pictures: Pictures = None
) -> bytes:
    """Convert HTML from `printing.sheets.render_fragment` to a .docx file with `author`, `day` and `title` as
    properties.

    `number` is printed in the header after the first page, and defaults to the first `data-number` attribute. `title`
    defaults to the first h1.
    """
    body = parse_styled(fragment)
    number = strip_unwritable(number) or _number_in(body)
    document = new_document(f"{number}（つづき）" if number else "")
    Writer(document, pictures or {}).write(blocks_of(body, TEXT_WIDTH))
    properties = document.core_properties
    properties.title = strip_unwritable(title or _title_in(body))[:_LONGEST_PROPERTY]
    properties.author = properties.last_modified_by = strip_unwritable(author)[:_LONGEST_PROPERTY]
    properties.created = properties.modified = datetime.combine(day, time(), UTC)
    properties.language, properties.comments = LANGUAGE, ""
    document.save(content := BytesIO())
    return content.getvalue()


def _title_in(body: Node) -> str:
    return next((" ".join(node.text.split()) for node in body.walk() if node.tag == "h1"), "")


def _number_in(body: Node) -> str:
    return next((number for node in body.walk() if (number := node.attributes.get("data-number"))), "")
