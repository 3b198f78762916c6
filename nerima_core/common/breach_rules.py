"""漏えい等報告の決まり: which cases are reported to the Commission, and by when; national law by date (domain §3.5).

個人情報の保護に関する法律第68条, 同法施行規則第43条・第44条; for 特定個人情報 番号法第29条の4 and 第2条 of its rule
(平成27年個人情報保護委員会規則第5号). Where both apply, both reports are owed. Hospitals and clinics report under
第26条 and 規則第7条・第8条 instead of 第68条; the assembly under 番号法 alone.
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
    """どの法律の報告か."""

    ACT = "act", "個人情報の保護に関する法律第68条第1項"
    MEDICAL = "medical", "個人情報の保護に関する法律第26条第1項"
    MY_NUMBER = "mynumber", "番号法第29条の4第1項"


# 番号法第29条の4 binds every 個人番号利用事務等実施者, whatever the Act takes it for.
LAWS_OF = {
    Body.ORDINARY: (Law.ACT, Law.MY_NUMBER),
    Body.MEDICAL: (Law.MEDICAL, Law.MY_NUMBER),
    Body.ASSEMBLY: (Law.MY_NUMBER,),
}
OUTSIDE_68 = {
    Body.MEDICAL: "病院・診療所の運営には、法第68条ではなく法第26条が適用されます"
    "（法第58条第2項第1号、第125条第1項）。",
    Body.ASSEMBLY: "議会には法第68条が適用されません（法第2条第11項第2号）。議会の条例などの定めを確認してください。",
}
DATA_NAMES = {Law.ACT: "保有個人情報", Law.MEDICAL: "個人データ", Law.MY_NUMBER: "特定個人情報"}
# 本人への通知 under each law (規則第45条, 第10条; 番号法: 第5条 of its rule).
NOTICE_ARTICLES = {
    Law.ACT: "個人情報の保護に関する法律第68条第2項",
    Law.MEDICAL: "個人情報の保護に関する法律第26条第2項",
    Law.MY_NUMBER: "番号法第29条の4第2項",
}
# A leak of 特定個人情報 that falls under no head is reported all the same, unless it was encrypted. No days are set.
GUIDELINE = "特定個人情報の適正な取扱いに関するガイドライン（行政機関等編）別添2 3B"


@dataclass(frozen=True)
class ReportCriterion:
    """報告の対象となる事態: one head of a list; in force from `first`.

    `more_than`: persons; a case with more of them falls under the head (None: one person is enough). `is_long`: the
    final report has 60 days. `by_ordinance`: it needs an ordinance that names 条例要配慮個人情報. `counterpart`: of
    a clinic's head, the code of the same head in 規則第43条.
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


# Since then the Act applies to local public bodies themselves (令和3年法律第37号第51条).
_ACT_FROM = date(2023, 4, 1)
# 令和2年法律第44号: since then the heads of the rule are these.
_MY_NUMBER_FROM = date(2022, 4, 1)

HEADS = (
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
BY_CODE = {head.code: head for head in HEADS}
# What is encrypted well falls under no head: the brackets of the first one hold for all (「以下この条…において同じ」).
ENCRYPTED_ARTICLES = {
    Law.ACT: "規則第43条第1号かっこ書",
    Law.MEDICAL: "規則第7条第1号かっこ書",
    Law.MY_NUMBER: "特定個人情報の規則第2条第1号かっこ書",
}

# 規則第44条第1項 「速やかに」: the Commission's yardstick is three to five days, the day of knowing being the first.
PROMPT_DAYS = (3, 5)
# 同条第2項: thirty days, sixty for a case done with a wrongful purpose.
# These have no date. To spare old incidents, make new numbers depend on the day of knowing.
FINAL_DAYS, LONG_FINAL_DAYS = 30, 60


class NotYetLaw(ValueError):
    """施行前: the head was no law on the day of knowing."""

    def __init__(self, head: ReportCriterion, day: date) -> None:
        super().__init__(f"{head.article}は、{format_date(day)}にはまだ適用されていません。")


class Clock(NamedTuple):
    """報告の期限: of the report under one law, with the heads that it is owed for.

    `days`: 30 or 60 of them for the final report; `last_day`: the last of these, before it moves to a working day.
    """

    law: Law
    heads: Sequence[ReportCriterion]
    prompt_by: tuple[date, date]
    final_by: date
    days: int
    last_day: date

    @property
    def final_reason(self) -> str:
        """Why `final_by` is that day: 「30日目の12月29日（水）は閉庁日のため翌開庁日」, or 「30日以内」."""
        if self.last_day == self.final_by:
            return f"{self.days}日以内"
        return f"{self.days}日目の{month_day(self.last_day)}は閉庁日のため翌開庁日"


def first_day(law: Law) -> date:
    """The first day of knowing for which `law` asks for a report."""
    return min(head.first for head in HEADS if head.law == law)


def clocks(known_on: date, heads: Collection[ReportCriterion]) -> list[Clock]:
    """報告の期限 of a case known on `known_on` (the first day) that falls under `heads`: one for each law.

    The prompt report has no day off. The last day of the final one moves to the next working day; one head with sixty
    days gives them to the whole report of its law. Raises NotYetLaw.
    """
    for head in heads:
        if known_on < head.first:
            raise NotYetLaw(head, known_on)
    found = []
    for law in Law:
        of_law = [head for head in HEADS if head in heads and head.law == law]
        if of_law:
            found.append(counted(known_on, law, of_law))
    return found


def counted(known_on: date, law: Law, heads: Sequence[ReportCriterion]) -> Clock:
    """The days of `clocks`, whether or not the law held on `known_on`: what would be owed, were it owed."""
    first, last = (known_on + timedelta(days=days - 1) for days in PROMPT_DAYS)
    days = LONG_FINAL_DAYS if any(head.is_long for head in heads) else FINAL_DAYS
    last_day = known_on + timedelta(days=days - 1)
    return Clock(law, heads, (first, last), working_day_on_or_after(last_day), days, last_day)
