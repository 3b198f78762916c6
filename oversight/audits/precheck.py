"""監査の事前点検: what the ward's own registers say about a department on a day, for each 監査項目.

The rules of `registry.consistency` say what no longer fits; what only an audit asks is here. The queries do not grow
with the rows.

What happened in the year before the day is asked where a fault leaves no row in force: a period that ran out, a
survey, the trainings.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import cast

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse
from django.utils.functional import SimpleLazyObject

from incidents.duties.standing import duties_of_all, may_owe
from incidents.models import ActorKind, Incident
from nerima_core.common import regime
from nerima_core.common.wareki import FIRST_DAY, format_date
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.models import Department
from oversight.audits.independence import same_work
from oversight.audits.models import AuditItem, Register, Training
from registry.activities.consistency import queries
from registry.activities.consistency.rules import Inconsistency
from registry.file_register import duties
from registry.file_register.models import PersonalFileVersion
from registry.file_register.publication import Outcome
from registry.filing.states import FilingStatus
from registry.records.contracts.inspections import overdue_inspections
from registry.records.models import (
    LinkageVersion,
    OutsourcingVersion,
    ProvisionVersion,
    SheetStatus,
    SurveyRow,
    SurveySheet,
)
from registry.records.register.services.endings import run_out
from registry.records.sheets.kinds import OUT_OF_PURPOSE, OUTSOURCING
from registry.records.sheets.regimes import is_under_act
from registry.records.states import WAITING, Status

YEAR = timedelta(days=365)


@dataclass(frozen=True)
class About:
    """点検の対象: a department with those whose work it does, on a day, for a reader."""

    department: Department
    departments: frozenset[int]
    day: date
    reader: Actor

    @property
    def since(self) -> date:
        """The first day of the year that ends on the day."""
        return max(self.day - YEAR, FIRST_DAY)

    def urls(self, rows: QuerySet, action: str) -> dict[int, str]:
        """The pages of those `rows` that the reader may open; read only if a fault asks for one."""
        seen = rules.permitted(rows, self.reader, action)
        return cast(dict[int, str], SimpleLazyObject(lambda: {row.pk: row.get_absolute_url() for row in seen}))


@dataclass(frozen=True)
class Fault:
    """点検で分かったこと: what it concerns, what is wrong with it, and its page (none for who may not open it)."""

    title: str
    words: str
    url: str
    outside_title: str = ""  # for a 指摘事項, which the council reads, where the title may tell of a person

    @property
    def finding(self) -> str:
        """As the text of a 指摘事項."""
        return f"{self.outside_title or self.title}：{self.words}"


@dataclass(frozen=True)
class Checked:
    """監査項目の事前点検."""

    item: AuditItem
    faults: Sequence[Fault]
    dismissed: Sequence[Fault] = ()  # 対応不要, each with its reason
    notes: Sequence[str] = ()  # how much there was to read, where that may be nothing


def precheck(department: Department, day: date, reader: Actor, items: Iterable[AuditItem] = ()) -> list[Checked]:
    """`items`, or those of the day, each with what its register says; an item without a register has nothing said."""
    about = About(department, frozenset(same_work(department, day)), day, reader)
    items = items or AuditItem.objects.as_of(day)
    misfits = [one for one in queries.of_departments(about.departments, day, reader) if one.since and one.since <= day]
    return [_checked(item, about, misfits) for item in items]


def _checked(item: AuditItem, about: About, misfits: Sequence[Inconsistency]) -> Checked:
    # An item worded under the ordinance asks about the procedure alone, not about supervision.
    supervises = bool(item.valid_from and is_under_act(item.valid_from))
    asked = [one for one in misfits if supervises or not one.rule.is_supervision]
    its = [one for one in asked if item.register in one.rule.audit_registers(one.row)]
    faults = [_fault(one) for one in its if one.dismissal is None]
    answers = list(QUESTIONS[item.register](about)) if item.register in QUESTIONS else []
    faults += [one for one in answers if isinstance(one, Fault)]
    if item.register == Register.OUTSOURCINGS and supervises:
        faults += _inspections(about)
    notes = [one for one in answers if isinstance(one, str)]
    return Checked(item, faults, [_fault(one) for one in its if one.dismissal], notes)


def _fault(misfit: Inconsistency) -> Fault:
    if not misfit.is_visible:
        return Fault(misfit.rule.noun, misfit.words, "")
    reason = f"対応不要とした理由：{misfit.dismissal.reason}" if misfit.dismissal else ""
    return Fault(misfit.title, misfit.words + reason, misfit.url)


# Each gives the rows, with a `department`, that prove a training between two days. A higher app adds its own.
TRAINING_RECORDS: list[Callable[[date, date], QuerySet]] = [Training.objects.held_between]


def without_training(department: Department, departments: Iterable[int], since: date, day: date) -> QuerySet:
    """ク: the department itself, where it held no 研修 in the year and none of its staff attended one."""
    found = Department.objects.filter(pk=department.pk)
    for read in TRAINING_RECORDS:
        found = found.exclude(Exists(read(since, day).filter(department__in=departments)))
    return found


def _owned(rows: QuerySet, departments: Iterable[int]) -> QuerySet:
    return rows.filter(rows.model.owned_by(departments)).order_by("valid_from", "pk")


def _files(about: About) -> Iterator[Fault]:
    law, held = regime.files_on(about.day), PersonalFileVersion.objects.as_of(about.day)
    held = held.filter(department__in=about.departments, status=FilingStatus.REGISTERED).select_related("department")
    unlisted = duties.with_facts(held, about.day).filter(duties.open_duty(about.day), entry_register__isnull=True)
    for row in unlisted if law else ():
        if duties.judged(row, day=about.day)[0].outcome is Outcome.REQUIRED:
            words = f"本人の数が{law.minimum_persons:,}人以上ですが、個人情報ファイル簿にありません。"
            yield Fault(str(row), words, reverse("view_personalfile", args=[row.file_id]))


def _outsourcings(about: About) -> Iterator[Fault]:
    for row in _owned(run_out(OUTSOURCING, about.since, about.day), about.departments):
        words = f"委託の期間が{format_date(row.last_day)}に終了しましたが、継続も終了も記録されていません。"
        yield Fault(row.subject or str(row), words, row.get_absolute_url())
    known = OutsourcingVersion.objects.filter(partner=OuterRef("partner"), valid_from__isnull=False)
    recorded = Exists(known.filter(OutsourcingVersion.owned_by(about.departments)))
    cases = Incident.objects.as_of(about.day).filter(~recorded, actor=ActorKind.CONTRACTOR, partner__isnull=False)
    cases = cases.filter(department__in=about.departments, occurred_on__end__gte=about.since.isoformat())
    cases = cases.select_related("partner").only("partner").order_by("occurred_on", "pk")
    urls = about.urls(cases, "view_incident")
    for case in cases:
        words = "事故の記録に委託事業者として記載されていますが、外部委託記録票がありません。"
        yield Fault(str(case.partner), words, urls.get(case.pk, ""))


def _inspections(about: About) -> Iterator[Fault]:
    for one in overdue_inspections(_owned(OutsourcingVersion.objects.all(), about.departments), about.day):
        yield Fault(
            one.title,
            f"年1回の実地検査の期限（{format_date(one.due_on)}）を過ぎていますが、記録がありません。",
            one.url,
        )


def _uses(about: About) -> Iterator[Fault]:
    for row in _owned(run_out(OUT_OF_PURPOSE, about.since, about.day), about.departments):
        words = f"利用の期間が{format_date(row.last_day)}に終了しましたが、継続も終了も記録されていません。"
        yield Fault(str(row), words, row.get_absolute_url())


def _provisions(about: About) -> Iterator[Fault]:
    bare = Q(ground_documents=[], consultation_number="", criterion=None)
    for row in _owned(ProvisionVersion.objects.as_of(about.day), about.departments).filter(bare):
        yield Fault(str(row), "提供の根拠を示す文書が、記録票にありません。", row.get_absolute_url())


def _surveys(about: About) -> Iterator[Fault]:
    """Only the sheets that ask about a use or provision without consent."""
    asked = SurveyRow.objects.filter(sheet=OuterRef("pk"), in_scope=True, by_consent=False)
    rows = SurveySheet.objects.filter(Exists(asked), department__in=about.departments)
    rows = rows.filter(survey__due_on__gte=about.since, survey__due_on__lt=about.day).select_related("survey")
    rows = rows.exclude(status=SheetStatus.SUBMITTED, submitted_on__lte=about.day).order_by("survey__due_on", "pk")
    urls = about.urls(rows, "view_surveysheet")
    for row in rows:
        words = f"回答期限（{format_date(row.survey.due_on)}）を過ぎていますが、提出されていません。"
        yield Fault(f"{row.survey.year_label}の状況調査票", words, urls.get(row.pk, ""))


def _linkages(about: About) -> Iterator[Fault]:
    untold = Q(status__in=WAITING) | Q(status=Status.REPORTED, reported_on__gt=about.day)
    for row in _owned(LinkageVersion.objects.as_of(about.day), about.departments).filter(untold):
        yield Fault(str(row), "結合していますが、審議会の決定も報告もありません。", row.get_absolute_url())


def _trainings(about: About) -> Iterator[Fault]:
    for department in without_training(about.department, about.departments, about.since, about.day):
        words = f"{format_date(about.since)}から{format_date(about.day)}までに行った研修の記録がありません。"
        yield Fault(department.full_name, words, f"{reverse('training_list')}?department={department.pk}")


def _leak_reports(about: About) -> Iterator[Fault | str]:
    own = Incident.objects.as_of(about.day).filter(Incident.owned_by(about.departments))
    first = about.since.isoformat()
    is_recent = Q(occurred_on__end__gte=first) | Q(noticed_on__end__gte=first) | Q(pk__in=own.unfinished())
    cases = own.filter(is_recent).order_by("pk")
    urls, owing = about.urls(cases, "view_incident"), set(may_owe(cases))
    yield f"報告と本人への通知を確認した事故（直近1年のものと未終了のもの）：{len(cases):,}件"
    for case, owed in zip(cases, duties_of_all(list(cases), about.day), strict=True):
        late = [one for one in owed.deadlines if one.is_late]
        words = "".join(f"{one.title}が、{format_date(one.last)}（{one.rule}）を過ぎました。" for one in late)
        if case in owing and owed.open_points:
            words += f"未了：{'、'.join(owed.open_points)}"
        if words:
            title = case.title if case.pk in urls else "事故"
            yield Fault(title, words, urls.get(case.pk, ""), f"事故{case.receipt_number}" * (case.pk in urls))


# A text says what was read. A higher app adds its own.
QUESTIONS: dict[str, Callable[[About], Iterator[Fault | str]]] = {
    Register.LEAK_REPORTS: _leak_reports,
    Register.FILES: _files,
    Register.OUTSOURCINGS: _outsourcings,
    Register.USES: _uses,
    Register.PROVISIONS: _provisions,
    Register.SURVEYS: _surveys,
    Register.LINKAGES: _linkages,
    Register.TRAININGS: _trainings,
}
