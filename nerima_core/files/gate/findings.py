"""What an upload holds and does not show. A finding names the place, never the concealed words."""

from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum

WHOLE_FILE = "ファイル全体"


class Concealment(StrEnum):
    """The values are stored."""

    COVERED = "covered"  # somebody meant to black it out, so nobody may let it pass
    UNEVEN_BAR = "uneven_bar"  # writing may show through a scan's bar, in a copy too
    IN_PAGE = "in_page"  # any other unseen part of a page's or a sheet's own content
    UNDRAWN = "undrawn"  # a hidden layer, or an object that no page draws
    BESIDE_PAGES = "beside_pages"  # such as a comment or an attached file, which no packet has ever held
    UNJUDGED = "unjudged"  # a layer, or a part of a workbook, that is not known to be plain: a person may let it pass
    UNEXAMINED = "unexamined"  # it may have covered text, so nobody may let it pass either


NEVER_PASSED = (Concealment.COVERED, Concealment.UNEXAMINED)


@dataclass(frozen=True)
class Concealed:
    """`page` counts from 1, and is None for a workbook or the file as a whole."""

    kind: str
    what: str
    place: str = WHOLE_FILE
    page: int | None = None

    def __str__(self) -> str:
        return f"{self.place}：{self.what}"


@dataclass(frozen=True)
class Result:
    """A PDF with findings has a `copy` without them, unless `copy_refusal` says why not."""

    findings: list[Concealed]
    copy: bytes | None = None
    copy_refusal: str = ""


def on_page(kind: Concealment, what: str, number: int) -> Concealed:
    """Return a finding about a PDF's page as a whole."""
    return Concealed(kind, what, f"{number}ページ", number)


def picture_pages(findings: Iterable[Concealed]) -> list[int]:
    """Return the numbers of the pages that are pictures in the copy of a PDF that could be examined."""
    kinds = (Concealment.COVERED, Concealment.UNEVEN_BAR, Concealment.IN_PAGE)
    return sorted({finding.page for finding in findings if finding.page and finding.kind in kinds})


UNEXAMINED = Concealed(Concealment.UNEXAMINED, "構成が複雑であるか一部を読み取れないため、検査できません")
DOUBTFUL_LAYER = Concealed(Concealment.UNJUDGED, "閲覧ソフトによって表示が変わるレイヤーがあり、判定できません")
SPELLING_FONT = "フォントに、非表示の文字の並びが残っています"
LEFT_IN_FONT = Concealed(Concealment.UNDRAWN, "フォントに、どのページにもない文字（削除した文字など）が残っています")
UNTRIMMED_FONT = "使用していない文字をフォントから除けないため、写しでは画像になります"
# A person can check a workbook in Excel itself, so this one may pass.
UNREAD_WORKBOOK = Concealed(Concealment.UNJUDGED, "構成が複雑であるか一部を読み取れないため、判定できません")
