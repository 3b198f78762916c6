"""図: pictures in the text of a paper, 「［図：システム構成図］」 alone on a line; the name is an attachment's."""

from collections.abc import Mapping
from functools import lru_cache
from io import BytesIO

from django.urls import reverse

from nerima_core.files.kinds import FileType
from nerima_core.files.models import StoredFile
from nerima_core.files.services import content_of
from nerima_core.printing.pdf import PICTURE
from nerima_core.printing.prose.parser import figure_names
from registry.records.models import Attachment, Paper

MOST_POINTS = 2000  # on the longer side: 300 dpi over the width of the paper


def figures_on_screen(paper: Paper, texts: Mapping[str, str]) -> dict[str, str]:
    """The pictures that the texts name, at the addresses at which a reader of the paper may fetch them."""
    return {name: screen_address(stored) for name, stored in _named(paper, texts).items()}


def figures_in_print(paper: Paper, texts: Mapping[str, str]) -> dict[str, str]:
    """The same, as a print or Word is given them (`pictures`)."""
    return {name: print_address(stored) for name, stored in _named(paper, texts).items()}


def pictures(paper: Paper, texts: Mapping[str, str]) -> dict[str, bytes]:
    """{digest: content}: what the addresses of `figures_in_print` stand for."""
    return {stored.digest: for_print(stored) for stored in _named(paper, texts).values()}


def is_picture(stored: StoredFile) -> bool:
    """Return whether the file is a picture that has not been destroyed."""
    return stored.type in (FileType.PNG, FileType.JPEG) and stored.discarded_at is None


def screen_address(stored: StoredFile) -> str:
    return reverse("download_file", args=[stored.pk])


def print_address(stored: StoredFile) -> str:
    return PICTURE + stored.digest


def for_print(stored: StoredFile) -> bytes:
    """The picture as a paper needs it: upright, no larger than it prints, without place and maker of the photograph."""
    return _scaled(stored.digest, FileType(stored.type), content_of(stored))


@lru_cache(maxsize=8)
def _scaled(digest: str, kind: FileType, content: bytes) -> bytes:
    from PIL import Image, ImageFile, ImageOps

    ImageFile.LOAD_TRUNCATED_IMAGES = True  # as WeasyPrint has it: a stored picture prints as far as it goes
    with Image.open(BytesIO(content), formats=["PNG", "JPEG"]) as opened:
        opened.thumbnail((MOST_POINTS, MOST_POINTS))  # first: turning copies it
        picture = ImageOps.exif_transpose(opened)
        if picture.has_transparency_data:  # a transparent pixel keeps its colour, which the PDF would hold
            picture = Image.alpha_composite(Image.new("RGBA", picture.size, "white"), picture.convert("RGBA"))
            picture = picture.convert("RGB")
        picture.info.pop("comment", None)
        out = BytesIO()
        if kind is FileType.JPEG:
            picture.convert("RGB").save(out, "JPEG", quality=88)
        else:
            picture.save(out, "PNG")
    return out.getvalue()


def _named(paper: Paper, texts: Mapping[str, str]) -> dict[str, StoredFile]:
    """The pictures among the attachments of the file that the texts name; no query when they name none."""
    names = {name for text in texts.values() for name in figure_names(text)}
    if not names:
        return {}
    rows = Attachment.objects.filter(
        proposal=paper.proposal_id,
        name__in=names,
        file__type__in=[FileType.PNG, FileType.JPEG],
        file__discarded_at=None,
    )
    return {row.name: row.file for row in rows.select_related("file")}
