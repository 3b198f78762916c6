"""Home page tasks (要対応) for incidents and for inquiries to other departments about similar risks (横展開)."""

from dataclasses import replace
from datetime import date, timedelta
from typing import Any, cast

from django.db.models import CharField, Count, Exists, OuterRef, Q, QuerySet, Subquery, Value
from django.db.models.functions import Cast, Coalesce, Concat
from django.urls import reverse, reverse_lazy

from incidents.cases.council_reports import items_without_report, report_due_on
from incidents.cases.narrowing import TO_FINISH
from incidents.cases.open_commitments import unknown_items
from incidents.cases.reopened_duties import PUBLISHED_TABLES, outdated_yearly_tables
from incidents.cases.step_helpers import tab_url
from incidents.duties.awaited_facts import awaited_facts_text, facts_due_on, with_awaited_facts
from incidents.duties.tasks import TO_ACCEPT, ReportsOwed, acceptance_task_fields, shared_duties
from incidents.follow_up_notices.tasks import UpdatesOwed
from incidents.models import (
    DutyAnswer,
    DutyReply,
    Incident,
    IncidentKind,
    IncidentStatus,
    Measure,
    Publication,
    Spread,
    SpreadAnswer,
    SpreadStatus,
    Statement,
    TimelineEvent,
    YearlyTable,
)
from incidents.models.choices import SubcontractConsent
from incidents.models.statements import LEAK_REPORTS
from incidents.publication.publishing import overtaken, periods, policy_on, suggestion, unpublished
from incidents.simple_cases.conditions import looks_plain
from nerima_core.common.publication import awaits_upload
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.models import TrackedModel
from nerima_core.organization.models import Role
from nerima_core.web.tasks import Calendar, Priority, Task, TaskSource, department_names, register
from nerima_core.web.tasks.keys import case_key_of
from nerima_core.web.tasks.start_dates import first_of, first_written, last_changed, last_written, latest

__all__ = ["ReportsOwed", "UpdatesOwed"]  # importing them registers them

_UNREAD = TimelineEvent.objects.in_use().filter(is_unread=True)
_YES = DutyAnswer.history.filter(incident=OuterRef("pk"), reply=DutyReply.YES)
_SPREADS = Calendar("spreads", "横展開の照会", 90)


class Incidents(TaskSource):
    counted_in = "incident_list"
    related = ["department__parent"]
    button = "報告を確認"
    assumed_days = 0
    queryset = Incident.objects.unfinished()
    is_personal = False

    def task(self, row: Incident) -> Task:
        return self.line(row, detail="　".join([*department_names(row), f"発生：{row.occurred_words}"]))


@register
class IncidentsToAccept(Incidents):
    code = TO_ACCEPT
    title = "受付待ちの事故"
    order = 11
    priority = Priority.REVIEW
    verb = "事故の報告を受け付ける"
    actions = ("accept_incident",)
    list_url = reverse_lazy("incident_list", query={"status": IncidentStatus.REPORTED})
    arose = last_changed(Incident, "status")
    has_further_steps = True

    def tasks(self, items: list[Incident]) -> list[Task]:
        duties = shared_duties(self, items)
        return [
            self.line(case, detail=self.task(case).detail, **acceptance_task_fields(case, duties[case]))
            for case in items
        ]


@register
class OwnIncidents(Incidents):
    """A department's tasks for its own unfinished incidents: enter the timeline, new facts and preventive measures.

    Once the department has entered its part, the task is shown as waiting for the office to close the incident.
    """

    code, title, order = "own_incidents", "対応中の事故", 12
    verb, button, assumed_days = "事故の経緯を入力する", "入力", 7
    actions, except_roles = ("edit_timeline",), [Role.OFFICE]
    list_url = reverse_lazy("incident_list", query={"todo": TO_FINISH})
    arose = first_written(Incident)
    has_further_steps = True

    def read(self, rows: QuerySet) -> QuerySet:
        events, measures = (one.objects.in_use().filter(incident=OuterRef("pk")) for one in (TimelineEvent, Measure))
        answers = DutyAnswer.objects.filter(incident=OuterRef("pk"))
        rows = rows.annotate(may_be_reportable=~Exists(answers) | Exists(answers.exclude(reply=DutyReply.NO)))
        reports = Statement.objects.sent().filter(incident=OuterRef("pk"), kind__in=LEAK_REPORTS)
        rows = with_awaited_facts(rows.annotate(has_sent_report=Exists(reports)))
        cases = super().read(rows.annotate(has_events=Exists(events), has_measures=Exists(measures)))
        shared_duties(self, [case for case in cases if case.status == IncidentStatus.REPORTED and case.cause])
        return cases

    def task(self, row: Any) -> Task:
        # The deadline for the prompt report (速報) may already be running, so the task also concerns the department
        # head.
        task = replace(super().task(row), concerns_head=row.may_be_reportable)
        if row.status == IncidentStatus.REPORTED and row.cause and looks_plain(row, shared_duties(self, [row])[row]):
            return replace(task, is_awaited=True)
        if awaited := awaited_facts_text(row):
            task = replace(task, detail=f"{task.detail}　{awaited}")
        if not row.has_events and row.may_be_reportable:
            # the office needs it for the prompt report (速報)
            target = row.filed_on and row.filed_on + timedelta(days=1)
            url = reverse("edit_timeline", args=[row.pk])
            if not row.has_sent_report:
                task = replace(task, detail=f"{task.detail}　国への報告が必要になると、その期限が短いため急ぎます")
            return replace(task, step_url=url, target=target, priority=Priority.PROMPT)
        if awaited:
            url = reverse("send_new_facts", args=[row.pk])
            task = replace(task, verb="事故の調査の結果を報告する", button="報告", step_url=url)
            return replace(task, target=facts_due_on(row), priority=Priority.PROMPT)
        if not row.has_measures:
            return replace(task, verb="再発防止策を入力する", step_url=reverse("edit_measures", args=[row.pk]))
        return replace(task, is_awaited=True)


@register
class IncidentsToClose(Incidents):
    code, title, order = "incidents_to_close", "終了していない事故", 16
    verb = "事故の対応を進めて終了する"
    button = "終了へ進む"
    assumed_days = 30
    actions, list_url = ("close_incident",), reverse_lazy("incident_list", query={"status": IncidentStatus.OPEN})
    arose = last_changed(Incident, "status")
    is_last_step = True
    has_further_steps = True

    def read(self, rows: QuerySet) -> QuerySet:
        answers = DutyAnswer.objects.filter(incident=OuterRef("pk"), reply=DutyReply.YES)
        return super().read(rows.annotate(is_reportable=Exists(answers)))

    def tasks(self, items: list[Any]) -> list[Task]:
        shared_duties(self, [case for case in items if case.is_reportable])
        return super().tasks(items)

    def task(self, row: Any) -> Task:
        """Return the task to close the incident, due no earlier than the last deadline for reporting it.

        Closing follows the final report (確報), whose deadline may be later than `assumed_days` allows.
        """
        deadlines = shared_duties(self, [row])[row].deadlines if row.is_reportable else ()
        return replace(super().task(row), not_before=max((deadline.last for deadline in deadlines), default=None))


@register
class ConsentsToCheck(Incidents):
    code = "subcontract_consents"
    title = "再委託の承諾が未確認の事故"
    order = 17
    verb = "再委託の承諾を確認する"
    button = "確認"
    form = "check_subcontract"
    assumed_days = 30
    actions = ("check_subcontract",)
    announces_arrival = False
    queryset = Incident.objects.filter(status=IncidentStatus.CLOSED, subcontract_consent=SubcontractConsent.OPEN)
    arose = "ended_on"


@register
class LeftoverDrafts(Incidents):
    """Tasks for incidents that were closed or cancelled within the last year and still have a draft document."""

    code, title, order = "incident_drafts_left", "下書きが残る終了した事故", 17
    priority = Priority.HOUSEKEEPING
    verb, button, form, assumed_days = "対応を再開して下書きを処理する", "再開", "reopen_incident", 30
    actions, announces_arrival = ("reopen_incident", "drop_statement"), False
    arose = "ended_on"

    def rows(self) -> QuerySet:
        drafts = Statement.objects.filter(incident=OuterRef("pk"), status=PaperStatus.DRAFT)
        return Incident.objects.filter(Exists(drafts), ended_on__gt=self.day - timedelta(days=365))

    def task(self, row: Incident) -> Task:
        task = super().task(row)
        if row.status == IncidentStatus.CLOSED:  # its drafts cannot be issued or dropped until it is reopened
            return task
        return replace(task, verb="下書きの発出または取りやめを行う", button="確認", step_url="")


@register
class MeasuresToDo(TaskSource):
    code, title, order = "measures", "未完了の再発防止策", 102
    verb, button, form = "再発防止策を実施して報告する", "報告", "report_measure"
    actions, counted_in = ("report_measure",), "incident_list"
    detail = "事故{row.incident.receipt_number}"
    due = "due_on"
    calendar, related = Calendar("measures", "再発防止策", 91), ["department__parent", "incident__department__parent"]
    queryset = Measure.objects.promised()
    case_field = "incident"
    is_personal = False

    def task(self, row: Measure) -> Task:
        verb = "本人への通知に代わる措置を実施して報告する" if row.is_substitute else ""
        task = self.line(row, verb=verb, state=("accepted", "未完了"))
        if row.is_substitute:
            task = replace(task, priority=Priority.PROMPT, duty="本人への通知に代わる措置")
        return self.owed_by(row.owner.pk if row.owner else None, task, "措置の実施を督促する")


@register
class ReportsToComplete(TaskSource):
    code, title, order = "open_reports", "追完が必要な確報", 13
    priority = Priority.PROMPT
    verb = "確報で不明とした項目を追完する"
    button = "追完"
    head_action = "view_incident"
    actions, counted_in = ("reopen_incident", "draft_statement"), "incident_list"
    calendar, calendar_name, ordering = ReportsOwed.calendar, "確報の追完：{name}", ["follow_up_on", "pk"]
    is_personal = False

    def rows(self) -> QuerySet:
        return Incident.objects.filter(pk__in=unknown_items().values("statement__incident"))

    def read(self, rows: QuerySet) -> QuerySet:
        ticked = unknown_items().filter(statement__incident=OuterRef("pk"), follow_up_on__isnull=False)
        first = Subquery(ticked.order_by("follow_up_on").values("follow_up_on")[:1])
        return super().read(rows.annotate(follow_up_on=first).select_related("department__parent"))

    def day_of(self, row: Any) -> date | None:
        return cast(date | None, row.follow_up_on)

    def tasks(self, items: list[Incident]) -> list[Task]:
        found = list(unknown_items().filter(statement__incident__in=items).select_related("statement"))
        headings = {row: [one.heading for one in found if one.statement.incident_id == row.pk] for row in items}
        issued = {section.statement.incident_id: section.statement.issued_on for section in found}
        return [
            self.line(row, detail="、".join(headings[row]), since=issued.get(row.pk), duty="確報の追完")
            for row in items
        ]


@register
class CouncilReportsOwed(TaskSource):
    code = "council_reports"
    title = "審議会の資料が必要な事故"
    order = 15
    verb = "審議会への報告を作成する"
    button = "作成"
    actions = ("reopen_incident", "draft_statement")
    roles = [Role.OFFICE]
    counted_in = "incident_list"
    ordering = ["report_due_on", "pk"]
    has_further_steps = True
    is_personal = False

    def rows(self) -> QuerySet:
        return Incident.objects.standing().filter(Exists(items_without_report()))

    def read(self, rows: QuerySet) -> QuerySet:
        return super().read(rows.annotate(report_due_on=report_due_on()))

    def day_of(self, row: Incident) -> date | None:
        return getattr(row, "report_due_on", None)


@register
class PublicationsToDo(TaskSource):
    """Tasks to publish an incident, or to decide how to publish it under the publication policy.

    An incident that is published in a batch with others is shown as waiting until its period has ended.
    """

    code, title, order = "publications", "公表が必要な事故", 14
    verb, button, assumed_days = "決定した事故の公表を行う", "公表", 0
    actions, counted_in, is_computed = ("publish_incident", "accept_incident"), "incident_list", True
    queryset = unpublished(Incident.objects.all())
    arose = first_written(Incident, "publication")
    is_personal = False

    def read(self, rows: QuerySet) -> list[tuple[Incident, Task]]:
        applying = DutyAnswer.objects.filter(incident=OuterRef("pk"), reply=DutyReply.YES)
        rows = rows.annotate(has_heads=Exists(applying), judged_at=first_of(_YES), changed_at=last_written(Incident))
        cases = list(super().read(rows))
        policy = policy_on(self.day)
        judged = [case for case in cases if policy and (case.has_heads or case.status != IncidentStatus.CLOSED)]
        duties = shared_duties(self, judged)
        last = periods(self.day, policy.batch_months if policy else 6)[0].last
        found = []
        for case in cases:
            by_policy = overtaken if case.publication else suggestion
            told = by_policy(case, policy, duties[case]) if case in duties else None
            is_early, since = (case.occurred_on.start or last) > last, case.reportable_on or case.filed_on
            is_unjudged = case.status == IncidentStatus.REPORTED or (told and not told.way)
            url = tab_url(case, "duties") if is_unjudged else reverse("decide_publication", args=[case.pk])
            decide = {"verb": "事故の公表方法を決定する", "button": "決定", "step_url": url}
            if case.publication == Publication.AT_ONCE:
                task = self.line(case)
            elif told and told.way != Publication.BATCH:
                # The policy asks for it from the judgement, or until then from the change that made one necessary.
                since = latest(since, case.judged_at if told.way else case.changed_at)
                task = self.line(case, detail="基準では「直ちに公表」", since=since, **decide)
            elif case.publication:
                task = self.line(case, detail="まとめて公表", step_url=reverse("publish_batch"), is_awaited=is_early)
            elif policy and (
                case.status == IncidentStatus.CLOSED or (case.status == IncidentStatus.OPEN and not is_early)
            ):
                task = self.line(case, detail="基準では「まとめて公表」", is_awaited=is_early, **decide)
            else:
                continue
            if case.publication != Publication.AT_ONCE and not (told and told.way != Publication.BATCH):
                since = _batch_due_from(case, policy.batch_months if policy else 6)
                task = replace(task, since=since, target=since and self.target_from(since, TaskSource.assumed_days))
            found.append((case, task))
        return sorted(found, key=lambda item: item[1].is_awaited)

    def task(self, row: tuple[Incident, Task]) -> Task:
        return row[1]


def _batch_due_from(case: Incident, months: int) -> date | None:
    """Return the date from which the incident is due in the periodic publication, made every `months` months.

    This is the day after the period in which it occurred, or its report date if that is later or the period is unknown.
    """
    occurred_on = case.occurred_on.start
    if occurred_on is None:
        return case.filed_on
    around = periods(occurred_on + timedelta(days=31 * months), months)
    last = min(period.last for period in around if period.last >= occurred_on)
    return latest(last + timedelta(days=1), case.filed_on)


@register
class HeldPublications(TaskSource):
    code = "held_publications"
    title = "公表を保留している事故"
    order = 14
    verb = "保留した公表を見直す"
    button = "見直し"
    form = "decide_publication"
    actions = ("decide_publication",)
    counted_in = "incident_list"
    detail = "公表を保留中"
    due = "held_until"
    calendar = ReportsOwed.calendar
    calendar_name = "公表の保留の見直し：{name}"
    related = ["department__parent"]
    queryset = Incident.objects.standing().filter(held_until__isnull=False)
    is_personal = False

    def task(self, row: Incident) -> Task:
        return self.line(row, is_awaited=row.held_until is not None and self.day < row.held_until)


@register
class NewFactsToReview(Incidents):
    code = "new_facts"
    title = "所管課から追加の報告がある事故"
    order = 11
    priority = Priority.REVIEW
    verb = "所管課からの追加の報告を確認する"
    form = "review_new_facts"
    actions = ("review_new_facts",)
    announces_arrival = False  # the service notifies at once
    queryset = Incident.objects.filter(pk__in=_UNREAD.values("incident"))
    arose = Subquery(_UNREAD.filter(incident=OuterRef("pk")).order_by("pk").values(at=last_written(TimelineEvent))[:1])


@register
class OutdatedTables(TaskSource):
    """Tasks to correct a published yearly table of incidents (年度別一覧) that differs from the current records."""

    code, title, order = "yearly_tables", "現在の記録と異なる年度別一覧", 123
    verb = "公表した一覧を訂正する"
    button = "一覧を訂正"
    actions, counted_in = ("edit_yearly_table",), "incident_list"
    is_computed, memo = True, code
    is_personal = False

    def rows(self) -> QuerySet:
        """Return the published yearly tables of incidents that may be outdated.

        These were saved before the last change to an incident of their fiscal year, or to an incident kind.
        """
        incidents, kinds = self._later_writes()
        return YearlyTable.objects.filter(Exists(incidents) | Exists(kinds), printed__isnull=False)

    def arrival(self, model: type[TrackedModel]) -> Coalesce:
        return Coalesce(*map(first_of, self._later_writes()))

    def _later_writes(self) -> tuple[QuerySet, QuerySet]:
        year, trail = OuterRef(OuterRef("fiscal_year")), Incident.history
        span = Cast(year, CharField()), Concat(Cast(year + 1, CharField()), Value("-04"))
        saved = YearlyTable.history.filter(id=OuterRef(OuterRef("pk"))).order_by("-history_id").values("history_date")
        of_year = trail.filter(id=OuterRef("id"), occurred_on__start__gte=span[0], occurred_on__start__lt=span[1])
        since = trail.filter(Exists(of_year), history_date__gt=saved[:1])
        kinds = IncidentKind.history.filter(history_type="~", history_date__gt=saved[:1])
        return since, kinds

    def probe(self) -> QuerySet:
        return YearlyTable.objects.filter(printed__isnull=False)

    def own_rows(self) -> QuerySet:
        """Return the published yearly tables of incidents that the user may act on, whether outdated or not.

        The check in `rows` searches the audit trail for each year, so `read` runs it only for the years that need it.
        """
        return self.permitted(self.probe(), self.actions)

    def read(self, rows: QuerySet) -> list[YearlyTable]:
        return outdated_yearly_tables(rows.filter(PUBLISHED_TABLES.doubtful()) & self.rows())

    def task(self, row: YearlyTable) -> Task:
        url = reverse("incident_year", query={"year": row.fiscal_year})
        state = "サイト未更新" if awaits_upload("public_incident_year", row.fiscal_year) else "公表中"
        return Task(str(row), url, "公表した後に、事故の内容が変わりました。", ("submitted", state))


@register
class SpreadsToAnswer(TaskSource):
    code, title, order = "spreads", "回答待ちの横展開の照会", 100
    verb, button, form = "同様の事故の有無を回答する", "回答", "answer_spread"
    actions = ("answer_spread",)
    counted_in, list_url = "spread_answer_list", reverse_lazy("spread_answer_list")
    name = "{row.spread.title}"
    detail = "{row.name}"
    due = "spread__due_on"
    calendar, related = _SPREADS, ["spread", "department__parent"]
    queryset = SpreadAnswer.objects.waiting()
    is_personal = False

    def task(self, row: SpreadAnswer) -> Task:
        return self.line(row, case=case_key_of(row.spread, "incident"))


@register
class SpreadsUnderWay(TaskSource):
    code, title, order = "spreads_under_way", "実施中の横展開", 101
    late_verb, late_button = "横展開の回答を督促する", "督促"
    actions = ("close_spread",)
    counted_in, list_url = None, reverse_lazy("spread_list", query={"status": SpreadStatus.OPEN})
    name = "{row.title}"
    detail = "未回答 {row.waiting}／{row.asked}件"
    calendar_name = "{name}の締切り"
    due, calendar = "due_on", _SPREADS
    queryset = Spread.objects.filter(status=SpreadStatus.OPEN)
    case_field = "incident"
    is_personal = False

    def read(self, rows: QuerySet) -> QuerySet:
        counted = rows.annotate(asked=Count("answers"), waiting=Count("answers", filter=Q(answers__reply="")))
        return super().read(counted)

    def task(self, row: Any) -> Task:
        form = reverse("remind_spread" if row.waiting else "close_spread", args=[row.incident_id, row.pk])
        done = {"detail": f"未回答 0／{row.asked}件", "verb": "横展開を締め切る", "button": "締切り"}
        return self.line(row, step_url=form, **{} if row.waiting else done)
