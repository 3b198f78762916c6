"""資料の書出し: a composed paper as .docx, since other offices paste from it."""

from datetime import date

from django.template.loader import render_to_string
from django.utils import timezone

from nerima_core.printing.pdf import Pictures
from registry.records.papers.composing import Composed


def as_docx(paper: Composed, pictures: Pictures = None, *, author: str = "", day: date | None = None) -> bytes:
    """The file, with the `pictures` {digest: content} that its figures stand for."""
    from nerima_core.printing.word import files

    fragment = render_to_string("records/_sheet_paper.html", {"paper": paper})
    return files.as_docx(fragment, title=paper.name, author=author, day=day or timezone.localdate(), pictures=pictures)
