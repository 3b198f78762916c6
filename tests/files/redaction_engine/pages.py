"""Small originals, and pages that are already read."""

import subprocess
from functools import cache
from io import BytesIO
from pathlib import Path

import pikepdf
import pytest
from PIL import Image
from weasyprint import HTML

from nerima_core.files.redaction_engine import word_search
from nerima_core.files.redaction_engine.characters import Character, PageText
from nerima_core.files.redaction_engine.geometry import Box, Size, turned
from nerima_core.files.redaction_engine.layout import Layout
from nerima_core.files.redaction_engine.page_reader import has_ocr

WIDTH, HEIGHT = 300, 200  # points
needs_ocr = pytest.mark.skipif(not has_ocr(), reason="ONNX Runtime has no build for this Python")


@cache
def pdf(body="<p>隣人の見本　花子さん</p><p>電話は090-0123-4567です。</p>"):
    style = f'@page {{size: {WIDTH}pt {HEIGHT}pt; margin: 30pt}} body {{font: 11pt "BIZ UDGothic"; margin: 0}}'
    return HTML(string=f'<html lang="ja"><style>{style}</style>{body}').write_pdf()


def given(name):
    """One of the originals with invented content that lie beside this file."""
    return (Path(__file__).parent / "given" / f"{name}.pdf").read_bytes()


def changed(content, change):
    out = BytesIO()
    with pikepdf.open(BytesIO(content)) as opened:
        change(opened)
        opened.save(out)
    return out.getvalue()


def with_entries(content, **entries):
    def change(opened):
        for key, value in entries.items():
            opened.pages[0].obj[f"/{key}"] = value

    return changed(content, change)


def drawn(content, dpi=200):
    """The first page, by poppler alone."""
    done = subprocess.run(["pdftoppm", "-gray", "-l", "1", "-r", str(dpi), "-"], input=content, capture_output=True)
    return Image.open(BytesIO(done.stdout))


def saved(picture, kind, **options):
    out = BytesIO()
    picture.save(out, kind, **options)
    return out.getvalue()


def read(*lines, how="text", turn=0, rules=()):
    """A page with these lines in a font of 10 points; ASCII is half as wide."""
    characters = []
    for row, line in enumerate(lines):
        x = 20.0
        for letter in line:
            width = 5 if letter.isascii() else 10
            if not letter.isspace():
                box = Box(x, 20 + 16 * row, x + width, 30 + 16 * row)
                characters.append(Character(letter, turned(box, Size(900, 900), turn), row))
            x += width
    return PageText(characters, how, rules=list(rules))


def text_in(page, boxes):
    """The characters whose middles the boxes cover."""
    return "".join(one.text for one in page.characters if any(box.holds(*one.box.middle) for box in boxes))


def occurrences(page, word, **options):
    return word_search.occurrences(Layout(page), word, **options)
