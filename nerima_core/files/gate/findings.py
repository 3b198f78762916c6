"""The types that describe hidden content found in an upload. A finding names the location, never the hidden text."""

from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum

WHOLE_FILE = "ファイル全体"


class Concealment(StrEnum):
    """The kinds of hidden content in an upload. The values are stored in the database."""

    COVERED = "covered"  # somebody meant to black it out, so the file may never be used as it is
    UNEVEN_BAR = "uneven_bar"  # writing may show through a scan's bar, in a copy too
    IN_PAGE = "in_page"  # any other invisible part of a page's or a sheet's own content
    UNDRAWN = "undrawn"  # a hidden layer, or an object that no page draws
    BESIDE_PAGES = "beside_pages"  # such as a comment or an attached file, which packets never include
    UNJUDGED = "unjudged"  # a layer or workbook part that is not known to be harmless; a person may approve it
    UNEXAMINED = "unexamined"  # it may have covered text, so the file may never be used as it is either


NEVER_PASSED = (Concealment.COVERED, Concealment.UNEXAMINED)


@dataclass(frozen=True)
class Concealed:
    """One finding of hidden content in an upload.

    `page` counts from 1, and is None for a workbook or the whole file.
    """

    kind: str
    what: str
    place: str = WHOLE_FILE
    page: int | None = None

    def __str__(self) -> str:
        return f"{self.place}：{self.what}"


@dataclass(frozen=True)
class Result:
    """The outcome of examining an upload for hidden content.

    A PDF with findings normally has a `copy` without the hidden content. If it has none, `copy_refusal` says why, or is
    empty when the file could not be processed.
    """

    findings: list[Concealed]
    copy: bytes | None = None
    copy_refusal: str = ""


def on_page(kind: Concealment, what: str, number: int) -> Concealed:
    """Return a finding about a PDF's page as a whole."""
    return Concealed(kind, what, f"{number}ページ", number)


def pages_to_rasterize(findings: Iterable[Concealed]) -> list[int]:
    """Return the numbers of the pages whose own findings require them to become images in the PDF's safe copy.

    A finding about the whole file adds no page here, although `UNEXAMINED` turns every page of the copy into an image.
    """
    kinds = (Concealment.COVERED, Concealment.UNEVEN_BAR, Concealment.IN_PAGE)
    return sorted({finding.page for finding in findings if finding.page and finding.kind in kinds})


UNEXAMINED = Concealed(Concealment.UNEXAMINED, "構成が複雑であるか一部を読み取れないため、検査できません")
DOUBTFUL_LAYER = Concealed(Concealment.UNJUDGED, "閲覧ソフトによって表示が変わるレイヤーがあり、判定できません")
SPELLING_FONT = "フォントに、非表示の文字の並びが残っています"
LEFT_IN_FONT = Concealed(Concealment.UNDRAWN, "フォントに、どのページにもない文字（削除した文字など）が残っています")
UNTRIMMED_FONT = "使用していない文字をフォントから除けないため、写しでは画像になります"
# A person can check a workbook in Excel itself, so a file with this finding may be approved as it is.
UNREAD_WORKBOOK = Concealed(Concealment.UNJUDGED, "構成が複雑であるか一部を読み取れないため、判定できません")
