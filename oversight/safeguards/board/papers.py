"""Prints each section's designation letter (指定書) and the year's safeguards evidence for an inspector as PDFs.

Both are printed from the current data.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from itertools import batched
from typing import Any

from django.db.models import QuerySet
from django.template.loader import render_to_string

from nerima_core.common import fiscal_year
from nerima_core.common.inclusive_end_dates import last_day
from nerima_core.common.wareki import format_date
from nerima_core.organization.models import Department
from nerima_core.printing import output, pdf
from nerima_core.web.linked_counts import DONE, NOT_APPLICABLE, STATE_LABELS
from oversight.audits.models import Audit, AuditFinding, AuditStatus
from oversight.audits.rotation.schedule import Schedule
from oversight.safeguards.board import evidence
from oversight.safeguards.board.report import draft_answers
from oversight.safeguards.board.rows import Board
from oversight.safeguards.board.scopes import Scope
from oversight.safeguards.board.tables import EXTRA_SOURCES, Table, day_cell
from oversight.safeguards.models import (
    WARD_POSTS,
    CourseAttendance,
    Designation,
    DesignationKind,
    Duty,
    LogReview,
    SelfCheckAnswer,
)
from oversight.safeguards.services.logs import active_incident_of
from registry.records.contracts.inspection_status import departments_of, state_in_year
from registry.records.contracts.inspections import INSPECTION, inspections_of_year
from registry.records.models import OutsourcingVersion, SupervisionEntry
from registry.records.models.supervision import CHECK_RESULTS, REPORT, UNMET
from registry.records.partners.periods import company_periods, period_of_fact

_DESIGNATION = "事務取扱担当者指定書"
_NAMES_A_ROW = 40  # limits the row's height, because a table row cannot break across pages


def _fragment(title: str, facts: Iterable[tuple[str, str]], tables: Iterable[Table], lead: str = "") -> str:
    shown = [
        (one.title, [(text.rstrip("*"), text.endswith("*")) for text in one.headings], list(one.rows)) for one in tables
    ]
    context = {"title": title, "facts": facts, "tables": shown, "lead": lead}
    return render_to_string("audits/_sheet_tables.html", context)


def _holders(rows: Iterable[Designation], kind: str) -> str:
    return "、".join(f"{row.post} {row.name}".strip() for row in rows if row.kind == kind)


def municipality_posts(scope: Scope) -> list[tuple[str, str]]:
    """Return (title, holders' names) for the chief security officer (総括責任者) and the audit officer (監査責任者)."""
    rows = list(Designation.objects.as_of(scope.day).filter(kind__in=WARD_POSTS))
    return [(scope.plan.title_of(kind), _holders(rows, kind) or "（未登録）") for kind in WARD_POSTS]


def manager_names(section: Department, rows: Iterable[Designation]) -> str:
    """Return the names of the protection managers (保護責任者) in `rows`.

    If there is none, return a "not registered" note with the title of the section's head.
    """
    return _holders(rows, DesignationKind.MANAGER) or f"（未登録。課の責任者：{section.head_title or '職名なし'}）"


def _rosters(scope: Scope) -> dict[Department, list[Designation]]:
    return scope.grouped(evidence.roster(scope).exclude(kind=DesignationKind.STAFF).order_by("work_name", "number"))


def designations_pdf(scope: Scope, allow_missing: bool) -> bytes:
    """Return a PDF of the handler designation letters (指定書) of the scope's sections."""
    return pdf.render(output.checked(designation_fragments(scope), allow_missing=allow_missing), title=_DESIGNATION)


def designation_fragments(scope: Scope) -> list[str]:
    """Return the HTML of a designation letter (指定書) for each section with handlers, or one empty letter if none has
    any.
    """
    fragments = []
    rosters = _rosters(scope)
    staffed = [one for one, rows in rosters.items() if any(row.kind == DesignationKind.HANDLER for row in rows)]
    for section in staffed or list(rosters)[:1]:
        handlers = [row for row in rosters[section] if row.kind == DesignationKind.HANDLER]
        facts = [
            ("基準日", format_date(scope.day)),
            ("所管課", section.full_name),
            (scope.plan.manager_title, manager_names(section, rosters[section])),
        ]
        rows = ([row.work_name, row.number, row.name, row.post, day_cell(row.valid_from)] for row in handlers)
        table = Table("事務取扱担当者", ["事務", "職員番号*", "氏名*", "職名*", "指定日*"], rows)
        fragments.append(_fragment(_DESIGNATION, facts, [table], "つぎの職員を、事務取扱担当者に指定する。"))
    return fragments


def evidence_pdf(board: Board, scope: Scope, allow_missing: bool) -> bytes:
    """Return a PDF for inspectors on how the scope's sections met the year's security duties (安全管理措置).

    A character that the fonts lack raises MissingGlyphs, or with `allow_missing` is printed as 〓.
    """
    fragments = output.checked([evidence_fragment(board, scope)], allow_missing=allow_missing)
    return pdf.render(fragments, title=_evidence_title(scope))


def _evidence_title(scope: Scope) -> str:
    return f"{scope.plan}の実施記録"


def evidence_fragment(board: Board, scope: Scope) -> str:
    """Return the HTML for inspectors on how the scope's sections met the year's security duties (安全管理措置).

    The summary table of draft report answers is included only if the scope covers all sections.
    """
    rows = [row for row in board.rows if row.department in scope.lines]
    is_whole, duties = len(rows) == len(board.rows), [duty for duty in Duty if duty in board.totals]
    answers = (
        [one.question, one.answer, "、".join(map(str, one.facts)), one.note] for one in draft_answers(board) * is_whole
    )
    states = ([row.department.full_name, *(_cell(row.cells[duty]) for duty in duties)] for row in rows)
    tables = [
        *[Table("概要", ["事項", "状況*", "件数", "備考"], answers)] * is_whole,
        Table("課別の実施状況", ["所管課", *(str(duty.label) for duty in duties)], states),
        *(table for duty in duties for table in _TABLES[duty](scope)),
        *(table for source in EXTRA_SOURCES for table in source(scope)),
    ]
    facts = [
        ("基準日", format_date(scope.day)),
        ("作成日", format_date(scope.today)),
        ("対象", "すべての課" if is_whole else "、".join(row.department.full_name for row in rows)),
        *municipality_posts(scope),
    ]
    if off := [str(duty.label) for duty in Duty if duty not in duties]:
        facts.append(("管理の対象外", "、".join(off)))
    if scope.plan.closed_on:
        facts.append(("年度の締切り", format_date(scope.plan.closed_on)))
    return _fragment(_evidence_title(scope), facts, tables, scope.late_note)


def _cell(cell: Any) -> str:
    if cell.state in (DONE, NOT_APPLICABLE):
        return str(cell.words)
    label = STATE_LABELS[cell.state]
    return f"【{label}】{cell.words.removeprefix(label).lstrip()}"


def _in_groups(people: Iterable[tuple[tuple[str, ...], str]]) -> Iterator[list[str]]:
    """Yield table rows that list the names sharing a key together, because a municipality has thousands of staff."""
    groups = defaultdict(list)
    for key, name in people:
        groups[key].append(name)
    for key, names in groups.items():
        for at, part in enumerate(batched(names, _NAMES_A_ROW)):
            yield [*key, "（続き）" if at else f"{len(names):,}人", "、".join(part)]


def _roster(scope: Scope) -> Iterator[Table]:
    people = (
        ((section.full_name, row.work_name or scope.plan.title_of(row.kind) or row.get_kind_display()), row.name)
        for section, rows in _rosters(scope).items()
        for row in rows
    )
    yield Table("責任者と事務取扱担当者", ["所管課*", "事務・区分", "人数*", "氏名"], _in_groups(people))
    if ended := _ended(scope).exclude(kind=DesignationKind.STAFF):
        rows = (
            [
                scope.name_of(one.department_id or 0),
                str(one),
                day_cell(one.valid_from),
                day_cell(last_day(one.valid_to)),
            ]
            for one in ended
        )
        yield Table("年度内に解除した指定", ["所管課*", "氏名（事務・区分）", "指定日*", "指定の最終日*"], rows)


def _ended(scope: Scope) -> QuerySet[Designation]:
    """Return the staff's designations to security roles that have ended so far this year in the scope's sections.

    Those that a reorganization continued are left out.
    """
    rows = Designation.objects.standing()
    within = rows.filter(valid_to__gt=fiscal_year.first_day(scope.year), valid_to__lte=scope.day)
    carried = rows.exclude(continues=None).values("continues")
    return within.filter(department__in=scope.departments).exclude(pk__in=carried)  # type: ignore[no-any-return]


def _training(scope: Scope) -> Iterator[Table]:
    courses = evidence.courses(scope)
    plan = ([one.title, one.get_audience_display(), day_cell(one.due_on)] for one in courses)
    yield Table("研修の計画", ["研修", "対象者", "受講の期限*"], plan)
    trainees = evidence.trainees(scope, courses)
    for course in courses:
        people = (
            ((scope.name_of(one.department_id), one.result), f"{one.name} {day_cell(one.attended_on)}".strip())
            for one in trainees
            if one.course is course
        )
        yield Table(f"受講の記録：{course}", ["所管課*", "状況*", "人数*", "氏名と日付"], _in_groups(people))
    names = dict(
        _ended(scope).exclude(number__in=evidence.roster(scope).values("number")).values_list("number", "name")
    )
    if former := CourseAttendance.objects.standing().filter(course__in=courses, number__in=names, is_excused=False):
        rows = ([one.course, names[one.number], day_cell(one.attended_on)] for one in former.select_related("course"))
        yield Table("年度内に名簿から外れた職員の受講", ["研修", "氏名", "受講した日*"], rows)


def _self_checks(scope: Scope) -> Iterator[Table]:
    sheets = [one.sheet for one in evidence.checks(scope)]
    rows = (
        [one.department.full_name, one.get_status_display(), day_cell(one.submitted_on), one.approver] for one in sheets
    )
    yield Table("自己点検の提出", ["所管課", "状態", "承認日*", "承認者"], rows)
    answers = SelfCheckAnswer.objects.filter(sheet__in=[one for one in sheets if one.submitted_on])
    replies: dict[str, list[str]] = defaultdict(list)
    for text, reply in answers.values_list("text", "reply"):
        replies[text].append(reply)
    counts = ([text, *(f"{own.count(one)}課" for one in ("met", "unmet", "none"))] for text, own in replies.items())
    yield Table("自己点検の項目別の回答", ["点検項目", "適*", "否*", "該当なし*"], counts)
    unmet = evidence.unmet_answers(scope.year).filter(sheet__in=sheets).select_related("sheet__department__parent")
    rows = (
        [one.department.full_name, one.text, f"{one.measure}（期限 {day_cell(one.due_on)}）", _remedy(one)]
        for one in unmet
    )
    yield Table("「否」の項目と改善", ["所管課*", "点検項目", "改善策", "改善の状況"], rows)


def _remedy(answer: Any) -> str:
    done = f"：{answer.improvement}（{day_cell(answer.improved_on)}）" if answer.improved_on else ""
    return f"{answer.get_status_display()}{done}"


def _logs(scope: Scope) -> Iterator[Table]:
    reviews = evidence.reviews(scope.year).filter(system__department__in=scope.departments)
    reviews = reviews.select_related("system", "incident")
    rows = (
        [
            f"{scope.name_of(one.system.department_id)}\n{one.system}",
            one.period,
            f"{day_cell(one.reviewed_on)}\n{one.reviewer}",
            one.method,
            _log_result(one),
        ]
        for one in reviews.order_by("system", "first_day")
    )
    yield Table("ログの点検の記録", ["システム", "対象期間*", "点検日・点検者*", "方法", "結果"], rows)


def _log_result(review: LogReview) -> str:
    lines = [review.anomalies or "異常なし"]
    if review.action_taken:
        lines.append(f"対応：{review.action_taken}")
    if active_incident_of(review):
        lines.append("事故として登録済み")
    elif review.dismissal_reason:
        lines.append(f"報告不要の理由：{review.dismissal_reason}")
    return "\n".join(lines)


def _inspections(scope: Scope) -> Iterator[Table]:
    rows = (
        [
            inspection.department,
            f"{inspection.title}\n{inspection.partner}",
            day_cell(inspection.last_on),
            STATE_LABELS[state],
        ]
        for inspection in inspections_of_year(OutsourcingVersion.objects.all(), scope.day)
        if (state := state_in_year(inspection, scope.day)) != NOT_APPLICABLE
        and not scope.departments.isdisjoint(departments_of(inspection, scope.lineage))
    )
    yield Table("委託先の実地検査", ["所管課*", "件名・委託先", "前回の検査*", "状況*"], rows)
    entries = SupervisionEntry.objects.as_of(scope.day).filter(
        SupervisionEntry.owned_by(scope.departments),
        kind__in=(INSPECTION, REPORT),
        outsourcing__isnull=False,
        on__gte=fiscal_year.first_day(scope.year),
    )
    versions = OutsourcingVersion.objects.filter(
        outsourcing__in=entries.values("outsourcing"), valid_from__isnull=False
    )
    named = versions.order_by("valid_from").values_list("outsourcing", "subject", "activity_name", "partner_name")
    titles = {pk: (subject or activity, partner) for pk, subject, activity, partner in named}
    periods = company_periods(titles)

    def title(entry: SupervisionEntry) -> str:
        subject, partner = titles[entry.outsourcing_id or 0]
        period = period_of_fact(periods.get(entry.outsourcing_id or 0, []), entry.contract_version_id, entry.on)
        sheet = period.latest if period else entry.contract_version
        return f"{subject}\n{sheet.partner_name if sheet else partner}"

    rows = (
        [title(entry), f"{entry}\n{day_cell(entry.on)}\n{entry.by_whom}", _result(entry)]
        for entry in entries.order_by("on", "pk")
    )
    yield Table("実地検査と書面報告の記録", ["件名・委託先", "種類・実施日・実施者*", "結果"], rows)


def _result(entry: SupervisionEntry) -> str:
    lines = [entry.text, *(line for line in entry.check_lines if line.startswith(CHECK_RESULTS[UNMET]))]
    if entry.replaces_visit:
        lines.append("（実地検査に代える）")
    return "\n".join(lines)


def _audits(scope: Scope) -> Iterator[Table]:
    lines = [line for line in Schedule(scope.day).lines() if line.department in scope.lines]
    rows = ([line.department.full_name, day_cell(line.last_on), STATE_LABELS[line.state]] for line in lines)
    yield Table("監査", ["所管課", "前回の監査*", "年度内の監査*"], rows)
    held = Audit.objects.standing().filter(
        status=AuditStatus.SETTLED, fiscal_year=scope.year, department__in=scope.departments
    )
    yield Table("結果が確定した監査", ["監査対象", "実施日*"], ([one.name, day_cell(one.held_on)] for one in held))
    found = AuditFinding.objects.standing().filter(audit__in=held)
    findings = ([row.audit.name, row.text, day_cell(row.due_on), _remedy(row)] for row in found.select_related("audit"))
    yield Table("監査の指摘事項と改善", ["監査対象*", "指摘事項", "期限*", "改善の状況"], findings)


_TABLES = {
    Duty.HANDLERS: _roster,
    Duty.TRAINING: _training,
    Duty.SELF_CHECK: _self_checks,
    Duty.LOG_REVIEW: _logs,
    Duty.INSPECTIONS: _inspections,
    Duty.AUDIT: _audits,
}
