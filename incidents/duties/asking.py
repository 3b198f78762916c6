"""問う号: which heads of the law are asked about a case, as of the day on which the ward knew of it."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import NamedTuple

from incidents.duties.applicable_laws import Scope, read_scope
from incidents.duties.facts import Suggestion, suggest
from incidents.models import ActorKind, DutyReply, Incident, IncidentStatus, LeakPolicy, Quantity
from nerima_core.common import fiscal_year
from nerima_core.common.breach_rules import BY_CODE, REPORT_CRITERIA, Law, ReportCriterion, first_day
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.wareki import BLANK, PartialDate, Precision, format_date
from nerima_core.history.periods import in_force

# In plain words, as the page asks.
QUESTIONS = {
    "rule43-1": "要配慮個人情報（人種、信条、病歴、障害、犯罪の経歴など）が含まれますか。",
    "rule43-2": "不正に利用されて、財産的被害が生じるおそれがありますか。",
    "rule43-3": "不正の目的をもって行われたおそれがありますか。取得しようとしていた情報も含みます。",
    "rule43-4": "本人の数は、100人を超えますか。",
    "rule43-5": "条例で定める条例要配慮個人情報が含まれますか。",
    "rule7-1": "要配慮個人情報（病歴、診療の記録、健康診断の結果、障害など）が含まれますか。",
    "rule7-2": "不正に利用されて、財産的被害が生じるおそれがありますか。",
    "rule7-3": "不正の目的をもって行われたおそれがありますか。",
    "rule7-4": "本人の数は、1,000人を超えますか。",
    "mynumber-1": "情報提供ネットワークシステム、または個人番号の利用事務・関係事務のシステムの特定個人情報ですか。",
    "mynumber-2": "不正の目的による漏えい、利用または提供のおそれがありますか。",
    "mynumber-3": "電磁的方法により、不特定多数の者に閲覧され、またはそのおそれがありますか。",
    "mynumber-4": "特定個人情報の本人の数は、100人を超えますか。"
    "漏えい等がなくても、番号法第9条に反する利用と第19条に反する提供（おそれを含む。）は数えます。",
}

_BY_ITEMS = ("rule43-1", "rule43-2", "rule43-5")
_OFFICE_KNEW = localize_lazy("情報公開課が知った日")
_WHY = localize_lazy("区が最初に事態を知った日から起算します。")


class Knowing(NamedTuple):
    """知った日: the first day of every count (None: nothing to count from), in words, and how far it is known.

    `is_exact`: known to the day. `latest`: the last day that it can have been; None where nothing tells.
    `advice`: of a contractor's case, about the day on which the contractor knew.
    """

    day: date | None
    words: str
    is_exact: bool
    latest: date | None
    advice: str = ""
    reportable_on: date | None = None  # a later day, from which the deadlines count


def knowing(incident: Incident) -> Knowing:
    """知った日, which selects the law; and the day on which the case proved reportable, if that was later."""
    known, later = _ward_knowing(incident), incident.reportable_on
    if not (known.day and later and known.day < later):
        return known
    words = f"報告の対象と知った日（1日目）は{format_date(later, 'weekday')}です。理由：{incident.reportable_reason}"
    return known._replace(reportable_on=later, words=f"{words.removesuffix('。')}。", advice="")


def _ward_knowing(incident: Incident) -> Knowing:
    """知った日 of a case. A contractor's counts from the day on which the ward was told (番号法ガイドライン 別添2 3F).

    While that day is not recorded, it counts from the contractor's own, which is early but never late.
    """
    first = _first_knowing(incident)
    if incident.actor == ActorKind.WARD or not incident.noticed_on:
        return first
    who, noticed = ActorKind(incident.actor).label, incident.noticed_on
    label, told = next(((label, day) for label, day in _recorded(incident)[1:] if day), ("", BLANK))
    if told.start is None or told.precision != Precision.DAY or _is_overtaken(label, told.start, incident.filed_on):
        advice = f"{who}から連絡を受けた日を「所管課が知った日」に入力すると、報告期限はその日から起算します。"
        return first._replace(advice=advice)
    day = format_date(told.start, "weekday")
    advice = f"発覚日は{noticed.told()}ですが、報告期限は{who}から連絡を受けた{day}から起算します。"
    words = f"{label}（1日目）は{day}です。{_WHY}"
    return Knowing(told.start, words, True, told.start, "" if noticed.start == told.start else advice)


def _first_knowing(incident: Incident) -> Knowing:
    """The earliest recorded day on which anybody noticed or knew.

    Of a month the earliest day that it can have been; where nobody wrote one down, the day by which the report proves
    it. A count that starts too early warns too early; one that starts too late lets a day pass.
    """
    recorded = _recorded(incident)
    label, day = next(((label, day) for label, day in recorded if day), ("", BLANK))
    if day.start is None or day.end is None or _is_overtaken(label, day.start, incident.filed_on):
        return _by_proof(incident)
    if day.precision == Precision.DAY:
        words = f"{label}（1日目）は{format_date(day.start, 'weekday')}です。"
        return Knowing(day.start, f"{words}{_WHY}", True, day.start)
    earliest = _earliest(incident, day)
    counted = f"最も早い{format_date(earliest, 'weekday')}を1日目として数えています。"
    if any(other.precision == Precision.DAY and other.start == earliest for _, other in recorded):
        return Knowing(earliest, counted, True, earliest)
    words = f"{label}が「{day.text}」までしか分かりません。{counted}年月日を入力してください。"
    return Knowing(earliest, words, False, day.end)


def _is_overtaken(label: str, day: date, filed_on: date | None) -> bool:
    """Whether the department's report proves that somebody knew before `day`.

    The office knows from the department: when both were on one day, the department knew before.
    """
    return filed_on is not None and (filed_on < day or (filed_on == day and label == _OFFICE_KNEW))


def _by_proof(incident: Incident) -> Knowing:
    """知った日 of a case where none is written down: at the latest the day by which its report proves it."""
    by = _known_by(incident)
    if incident.filed_on is None or by is None:
        return Knowing(None, "発覚日が未入力のため、期限を計算できません。", False, by)
    words = f"報告や公表から、遅くとも{format_date(by, 'weekday')}には知っていたため、この日を1日目として数えています。"
    return Knowing(by, f"{words}発覚日を入力してください。", False, by)


def _recorded(incident: Incident) -> list[tuple[str, PartialDate]]:
    """The days of knowing in the order in which they follow each other (`Incident.clean`)."""
    days = [("所管課が知った日", incident.department_knew_on), (str(_OFFICE_KNEW), incident.office_knew_on)]
    if incident.knew_first_on != incident.department_knew_on:
        days.reverse()
    return [("発覚日", incident.noticed_on), *days]


def _earliest(incident: Incident, day: PartialDate) -> date:
    """The first day of `day` on which the case had happened and been noticed."""
    before = (incident.occurred_on.start, incident.noticed_on.start)
    starts = [one for one in (day.start, *before) if one is not None and day.end is not None and one <= day.end]
    return max(starts)


def _known_by(incident: Incident) -> date | None:
    """The day by which a case was known for certain: its department had reported it, or it was made public or reported

    outside, or stands in the printed table of its 年度 (a case of no department of the register).
    """
    told = [day.end for day in (incident.reported_on, incident.published_on) if day.end is not None]
    if incident.filed_on is not None:
        told.append(incident.filed_on)
    if incident.department is None and incident.occurred_on.end is not None:
        told.append(fiscal_year.last_day(fiscal_year.of(incident.occurred_on.end)))
    return min(told, default=None)


def is_my_number_leak(incident: Incident) -> bool:
    """Whether it is reported whatever heads apply (`common.breach_rules.GUIDELINE`); encryption must be
    known to excuse it.
    """
    known_on = knowing(incident).day
    is_in_force = known_on is not None and known_on >= first_day(Law.MY_NUMBER)
    return is_in_force and bool(incident.has_my_number) and not incident.is_encrypted


class Answer(NamedTuple):
    """号の判断, as it stood on a day; `suggested`: what the facts said when it was given."""

    reply: DutyReply
    reason: str
    answered_on: date
    suggested: str = ""
    items: str = ""
    item_additions: int = 0


@dataclass(frozen=True)
class Question:
    """問い: one head, what the facts suggest, and what was answered."""

    head: ReportCriterion
    suggestion: Suggestion
    answer: Answer | None
    new_items: bool = False  # one was added after a head that depends on the items was denied

    @property
    def words(self) -> str:
        """The question in plain words."""
        return QUESTIONS[self.head.code]

    @property
    def reply(self) -> DutyReply:
        """What was answered; 確認中 where nothing was."""
        return self.answer.reply if self.answer else DutyReply.UNKNOWN

    @property
    def is_settled(self) -> bool:
        """Whether the head is known to apply, or not to."""
        return self.reply != DutyReply.UNKNOWN

    @property
    def may_apply(self) -> bool:
        """Whether it is still open, and the facts do not speak against it."""
        asked_again = self.answer is not None and self.answer.reply == DutyReply.UNKNOWN
        return not self.is_settled and (asked_again or self.suggestion.reply != DutyReply.NO)

    @property
    def is_overtaken(self) -> bool:
        """Whether the facts have left the answer since it was given: they say neither what it says nor what they said.

        An answer that was given against the facts has its reason, and stands while they say the same.
        """
        if self.new_items:
            return True
        if self.answer is None or not self.is_settled or self.suggestion.reply in (self.reply, self.answer.suggested):
            return False
        return self.suggestion.reply != DutyReply.UNKNOWN or self.answer.suggested == self.reply

    @property
    def is_likely(self) -> bool:
        """Whether it applies by the facts, and nobody has judged it, or not since they changed."""
        return (not self.is_settled or self.is_overtaken) and self.suggestion.reply == DutyReply.YES

    @property
    def contradiction(self) -> str:
        """What the facts say now against what was answered, in words; "" where nothing does."""
        is_against = self.is_settled and self.suggestion.reply not in (self.reply, DutyReply.UNKNOWN)
        if self.new_items and not is_against:
            head = f"{self.head.article}（{self.head.words}）"
            return f"判定の後に、項目が増えました。{head}を、改めて判定してください。"
        if not is_against and not self.is_overtaken:
            return ""
        words = f"{self.head.article}は「{self.reply.label}」と判定されていますが、{self.suggestion.why}"
        return f"{words}判定を変更するか、理由を修正してください。" if self.is_overtaken else words


@dataclass(frozen=True)
class LawPart:
    """ひとつの法律の問い; `not_asked`: in words, why none of its heads is, or one of them is not."""

    law: Law
    questions: Sequence[Question]
    not_asked: str = ""
    is_binding: bool = True
    lacks_its_data: bool = False  # 番号法, after 特定個人情報「含まない」

    @property
    def heading(self) -> str:
        """A law that does not bind who holds the data is no heading for the case."""
        return str(self.law.label) if self.is_binding else "法の適用範囲"

    @property
    def is_ruled_out(self) -> bool:
        """Whether its heads are neither asked nor listed. One that was found to apply keeps them all in view."""
        return self.lacks_its_data and not self.found

    @property
    def found(self) -> list[ReportCriterion]:
        """The heads that were found to apply."""
        return [question.head for question in self.questions if question.reply == DutyReply.YES]


@dataclass(frozen=True)
class Asked:
    """What is read of a case before it is asked: its figures, answers by code of head, and the ward's policies."""

    quantities: Sequence[Quantity]
    answers: Mapping[str, Answer]
    policies: Iterable[LeakPolicy]
    scope: Scope


def overtaken(incident: Incident, quantities: Sequence[Quantity]) -> list[Question]:
    """事実の変わった判断: the answers of a case that its facts would leave, were its figures `quantities`."""
    found = []
    for row in incident.duty_answers.all():
        head = BY_CODE[row.head]
        answer = Answer(DutyReply(row.reply), row.reason, row.answered_on, row.suggested)
        found.append(Question(head, suggest(head, incident, quantities), answer))
    return [question for question in found if question.is_overtaken]


def likely(incident: Incident) -> list[ReportCriterion]:
    """あたる見込みの号: the heads that apply by the facts, and that nobody has judged, or not since the facts changed.

    None of a law that did not hold yet when the case was known, or that does not bind who holds its data.
    """
    known = knowing(incident)
    since = known.day or known.latest
    quantities = [row for row in incident.quantities.all() if not row.is_removed]
    answers = {row.head: row for row in incident.duty_answers.all()}
    found = []
    for head in REPORT_CRITERIA:
        row = answers.get(head.code)
        answer = Answer(DutyReply(row.reply), row.reason, row.answered_on, row.suggested) if row else None
        question = Question(head, suggest(head, incident, quantities), answer)
        if question.is_likely and (since is None or head.first <= since):
            found.append(head)
    laws = read_scope(incident, is_answered=bool(answers)).laws if found else ()
    return [head for head in found if head.law in laws]


def part_of(law: Law, incident: Incident, known_on: date, read: Asked) -> LawPart:
    """The questions of `law` that are asked of a case known on `known_on`."""
    of_law = [head for head in REPORT_CRITERIA if head.law == law]
    enacted = [head for head in of_law if head.first <= known_on]
    if not enacted:
        return LawPart(law, [], f"施行前：{format_date(first_day(law))}から適用されます。")
    if law not in read.scope.laws:
        return LawPart(law, [], read.scope.outside_68, is_binding=False)
    names_care = any(policy.names_ordinance_care for policy in read.policies if in_force(policy, known_on))
    asked = [head for head in enacted if names_care or not head.by_ordinance]
    left_out = "、".join(head.article for head in enacted if head not in asked)
    words = f"{left_out}は、条例要配慮個人情報を定める条例がないため対象外です。" if left_out else ""
    lacks_its_data = law == Law.MY_NUMBER and incident.has_my_number is False
    return LawPart(law, [_question(head, incident, read) for head in asked], words, lacks_its_data=lacks_its_data)


def _question(head: ReportCriterion, incident: Incident, read: Asked) -> Question:
    answer = read.answers.get(head.code)
    is_open_to_items = (head.counterpart or head.code) in _BY_ITEMS and incident.status != IncidentStatus.CLOSED
    new_items = False
    if is_open_to_items and answer and answer.reply == DutyReply.NO:
        new_items = incident.item_additions > answer.item_additions and incident.data_items != answer.items
    return Question(head, suggest(head, incident, read.quantities), answer, new_items)
