"""Words for the incidents of a fiscal year that its table (表6) leaves out: only their kinds and counts."""

from collections.abc import Sequence
from typing import TypedDict

KEY = "left_out"  # in the stored values of a table or an annual report; those of earlier releases lack it
LABEL = "掲載していない事故"


class LeftOut(TypedDict):
    """The number of incidents of one kind that the yearly table does not list."""

    kind: str
    count: int


def counts_text(kinds: Sequence[LeftOut]) -> str:
    """Return the kinds with their counts, such as 「不正アクセス1件、ランサムウェア2件」."""
    return "、".join(f"{entry['kind']}{entry['count']:,}件" for entry in kinds)


def sentence(kinds: Sequence[LeftOut]) -> str:
    """Return the sentence that the yearly table and the annual report print, or "" if nothing is left out."""
    if not kinds:
        return ""
    return f"このほかの事故（{counts_text(kinds)}）は、個人情報に係る事務処理ミスに数えず、掲載していない。"


def chart_remark(kinds: Sequence[LeftOut]) -> str:
    """Return the remark under a chart of the year's incidents, or "" if nothing is left out."""
    return f"このほかの事故（{counts_text(kinds)}）は、含みません。" if kinds else ""
