"""The tasks for an incident's legal duties: its judgement, each report to the Commission, and the notice."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import Any, NamedTuple

from django.db.models import QuerySet
from django.urls import reverse, reverse_lazy

from incidents.cases.narrowing import TO_REPORT
from incidents.cases.reopened_duties import needing_duty_check
from incidents.duties.approvals import awaited_approvals
from incidents.duties.clocks import Deadline
from incidents.duties.standing import Duties, duties_of_all, may_owe
from incidents.duties.steps import judgement_url, needs_review, wait_for_facts
from incidents.follow_up_notices.sent_notices import COMMISSION
from incidents.models import LEAK_REPORTS, Incident, IncidentStatus, StatementKind
from incidents.simple_cases.conditions import looks_plain
from nerima_core.common.breach_rules import Law
from nerima_core.organization.models import Role
from nerima_core.web.tasks import Calendar, Due, Task, TaskSource, department_names, register
from nerima_core.web.tasks.sources import WEEK
from nerima_core.web.tasks.start_dates import first_written, last_written, latest

TO_ACCEPT = "incidents_to_accept"
_SHORT_NAMES = {Law.ACT: "法第68条", Law.MEDICAL: "法第26条", Law.MY_NUMBER: "番号法"}


class DutyTask(NamedTuple):
    """One task for an incident's legal duty, with the deadlines that it shows in the calendar."""

    incident: Incident
    duties: Duties
    task: Task
    deadlines: Sequence[Deadline] = ()


def shared_duties(source: TaskSource, cases: list[Incident]) -> dict[Incident, Duties]:
    """Return a dict from incident to its duties, which contains at least `cases`.

    The dict is shared by all task sources of a page, so that each incident is evaluated once.
    """
    known: dict[Incident, Duties] = source.shared("duties of incidents", dict)
    if new := [case for case in cases if case not in known]:
        known.update(zip(new, duties_of_all(new, source.day), strict=True))
    return known


def acceptance_task_fields(case: Incident, duties: Duties) -> dict[str, str]:
    """Return the fields of the task to accept a reported incident."""
    if looks_plain(case, duties):
        url = reverse("settle_incident", args=[case.pk])
        return {"verb": "事故の報告を確認して終了する", "button": "報告を確認", "step_url": url}
    return {"verb": "事故の報告を受け付ける", "button": "報告を確認"}


def report_task_fields(label: str, law: Law, duties: Duties) -> dict[str, str]:
    """Return the verb, button label and duty name for the task to send a report to the Commission.

    The verb and the duty name include the law if the incident must be reported under another law too.
    """
    name = label
    laws = {deadline.law for deadline in duties.deadlines} | {follow_up.law for follow_up in duties.follow_ups}
    if duties.guideline_report:
        laws.add(Law.MY_NUMBER)
    if laws - {law}:
        name = f"{label}（{_SHORT_NAMES[law]}）"
    return {"verb": f"{name}を提出する", "button": "委員会に報告", "duty": name}


@register
class ReportsOwed(TaskSource):
    """Tasks for an incident's legal duties: each report, the notice to the persons, and any step that must precede
    them.
    """

    code = "incident_clocks"
    title = "判定・報告・通知が必要な事故"
    order = 10
    is_legal = True
    assumed_days = 0
    head_action = "view_incident"
    actions = ("answer_duties", "reopen_incident", "draft_statement")
    roles = [Role.OFFICE]
    counted_in = "incident_list"
    list_url = reverse_lazy("incident_list", query={"todo": TO_REPORT})
    calendar = Calendar("incidents", "事故の報告", 10)
    related = ["department__parent"]
    is_computed = True
    queryset = may_owe(Incident.objects.all())
    arose = first_written(Incident)
    has_further_steps = True
    is_personal = False

    def read(self, rows: QuerySet) -> list[DutyTask]:
        """Return a task for each outstanding duty of the incidents, the most urgent first.

        Incidents without an exact discovery date come first, because more of their time may have elapsed than it seems.
        """
        rows = rows.filter(self.shared("incidents to judge", needing_duty_check))
        cases = list(super().read(rows.annotate(changed_at=last_written(Incident))))
        duties = shared_duties(self, cases)
        found = [owed for case in cases if duties[case].open_points for owed in self._owed(case, duties[case])]
        # The home page shows only the first tasks, so an undated duty is sorted as if it were due in a week.
        in_a_week = self.day + timedelta(days=WEEK)
        return sorted(found, key=lambda owed: (not owed.duties.lacks_the_day, owed.task.day or in_a_week))

    def task(self, row: DutyTask) -> Task:
        return row.task

    def dates(self, row: DutyTask) -> Iterator[Due]:
        """Yield the task's calendar entries for its report deadlines, even while the reporting duty is
        not yet judged.
        """
        for deadline in row.deadlines:
            label = f"{deadline.label}{'' if row.duties.running else '（判定待ち）'}"
            title = f"{label}：{row.incident}"
            outside = f"{label}：{row.incident.outside_name}"
            fields = {"part": f"{deadline.law} {deadline.kind}", "is_guideline": deadline.is_guideline}
            yield from self.entry(row.incident, day=deadline.last, title=title, outside_title=outside, **fields)

    def _owed(self, case: Incident, duties: Duties) -> Iterator[DutyTask]:
        step = _first_step(case, duties)
        if step:
            yield self._preliminary(case, duties, step)
        for deadline in duties.running:
            words = report_task_fields(deadline.label, deadline.law, duties)
            details = [f"{COMMISSION}への{deadline.label}"]
            if not step:
                details += _unjudged_words(duties)
            # new answers would invalidate the document
            if deadline.kind == StatementKind.PROMPT and needs_review(duties):
                words |= {"verb": f"再判定して{words['verb']}", "button": "再判定"}
            task = self._task(case, f"{deadline.law} {deadline.kind}", details, day=deadline.last, **words)
            task = replace(task, is_guideline=deadline.is_guideline)
            yield DutyTask(case, duties, self._by_paper(task, case, [deadline.kind], deadline.law), [deadline])
        if duties.lacks_guideline_report:
            words = report_task_fields("漏えい等報告", Law.MY_NUMBER, duties)
            details = [f"{COMMISSION}への特定個人情報の漏えい等報告"]
            task = self._task(case, "guideline", details, since=case.filed_on, **words)
            yield DutyTask(case, duties, self._by_paper(task, case, LEAK_REPORTS, Law.MY_NUMBER))
        for follow_up in duties.follow_ups:
            words = report_task_fields(follow_up.label, follow_up.law, duties)
            details = [f"{COMMISSION}への{follow_up.label}（{follow_up.words}）{follow_up.why_undated}"]
            task = self._task(case, f"{follow_up.law} further", details, since=_changed_on(case), **words)
            task = replace(task, is_undated=bool(follow_up.why_undated))
            yield DutyTask(case, duties, self._by_paper(task, case, [follow_up.kind], follow_up.law))
        if duties.notice.is_open:
            left = duties.notice.groups.gap
            details = [f"本人への通知{left and f'（{left}）'}"]
            task = self._task(case, "notice", details, verb="本人に通知する", duty="本人への通知", is_undated=True)
            yield DutyTask(case, duties, self._by_paper(task, case, [StatementKind.NOTICE]))

    def _by_paper(self, task: Task, case: Incident, kinds: Collection[str], law: str = "") -> Task:
        return replace(task, approvals=awaited_approvals(self, case, kinds, law))

    def _preliminary(self, case: Incident, duties: Duties, step: dict[str, str]) -> DutyTask:
        """Return the task that must precede an incident's reports, such as judging whether a report is required.

        It is due by the earliest possible report deadline. It also carries the reports' calendar entries while they are
        not known to be required.
        """
        since = case.filed_on
        if needs_review(duties) and not duties.unsettled:
            since = _changed_on(case)
        day = min((deadline.last for deadline in duties.awaited), default=None)
        task = self._task(case, "judgement", _unjudged_words(duties), day=day, since=since, **step)
        task = replace(task, is_guideline=any(due.is_guideline and due.last == day for due in duties.awaited))
        if case.status == IncidentStatus.REPORTED:
            task = replace(task, key=self.key_of(case, TO_ACCEPT))
        if duties.running:
            return DutyTask(case, duties, task)
        if day:
            task = replace(task, duty="報告義務の判定")
        return DutyTask(case, duties, task, duties.awaited)

    def _task(self, case: Incident, part: str, details: Sequence[str], **fields: Any) -> Task:
        detail = "　".join([*department_names(case), *details])
        return self.line(case, key=f"{self.key_of(case)}:{part}", detail=detail, **fields)


def _changed_on(case: Incident) -> date | None:
    """Return the date of the incident's last change, or its report date if that is later.

    A new judgement, further report or withdrawal is outstanding only from the change that requires it.
    """
    return latest(case.filed_on, vars(case).get("changed_at"))


def _first_step(case: Incident, duties: Duties) -> dict[str, str]:
    """Return the verb, button label and any other fields of the task that must precede an incident's reports, or {}.

    That task is to accept the incident, to enter its discovery date, or to judge whether it must be reported.
    """
    if case.status == IncidentStatus.REPORTED:
        return acceptance_task_fields(case, duties)
    if duties.lacks_the_day:
        return {"verb": "発覚日を入力して対応する", "button": "発覚日を入力"}
    if any(deadline.kind == StatementKind.PROMPT for deadline in duties.running):
        return {}  # one criterion that applies is enough, so the others can wait
    can_go_on = wait_for_facts(duties) and (duties.running or duties.lacks_guideline_report)
    if (duties.undecided or duties.strays) and not can_go_on:
        form = "" if case.status == IncidentStatus.CLOSED else judgement_url(case, duties)
        return {"verb": "報告の要否を判定する", "button": "判定", "step_url": form}
    return {}


def _unjudged_words(duties: Duties) -> list[str]:
    if not duties.is_known:
        return [duties.knowing.words]
    words = []
    if duties.lacks_the_day:
        words.append("発覚日が未確定")
    if duties.strays or len(duties.undecided) > len(duties.unsettled):
        words.append("報告義務の再判定が必要")
    if duties.unsettled:
        words.append("一部の号が未判定" if duties.found else "報告義務が未判定")
    return words
