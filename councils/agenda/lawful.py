"""諮問できること: what the law lets the council be asked on a day (法129条, domain §3.8).

Until 2023-03-31 the ordinance had the council asked about each linkage, outsourcing and use. Since then 諮問 by kind is
not allowed: the council is asked about systems, ordinances, the thinking behind safety measures and assessments, and
is told of the rest. An internal meeting (管理運営会議) is no 合議制の機関 of 法129条 and goes on as its ward has it.
"""

from datetime import date

from councils.models import AgendaItem, Body, BodyKind, BodyRule, Meeting, Subject
from nerima_core.common import regime
from nerima_core.history.errors import DomainError

CITATION = "個人情報の保護に関する法律第129条"
WORDS = (
    "令和5年4月1日からの会議では、電算結合・外部委託・目的外利用・外部提供を、種類によって諮問することはできません。"
    f"報告として次第に追加してください。意見を聴く論点があるときは、その議題の「論点を諮問する」を押します（{CITATION}）。"
)


# What may still be asked, with the article (domain §3.8, §4).
GROUNDS = {
    Subject.FREE: f"個人情報保護の制度の在り方（{CITATION}）",
    Subject.AMENDMENT: f"条例の改正（{CITATION}）",
    Subject.AUDIT: f"安全管理の考え方（{CITATION}）",
    Subject.ASSESSMENT: "特定個人情報保護評価の第三者点検（特定個人情報保護評価に関する規則第7条第4項）",
}
POINT_GROUND = f"個人情報の適正な取扱いの確保（{CITATION}）"
POINT_GROUNDS = [POINT_GROUND, GROUNDS[Subject.AUDIT], GROUNDS[Subject.FREE]]
APPEAL_GROUND = "審査請求（個人情報の保護に関する法律第105条第3項において準用する同条第1項）"


class OnlyReported(DomainError):
    """諮問できない案件: a file that the law lets the council only be told of."""

    def __init__(self, title: str) -> None:
        super().__init__(f"「{title}」は諮問できません。{WORDS}")


def consults_on_files(body: Body, day: date) -> bool:
    """Whether files (案件) may be put to `body` as 諮問 on `day`."""
    return body.kind == BodyKind.MANAGEMENT or regime.on(day).consults_by_kind


def is_asked_under_the_act(day: date) -> bool:
    """Whether the ward has a meeting on `day` that goes on being asked about files."""
    return BodyRule.objects.as_of(day).filter(body__kind=BodyKind.MANAGEMENT).exists()


def require_lawful(meeting: Meeting, title: str, subject: str, point: str = "") -> None:
    """Raise OnlyReported for a file as 諮問, without a point, at a meeting that may only be told of it."""
    if subject == Subject.PROPOSAL and not point and not consults_on_files(meeting.body, meeting.held_on):
        raise OnlyReported(title)


def ground_of(meeting: Meeting, subject: str) -> str:
    """Return the ground that the law fixes for a third-party review or an appeal. Any other is a person's choice."""
    if consults_on_files(meeting.body, meeting.held_on):
        return ""
    if meeting.body.kind == BodyKind.APPEALS and subject == Subject.FREE:
        return APPEAL_GROUND
    return GROUNDS[Subject.ASSESSMENT] if subject == Subject.ASSESSMENT else ""


def lacks_ground(item: AgendaItem) -> bool:
    """Say whether it is a 諮問 under the Act whose ground nobody has chosen."""
    if item.consultation is None or item.consultation.ground:
        return False
    return not consults_on_files(item.meeting.body, item.meeting.held_on)


def grounds_for(item: AgendaItem) -> list[str]:
    """A point is neither an appeal nor a third-party review. A 審査会 may be the body of 法129条 too."""
    if item.point:
        return POINT_GROUNDS
    return [*([APPEAL_GROUND] if item.meeting.body.kind == BodyKind.APPEALS else []), *GROUNDS.values(), POINT_GROUND]


def unlawful_items(meeting: Meeting) -> list[AgendaItem]:
    """諮問 of files on the agenda of `meeting` that stands after the change of the law; none where all is well."""
    if consults_on_files(meeting.body, meeting.held_on):
        return []
    items = meeting.items.filter(is_removed=False, subject=Subject.PROPOSAL, block__kind="consultation", point="")
    return list(items)
