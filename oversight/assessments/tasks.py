"""Home page tasks for My Number privacy impact assessments (特定個人情報保護評価)."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date
from typing import Any

from django.db.models import Exists, OuterRef, Prefetch, QuerySet
from django.urls import reverse, reverse_lazy

from nerima_core.common.wareki import format_date
from nerima_core.files.gate.models import Interim
from nerima_core.files.gate.queries import HELD, clearance_of
from nerima_core.files.models import ExposureReview
from nerima_core.organization import features
from nerima_core.organization.charge_holders import staffed
from nerima_core.organization.models import Role
from nerima_core.organization.permissions.assessments import ASSESSMENTS
from nerima_core.web.steps import Step, blocking_step, current_step
from nerima_core.web.tasks import Calendar, Due, Priority, Task, TaskSource, department_names, register
from nerima_core.web.tasks.fallback_assignees import IN_ITS_PLACE
from nerima_core.web.tasks.keys import case_key_of
from nerima_core.web.tasks.sources import WEEK
from nerima_core.web.tasks.start_dates import first_written, last_written, latest, local_day
from oversight.assessments.models import AssessedWork, Assessment, AssessmentSheet, Occasion, WorkDepartment
from oversight.assessments.points import PointKind
from oversight.assessments.standing import Standing, by_urgency, standings
from oversight.assessments.steps import NOT_POSTED, AssessmentProgress

_OF_THE_OFFICE = {"review_assessment", "submit_assessment", "publish_assessment"}
_OWED_AT_ONCE = {PointKind.ASSESS, PointKind.CORRECT, PointKind.ACCIDENT, PointKind.END}


@register
class Assessments(TaskSource):
    """Tasks for work using My Number data whose privacy impact assessment is running, overdue, due soon or required
    now.

    The calendar shows all their deadlines, including later ones.
    """

    code, title, order = "assessments", "特定個人情報保護評価", 80
    verb = "マイナンバーを扱う事務のリスク評価を進める"
    button = "手続を確認"
    actions, roles = ("view_assessedwork",), [Role.CLERK, Role.HEAD, Role.OFFICE]
    counted_in, list_url = "assessed_work_list", reverse_lazy("assessed_work_list", query={"state": "pressing"})
    name = "{row.name}"
    is_computed, memo = True, code
    calendar = Calendar("assessments", title, 120, actions=actions)
    arose = first_written(AssessedWork)
    has_further_steps = True
    is_personal = False

    def rows(self) -> QuerySet:
        return AssessedWork.objects.as_of(self.day)

    def read(self, rows: QuerySet) -> list[Standing]:
        shares = WorkDepartment.objects.standing().filter(department__in=staffed([Role.CLERK, Role.HEAD], self.day))
        rows = rows.annotate(is_unattended=~Exists(shares.filter(work=OuterRef("pk"))))
        return by_urgency(standings(rows, self.day), self.day)

    def is_pressing(self, item: Standing) -> bool:
        return any(point.is_pressing(self.day) for point in item.points)

    def task(self, row: Standing) -> Task:
        point, may = row.points[0], {action for action in (*ASSESSMENTS, "bring_matter") if self.may([action])}
        steps = AssessmentProgress(row, may, self.day).steps()
        step = (
            current_step(one for one in steps if one.code in _OF_THE_OFFICE)
            or current_step(steps)
            or blocking_step(steps)
        )
        # A running assessment's point may describe a later step, so show the assessment's kind instead.
        duty = row.running.kind_words if row.running and point.kind == PointKind.STEP else point.words
        words = [row.departments, duty, f"つぎの処理：{step.title}" if step else "", point.warning]
        running = row.running
        if running and not running.shown and "show_assessment" in may and (running.heard_until or date.min) >= self.day:
            words.append(NOT_POSTED)
        day = point.last
        if "bring_matter" in may and (papers_due_on := _papers_due_on(row, step)):
            day = min(day or papers_due_on, papers_due_on)
            words.append(f"会議の資料の期限 {format_date(papers_due_on, 'short')}")
        task = self.line(row.work, state=("accepted", str(point.kind.label)), day=day, since=_outstanding_since(row))
        # these deadlines are set by the rules (規則)
        is_near = task.countdown is not None and task.countdown.days <= WEEK
        task = replace(task, case=case_key_of(row.work), concerns_head=is_near)
        if is_near or point.kind in _OWED_AT_ONCE:
            task = replace(task, priority=Priority.PROMPT)
        if step and step.button:
            task = replace(task, step_url=step.button.url, button=step.button.label)
        if step and point.kind == PointKind.STEP and step.code:
            why, waits = self._waiting(row, step, task)
            task, words = replace(task, is_awaited=waits and not point.warning), [*words, why]
        return replace(task, detail="　".join(filter(None, words)))

    def _waiting(self, row: Standing, step: Step, task: Task) -> tuple[str, bool]:
        """Return a note on who takes the step or what it awaits, and whether the user is only waiting.

        The note is "" if the step is the user's own.
        """
        if step.button is None:
            return step.note.removesuffix(row.points[0].warning), True
        sharing = {share.department_id for share in row.work.shares}  # type: ignore[attr-defined]
        if step.code in _OF_THE_OFFICE or sharing & self.user.department_ids_today:
            return "", False
        if row.work.is_unattended:  # type: ignore[attr-defined]
            return IN_ITS_PLACE, False
        return "所管課が行います。", not (task.countdown and task.countdown.days <= WEEK)

    def outside_name(self, item: Standing) -> str:
        return self.harmless_names.of(item.work)

    def dates(self, row: Standing) -> Iterator[Due]:
        shares = row.work.shares  # type: ignore[attr-defined]  # prefetched by `standings`
        sharing = [name for share in shares for name in department_names(share) or [share.name]]
        for point in row.points:
            title, part = f"{row.work.name}：{point.words}", f"{point.kind} {point.action}"
            yield from self.entry(
                row.work, day=point.last, title=title, outside_title=title, departments=sharing, part=part
            )


def _papers_due_on(row: Standing, step: Step | None) -> date | None:
    """Return the council's deadline for papers (資料の期限) if an assessment's review must next be put on an agenda.

    Returns None otherwise.
    """
    if step is None or step.code != "review_assessment" or row.running is None or row.running.review_day:
        return None
    return row.running.review_papers_due_on


def _outstanding_since(standing: Standing) -> date | None:
    """Return the date since which the most urgent duty of a privacy impact assessment has been outstanding, or None.

    A step of a running assessment counts from the previous step, and a first assessment from the day on which the work
    to assess was registered.
    """
    point = standing.points[0]
    running = standing.running
    if running and point.kind == PointKind.STEP:
        return latest(running.judged_on, running.heard_until, running.reviewed_on, running.submitted_on)
    if point.since or standing.done:
        return point.since
    return local_day(getattr(standing.work, "arose_at", None))


@register
class PublicRoundsToCorrect(TaskSource):
    """Tasks for assessments whose public page is out of date. Posting it again or taking it down resolves the task."""

    code, title, order = "public_assessments", "公表ページと異なる評価", 79
    verb, button, assumed_days = "公表ページの意見募集・評価書を更新する", "更新", 0
    actions, counted_in, is_computed = ("show_assessment",), "assessed_work_list", True
    case_field = "work"
    arose = last_written(Assessment)
    is_personal = False

    def rows(self) -> QuerySet:
        return Assessment.objects.on_site(self.day)

    def read(self, rows: QuerySet) -> list[Assessment]:
        # While an ExposureReview is open, its own task lists the files that are on hold.
        in_review = Exists(ExposureReview.objects.filter(is_open=True))
        sheets = Prefetch(
            "sheets", AssessmentSheet.objects.annotate(is_in_review=in_review, clearance=clearance_of("file__"))
        )
        return [row for row in rows.select_related("work").prefetch_related(sheets) if _why_outdated(row)]

    def task(self, row: Assessment) -> Task:
        return Task(str(row), reverse("show_assessment", args=[row.work_id, row.pk]), _why_outdated(row))


def _why_outdated(row: Assessment) -> str:
    """Return a message that says why the assessment's public page is out of date, or "" if it is current."""
    shown = row.shown or {}
    if any(sheet.is_removed and sheet.pk in shown["sheets"] for sheet in row.sheets.all()):
        return "掲載した評価書の添付が取り消されたため、公表ページに表示されていません。"
    sheets: Iterable[Any] = row.sheets.all()
    handlings = {sheet.clearance for sheet in sheets if not sheet.is_in_review and sheet.pk in shown["sheets"]}
    if HELD in handlings:
        return "掲載した評価書に非表示の内容の指摘があるため、公表ページでの掲載を保留しています。"
    if Interim.ONLINE in handlings:
        return "掲載中の評価書は、再検査の結果、確認が必要です。PDFに差し替えるか、取扱いを登録してください。"
    days = {"hearing": row.hearing_words, "published_on": format_date(row.published_on) if row.published_on else ""}
    is_changed = any(shown.get(key, words) != words for key, words in days.items())
    return "掲載した後に、意見聴取の期間または公表日が変わりました。" if is_changed else ""


@register
class WorksWithoutActivity(TaskSource):
    """Tasks for ongoing work under a privacy impact assessment that is not linked to a registered activity (業務登録).

    An assessment does not replace that registration. Only work whose first assessment was begun in this application
    gets a task; one taken over from paper records does not.
    """

    code, title, order = "unlinked_works", "業務登録のない評価対象の事務", 81
    priority = Priority.HOUSEKEEPING
    verb, button, form = "マイナンバーを扱う事務に、その業務登録を指定する", "指定", "edit_assessed_work"
    actions, roles, counted_in = ("edit_assessed_work",), [Role.CLERK, Role.HEAD], "assessed_work_list"
    detail = "未登録の業務は、先にホームの「個人情報を扱う業務を始める」から、ファイルとともに登録します。"
    is_personal = False

    def is_offered(self) -> bool:
        return features.is_on("activities") and super().is_offered()

    def rows(self) -> QuerySet:
        begun = Assessment.objects.standing().filter(occasion=Occasion.FIRST, is_taken_over=False)
        return AssessedWork.objects.standing().filter(pk__in=begun.values("work"), activity=None, ended_on=None)

    def task(self, row: AssessedWork) -> Task:
        return self.line(row, state=("waiting", "未登録"))
