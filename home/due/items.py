"""期限のあるもの: one of them, and the sorts by which the calendar is narrowed."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

# In the order in which a day lists them.
SORTS = {
    "incidents": "事故の報告",
    "requests": "開示等請求の決定",
    "matters": "個人情報保護委員会への回答",
    "meetings": "会議",
    "papers": "資料の提出依頼",
    "follow_ups": "要対応事項",
    "referrals": "開示等請求の照会",
    "surveys": "状況調査",
    "spreads": "横展開の照会",
    "findings": "監査の指摘事項",
    "audits": "監査",
    "assessments": "特定個人情報保護評価",
    "inspections": "委託先の実地検査",
    "endings": "期間が満了する記録票",
}


@dataclass(frozen=True)
class Due:
    """期限: the last `day` for it, or the day on which it takes place (`is_event`), which is never late."""

    day: date
    sort: str
    title: str
    url: str
    departments: Sequence[str] = ()  # by their full names
    is_event: bool = False
    part: str = ""  # tells several deadlines of one row apart, and stays when the row is edited

    @property
    def sort_label(self) -> str:
        """The words of its sort."""
        return SORTS[self.sort]

    @property
    def department(self) -> str:
        """所管課 in words."""
        return "、".join(self.departments)

    def is_late(self, today: date) -> bool:
        """Whether its day has passed."""
        return self.day < today and not self.is_event
