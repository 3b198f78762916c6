"""墨塗りの検査で見つかったもの: what it is, on which page and where; never the hidden words themselves."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import StrEnum

_POINT = 25.4 / 72  # mm


class Hidden(StrEnum):
    """残っているもの; the value is the code of the command's answer."""

    UNDER_FILL = "text_under_fill"
    UNDER_IMAGE = "text_under_image"
    UNDER_ANNOTATION = "text_under_annotation"
    UNSEEN = "unseen_text"
    OUTSIDE = "text_outside_page"
    SEE_THROUGH = "see_through_box"
    IMAGE = "hidden_image"
    UNSHOWN = "unshown_text"
    ANNOTATION = "annotation"
    LAYER = "layer"
    METADATA = "metadata"
    ATTACHMENT = "attachment"
    SCRIPT = "script"
    FORM = "form_value"
    REVISION = "earlier_revision"
    THUMBNAIL = "thumbnail"
    PRIVATE = "private_data"
    REMOVED_PAGE = "removed_page"
    UNDRAWN = "undrawn_object"
    LINK = "hidden_link"
    DRAWING = "hidden_drawing"
    UNJUDGED = "cannot_judge"


@dataclass(frozen=True)
class Box:
    """場所 on a page, in points, from its lower left corner."""

    x0: float
    y0: float
    x1: float
    y1: float

    @property
    def area(self) -> float:
        """In square points; 0 for a line."""
        return max(0.0, self.x1 - self.x0) * max(0.0, self.y1 - self.y0)

    @property
    def sides(self) -> tuple[float, float, float, float]:
        """Left, bottom, right, top."""
        return self.x0, self.y0, self.x1, self.y1

    @property
    def width(self) -> float:
        """In points."""
        return self.x1 - self.x0

    @property
    def height(self) -> float:
        """In points."""
        return self.y1 - self.y0

    @property
    def longest(self) -> float:
        """The longer side."""
        return max(self.width, self.height)

    def grown(self, edge: float) -> Box:
        """With so much more on each side."""
        return Box(self.x0 - edge, self.y0 - edge, self.x1 + edge, self.y1 + edge)

    def shared(self, other: Box) -> float:
        """How much of `other` lies in this one, from 0 to 1; of a line or a point, whether its middle does."""
        if other.area == 0:
            x, y = (other.x0 + other.x1) / 2, (other.y0 + other.y1) / 2
            return float(self.x0 <= x <= self.x1 and self.y0 <= y <= self.y1)
        both = self.within(other)
        return both.area / other.area if both.x1 > both.x0 and both.y1 > both.y0 else 0.0

    def holds(self, other: Box, edge: float) -> bool:
        """Whether `other` reaches no farther than `edge` beyond this one."""
        below = other.x0 >= self.x0 - edge and other.y0 >= self.y0 - edge
        return below and other.x1 <= self.x1 + edge and other.y1 <= self.y1 + edge

    def within(self, other: Box) -> Box:
        """The part that lies in `other`."""
        return Box(max(self.x0, other.x0), max(self.y0, other.y0), min(self.x1, other.x1), min(self.y1, other.y1))


@dataclass(frozen=True)
class Finding:
    """見つかったもの; `page` counts from 1 (None: the document as a whole), `height` is that of its page in points."""

    kind: Hidden
    what: str
    page: int | None = None
    box: Box | None = None
    height: float = 0.0
    is_uneven_bar: bool = False  # a picture of the page would keep the writing in it

    @property
    def place(self) -> str:
        """「2ページ、左から31mm・上から80mm」."""
        if self.page is None:
            return "文書全体"
        if self.box is None:
            return f"{self.page}ページ"
        left, top = max(0.0, self.box.x0) * _POINT, max(0.0, self.height - self.box.y1) * _POINT
        return f"{self.page}ページ、左から{left:.0f}mm・上から{top:.0f}mm"

    @property
    def is_unjudged(self) -> bool:
        """Whether the check only cannot tell what the place holds."""
        return self.kind is Hidden.UNJUDGED

    def __str__(self) -> str:
        return f"{self.place}：{self.what}"


def summary(findings: Sequence[Finding]) -> str:
    """How many places leak, and how many cannot be judged, as sentences."""
    unjudged = sum(finding.is_unjudged for finding in findings)
    leaking = f"抽出できる情報が{len(findings) - unjudged}か所に残っています。" if len(findings) > unjudged else ""
    doubtful = f"検査で判定できない箇所が{unjudged}か所あります。" if unjudged else ""
    return leaking + doubtful or "問題は見つかりませんでした。"
