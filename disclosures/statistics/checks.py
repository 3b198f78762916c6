"""検算: what has to hold between the tables of a year, each rule in words and with whether it does (domain §5.2)."""

from dataclasses import dataclass

from disclosures.models import ENDINGS, CountedBy
from disclosures.statistics.tables import PENDING, Figures


@dataclass(frozen=True)
class Check:
    """検算の一つ."""

    rule: str
    holds: bool

    @property
    def released_rule(self) -> str:
        """The rule as the JSON of `annual_report` has always spelt it."""
        return self.rule.replace("超えない", "こえない").replace("含む", "ふくむ")  # released


def checks(figures: Figures) -> list[Check]:
    """The rules for this year; those about 表3 only where the ward has bands for it."""
    persons, asked, done = figures.requesters.total, figures.requests.total, figures.handled
    timed = sum(row.count for row in figures.days)
    found = [
        Check("請求者数は、請求の件数を超えない", persons <= asked),
        Check("請求の件数は、処理の件数（処理中を含む）を超えない", asked <= done),
    ]
    if figures.days:
        rule = "処理の結果の件数は、決定した件数と取下げの件数の合計と同じ"
        found.insert(0, Check(rule, _is_decided_or_withdrawn(figures)))
    if figures.days and figures.counted_by == CountedBy.REQUEST:
        found.append(Check("表1、表2および表3の件数の合計は同じ", asked == done == timed))
    return found


def _is_decided_or_withdrawn(figures: Figures) -> bool:
    """表2 without what is pending against the decisions of 表3 and the 取下げ of 表2."""
    pending = sum(group.count(PENDING) for group in figures.groups)
    withdrawn = sum(group.count(kind) for group in figures.groups for kind in ENDINGS)
    return figures.handled - pending == sum(row.count for row in figures.days if row.is_decision) + withdrawn
