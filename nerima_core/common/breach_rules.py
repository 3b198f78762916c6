"""National law on breach reports (漏えい等報告): which incidents are reported to the Commission, and by when.

See domain §3.5, 個人情報の保護に関する法律第68条 and 同法施行規則第43条・第44条. For My Number data (特定個人情報), see
番号法第29条の4 and 第2条 of its rule (平成27年個人情報保護委員会規則第5号). If both laws apply, both reports are
required. Hospitals and clinics report under 第26条 and 規則第7条・第8条 instead of 第68条. The assembly reports only
under 番号法.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import NamedTuple

from django.db.models import TextChoices

from nerima_core.common.regime import Body
from nerima_core.common.wareki import format_date, month_day
from nerima_core.common.working_days import working_day_on_or_after


class Law(TextChoices):
    """The legal provision under which a breach is reported."""

    ACT = "act", "個人情報の保護に関する法律第68条第1項"
    MEDICAL = "medical", "個人情報の保護に関する法律第26条第1項"
    MY_NUMBER = "mynumber", "番号法第29条の4第1項"


# 番号法第29条の4 binds every body that handles My Numbers (個人番号利用事務等実施者), however the Act classifies it.
LAWS_OF = {
    Body.ORDINARY: (Law.ACT, Law.MY_NUMBER),
    Body.MEDICAL: (Law.MEDICAL, Law.MY_NUMBER),
    Body.ASSEMBLY: (Law.MY_NUMBER,),
}
ARTICLE_68_EXEMPTIONS = {
    Body.MEDICAL: "病院・診療所の運営には、法第68条ではなく法第26条が適用されます"
    "（法第58条第2項第1号、第125条第1項）。",
    Body.ASSEMBLY: "議会には法第68条が適用されません（法第2条第11項第2号）。議会の条例などの定めを確認してください。",
}
DATA_NAMES = {Law.ACT: "保有個人情報", Law.MEDICAL: "個人データ", Law.MY_NUMBER: "特定個人情報"}
# The duty to notify the persons affected (本人への通知) under each law (規則第45条, 第10条; 番号法: 第5条 of its rule).
NOTICE_ARTICLES = {
    Law.ACT: "個人情報の保護に関する法律第68条第2項",
    Law.MEDICAL: "個人情報の保護に関する法律第26条第2項",
    Law.MY_NUMBER: "番号法第29条の4第2項",
}
# Under this guideline, a leak of My Number data that meets no criterion is still reported, unless it was encrypted. It
# sets no deadline.
GUIDELINE = "特定個人情報の適正な取扱いに関するガイドライン（行政機関等編）別添2 3B"


@dataclass(frozen=True)
class ReportCriterion:
    """A statutory criterion (号) that makes a breach reportable to the Commission, in force from `first`.

    more_than     the criterion is met only if more persons than this are affected; None if one is enough
    is_long       the final report is due within 60 days instead of 30
    by_ordinance  it applies only if an ordinance defines locally sensitive information (条例要配慮個人情報)
    counterpart   for a criterion of hospitals and clinics, the code of the equivalent one in 規則第43条
    """

    code: str
    law: Law
    article: str
    words: str
    first: date
    more_than: int | None = None
    is_long: bool = False
    by_ordinance: bool = False
    counterpart: str = ""


# Since this date, the Act applies directly to local public bodies (令和3年法律第37号第51条).
_ACT_FROM = date(2023, 4, 1)
# The My Number criteria below have applied since this date (令和2年法律第44号).
_MY_NUMBER_FROM = date(2022, 4, 1)

REPORT_CRITERIA = (
    ReportCriterion("rule43-1", Law.ACT, "規則第43条第1号", "要配慮個人情報が含まれる", _ACT_FROM),
    ReportCriterion(
        "rule43-2", Law.ACT, "規則第43条第2号", "不正に利用されて財産的被害が生じるおそれがある", _ACT_FROM
    ),
    ReportCriterion(
        "rule43-3", Law.ACT, "規則第43条第3号", "不正の目的をもって行われたおそれがある", _ACT_FROM, is_long=True
    ),
    ReportCriterion("rule43-4", Law.ACT, "規則第43条第4号", "本人の数が100人を超える", _ACT_FROM, more_than=100),
    ReportCriterion(
        "rule43-5", Law.ACT, "規則第43条第5号", "条例要配慮個人情報が含まれる", _ACT_FROM, by_ordinance=True
    ),
    ReportCriterion(
        "rule7-1", Law.MEDICAL, "規則第7条第1号", "要配慮個人情報が含まれる", _ACT_FROM, counterpart="rule43-1"
    ),
    ReportCriterion(
        "rule7-2", Law.MEDICAL, "規則第7条第2号", "不正に利用されて財産的被害が生じるおそれがある", _ACT_FROM,
        counterpart="rule43-2",
    ),
    ReportCriterion(
        "rule7-3", Law.MEDICAL, "規則第7条第3号", "不正の目的をもって行われたおそれがある", _ACT_FROM, is_long=True,
        counterpart="rule43-3",
    ),
    ReportCriterion(
        "rule7-4", Law.MEDICAL, "規則第7条第4号", "本人の数が1,000人を超える", _ACT_FROM, more_than=1000,
        counterpart="rule43-4",
    ),
    ReportCriterion(
        "mynumber-1", Law.MY_NUMBER, "特定個人情報の規則第2条第1号",
        "情報提供ネットワークシステム、個人番号利用事務・関係事務の情報システムの特定個人情報", _MY_NUMBER_FROM,
    ),
    ReportCriterion(
        "mynumber-2", Law.MY_NUMBER, "特定個人情報の規則第2条第2号",
        "特定個人情報の、不正の目的による漏えい、利用、提供のおそれがある", _MY_NUMBER_FROM, is_long=True,
    ),
    ReportCriterion(
        "mynumber-3", Law.MY_NUMBER, "特定個人情報の規則第2条第3号",
        "特定個人情報が、電磁的方法により不特定多数の者に閲覧され、またはそのおそれがある", _MY_NUMBER_FROM,
    ),
    ReportCriterion(
        "mynumber-4", Law.MY_NUMBER, "特定個人情報の規則第2条第4号",
        "漏えい等または違法な利用・提供（おそれを含む。）に係る特定個人情報の本人の数が100人を超える",
        _MY_NUMBER_FROM, more_than=100,
    ),
)  # fmt: skip
BY_CODE = {head.code: head for head in REPORT_CRITERIA}
# Strongly encrypted data meets no criterion: the exemption in the first criterion's brackets applies to all of them
# (「以下この条…において同じ」).
ENCRYPTED_ARTICLES = {
    Law.ACT: "規則第43条第1号かっこ書",
    Law.MEDICAL: "規則第7条第1号かっこ書",
    Law.MY_NUMBER: "特定個人情報の規則第2条第1号かっこ書",
}

# 規則第44条第1項 says "promptly" (速やかに). The Commission's guidance is three to five days, counting the day of
# discovery as day 1.
PROMPT_DAYS = (3, 5)
# 同条第2項: 30 days, or 60 for a breach committed with a wrongful purpose.
# These numbers are not dated. If they change, make them depend on the day of discovery, so that old incidents keep
# their deadlines.
FINAL_DAYS, LONG_FINAL_DAYS = 30, 60


class NotYetLaw(ValueError):
    """A reporting criterion was not yet in force on the day that the incident became known."""

    def __init__(self, head: ReportCriterion, day: date) -> None:
        super().__init__(f"{head.article}は、{format_date(day)}にはまだ適用されていません。")


class Clock(NamedTuple):
    """The deadlines for reporting a breach under one law (報告の期限), with the criteria (`heads`) that require it.

    `days` is the period for the final report: 30 or 60. `last_day` is the last day of that period, and `final_by` is
    that day moved to the next working day if necessary.
    """

    law: Law
    heads: Sequence[ReportCriterion]
    prompt_by: tuple[date, date]
    final_by: date
    days: int
    last_day: date

    @property
    def final_reason(self) -> str:
        """The Japanese explanation of the final deadline: 「30日以内」, or why it moved to the next working day.

        Example: 「30日目の12月29日（水）は閉庁日のため翌開庁日」.
        """
        if self.last_day == self.final_by:
            return f"{self.days}日以内"
        return f"{self.days}日目の{month_day(self.last_day)}は閉庁日のため翌開庁日"


def first_day(law: Law) -> date:
    """Return the earliest date of discovery for which `law` requires a breach report."""
    return min(head.first for head in REPORT_CRITERIA if head.law == law)


def clocks(known_on: date, heads: Collection[ReportCriterion]) -> list[Clock]:
    """Return the reporting deadlines (報告の期限), one Clock per law, for an incident that meets the criteria `heads`.

    `known_on` counts as day 1. The prompt report's deadline ignores closed days, while the final report's moves to the
    next working day. One 60-day criterion extends the whole report under its law. Raises NotYetLaw.
    """
    for head in heads:
        if known_on < head.first:
            raise NotYetLaw(head, known_on)
    found = []
    for law in Law:
        of_law = [head for head in REPORT_CRITERIA if head in heads and head.law == law]
        if of_law:
            found.append(deadlines_under(known_on, law, of_law))
    return found


def deadlines_under(known_on: date, law: Law, heads: Sequence[ReportCriterion]) -> Clock:
    """Return the reporting deadlines under `law`, without checking that the law was in force on `known_on`."""
    first, last = (known_on + timedelta(days=days - 1) for days in PROMPT_DAYS)
    days = LONG_FINAL_DAYS if any(head.is_long for head in heads) else FINAL_DAYS
    last_day = known_on + timedelta(days=days - 1)
    return Clock(law, heads, (first, last), working_day_on_or_after(last_day), days, last_day)
