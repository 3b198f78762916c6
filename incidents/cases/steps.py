"""Builds an incident's list of steps (対応の手順) from the rules that its services enforce and the
user's permissions.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from django.urls import reverse

from incidents.cases import missing_fields
from incidents.cases.related_steps import earlier_day_steps, other_organ_steps, spread_steps, subcontractor_steps
from incidents.cases.step_helpers import FOLLOW_UP, PAPERS, tab_url
from incidents.duties.notice_steps import NoticeSteps
from incidents.duties.report_steps import ReportSteps
from incidents.duties.steps import judgement_url, needs_review, review_note, wait_for_facts
from incidents.follow_up_notices.updates import REVIEW
from incidents.models import (
    LEAK_REPORTS,
    Audience,
    IncidentStatus,
    Publication,
    StatementKind,
)
from incidents.public_explanation.steps import explanation_button, explanation_step
from incidents.publication.release_steps import PublicationSteps
from incidents.simple_cases.conditions import is_plain, looks_plain
from incidents.timeline.steps import new_fact_steps
from nerima_core.common.breach_rules import Law, ReportCriterion
from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date, month_day
from nerima_core.web.steps import Button, PendingEvent, Step, StepLink


class IncidentProgress(ReportSteps, NoticeSteps, PublicationSteps):
    def steps(self) -> list[Step]:
        """Return the incident's steps in the usual order of work.

        A cancelled incident shows only the reports already sent and the steps that retract what was announced.
        """
        if self.duties.is_cancelled:
            sent = [step for kind in LEAK_REPORTS for step in self._sent_without_duty(kind)]
            return [*sent, *self._follow_ups(), *self._updates(Audience.PERSONS, Audience.PRESS)]
        if self._awaits_the_office:
            return self._steps_awaiting_office()
        if "accept_incident" in self.may and is_plain(self.incident, self.duties):
            return self._plain_or_ordinary()
        closing = self._closing()
        further_notices = list(self._updates(Audience.PERSONS, Audience.PRESS))
        publication = self._publication()
        further_reports = list(self._updates(Audience.STATE))
        account = list(self._account())
        new_facts = list(new_fact_steps(self.incident, self.may))
        if self._is_closed and not closing.done:  # a legal duty needs the incident reopened, so that step comes first
            new_facts = [replace(step, optional=True) for step in new_facts]
            account = [replace(step, optional=True) for step in account]
            further_notices = [replace(step, optional=True) for step in further_notices]
            publication = replace(publication, optional=True)
            further_reports = [replace(step, optional=True) for step in further_reports]
        # The main steps keep their numbers, whichever other steps come and go between them.
        return [
            *_numbered(1, self._acceptance()),
            *self._department_steps(),
            *new_facts,
            *earlier_day_steps(self.incident, self.may),
            *_numbered(2, self._with_assembly_note(self._judgement())),
            *other_organ_steps(self.incident, self.duties, self.may),
            *self._severity(),
            *_numbered(3, *self._reports(StatementKind.PROMPT), *self._guideline_report()),
            *_numbered(4, *account),
            *_numbered(5, self._notice()),
            *self._release(),
            *further_notices,
            *_numbered(6, publication),
            *_numbered(7, *self._reports(StatementKind.FINAL)),
            *self._follow_ups(),
            *further_reports,
            *self._council_report(),
            *subcontractor_steps(self.incident, self.may),
            *spread_steps(self.incident, self.may),
            *_numbered(8, closing),
        ]

    @property
    def _awaits_the_office(self) -> bool:
        """Whether the incident is reported and looks simple, but the user may not accept it, as the
        privacy office can.
        """
        is_reported = self.incident.status == IncidentStatus.REPORTED
        return is_reported and "accept_incident" not in self.may and looks_plain(self.incident, self.duties)

    def _steps_awaiting_office(self) -> list[Step]:
        wait = PendingEvent(localize("情報公開課の確認を待っています"))
        note = "報告の内容では、個人情報保護委員会への報告は不要です。"
        additions = [replace(step, title=f"{step.title}（任意）", optional=True) for step in self._department_steps()]
        return [Step("受付", note=note, wait=wait), *additions]

    def _plain_or_ordinary(self) -> list[Step]:
        """Return the steps for a simple incident: review and close on one page, or optionally accept for the usual
        procedure.
        """
        settle = Button("確認して終了", self._url("settle_incident"))
        ordinary = "直ちに公表する場合や通知文を出す場合は、受付をして通常の手順で進めます。"
        return [
            Step("確認と終了", note="報告の内容では、いずれの号にも該当しません。", button=settle),
            replace(self._acceptance(), optional=True, note=ordinary),
        ]

    def _acceptance(self) -> Step:
        incident = self.incident
        known, filed = incident.first_known_on.told(), incident.filed_on
        told = [f"{known}発覚" if known else ""]
        if filed:
            began = incident.first_known_on.start
            is_same_year = began is not None and began.year == filed.year
            told.append(f"{month_day(filed) if is_same_year else format_date(filed)}報告")
        note = "、".join(filter(None, told))
        if incident.status != IncidentStatus.REPORTED:
            return Step("受付", done=True, note=note)
        button = self._button("受付", "accept_incident", post=True)
        if button is None:
            return Step("受付", note=localize("情報公開課の受付を待っています。"))
        return Step("受付", note=note, button=button)

    @property
    def _quick_close_links(self) -> list[StepLink]:
        if "cancel_incident" not in self.may or not looks_plain(self.incident, self.duties):
            return []
        return [StepLink("1画面で確認して終了", self._url("settle_incident"))]

    def _department_steps(self) -> Iterator[Step]:
        """Yield the reporting department's steps: entering the timeline and the preventive measures."""
        if "edit_timeline" not in self.may or "cancel_incident" in self.may:
            return
        yield Step(
            "経緯の入力",
            optional=self.duties.is_free,
            done=self.incident.events.in_use().exists(),
            note="発生から現在までの経過と対応を、時系列で入力します。",
            button=self._button("経緯を入力", "edit_timeline"),
        )
        yield Step(
            "再発防止策の入力",
            done=self.incident.measures.in_use().exists(),
            button=self._button("再発防止策を入力", "edit_measures"),
        )

    def _judgement(self) -> Step:
        duties, title = self.duties, "報告義務の判定"
        details = [StepLink("判定の内容", tab_url(self.incident, "duties"))]
        if duties.is_before_the_law and not duties.strays:
            return Step(title, unneeded=True, note="報告義務の施行前の事故です。", links=details)
        if not duties.answerable:
            button = self._button("発覚日を入力", "edit_incident")
            return Step(title, unneeded=self._is_closed, note=duties.knowing.words, button=button)
        links = self._links("発覚日を入力", "edit_incident") if duties.lacks_the_day else []
        if not duties.unsettled and not needs_review(duties):
            return Step(title, done=True, note=_criteria_note(duties.found), links=[*details, *links])
        # A report or notice that is already required does not wait for the remaining criteria (号) to be judged.
        is_urgent = duties.notice.is_open or any(one.kind == StatementKind.PROMPT for one in duties.running)
        step = Step(title, optional=is_urgent or self._is_closed, links=links, button=self._judge("報告義務を判定"))
        if needs_review(duties):  # new answers would invalidate a document that was prepared first
            return replace(step, note=review_note(duties), optional=self._is_closed)
        if wait := wait_for_facts(duties):
            optional = step.optional or self._cannot_wait
            return replace(step, wait=wait, button=self._judge("調査の結果が分かった"), optional=optional)
        if self.incident.status == IncidentStatus.OPEN:
            step = replace(step, links=[*links, *self._quick_close_links])
        return replace(step, note="報告された内容から判定します。" if step.button else self._waiting)

    def _judge(self, label: str) -> Button | None:
        return Button(label, judgement_url(self.incident, self.duties)) if "answer_duties" in self.may else None

    @property
    def _cannot_wait(self) -> bool:
        """Whether the incident has a report or publication due that must not wait for the investigation's result.

        That result may stay unknown for weeks.
        """
        return self.duties.lacks_guideline_report or self._is_due_to_publish

    def _severity(self) -> Iterator[Step]:
        if (severity := self.duties.severity) is None:
            return
        if severity.is_serious is None and any(head.law == Law.MY_NUMBER for head in self.duties.undecided):
            return  # the answers on the reporting duty usually decide the severity
        words = {True: "重大事故に該当します。評価書の修正と提出が必要です。", False: "重大事故に該当しません。"}
        is_done = severity.is_serious is not None
        yield Step(
            "重大事故の判定",
            done=is_done,
            optional=True,
            note=severity.why if severity.is_serious is None else words[severity.is_serious],
            button=None if is_done else self._button("重大事故を判定", "settle_severity"),
        )

    def _account(self) -> Iterator[Step]:
        must_review = "confirm_account" in self.may and any(update.audience == REVIEW for update in self._owed_updates)
        is_withheld = self.incident.publication == Publication.WITHHELD and not self._standing.version
        if must_review or ("confirm_account" in self.may and not (is_withheld and self._is_closed)):
            step = explanation_step(self.incident, self._standing, must_review=must_review)
            if kinds := self._awaiting_explanation:
                button = explanation_button(self.incident, self._standing, kinds[0])
                note = f"{PAPERS[StatementKind(kinds[0])]}に必要な項目を追加します。" if step.done else step.note
                step = Step(step.title, note=note, button=button)
            yield step

    def _updates(self, *audiences: Audience) -> Iterator[Step]:
        """Yield a step for each of `audiences`, such as the press, that should be told that the incident's facts
        changed.

        Updates that are a legal duty are left out. A user without the `waive_update` permission gets no steps.
        """
        if "waive_update" not in self.may:
            return
        for update in self._owed_updates:
            if update.audience not in audiences or update.is_duty:
                continue
            if update.is_waived:
                note = f"行わない理由：{update.waiver}" if update.waiver else "行わないことに決定しています。"
                step = Step(update.title, unneeded=True, note=note)
            elif update.is_cancellation:
                url = f"{self._url('edit_tellings')}?audience={update.audience}"
                step = Step(update.title, note=update.note, button=Button("連絡を記録", url))
            elif update.to_post:
                url = reverse("post_release", args=[update.to_post.incident_id, update.to_post.pk])
                step = Step(update.title, note=update.note, button=Button("続報を公表ページに掲載", url))
            elif self._is_closed:
                step = Step(update.title, note=update.note, button=self._button("対応中に戻す", "reopen_incident"))
            else:
                name = FOLLOW_UP if update.audience == Audience.STATE else ""
                step = self._to_send(update.title, update.note, StatementKind(update.kind), update.law, name)
            calls = []
            if update.audience == Audience.PERSONS and step.is_open and not update.is_cancellation:
                calls = self._links("電話・訪問で伝えた", "edit_tellings", f"?audience={Audience.PERSONS}")
            yield replace(step, links=[*step.links, *calls, *self._waiver_links])

    def _council_report(self) -> Iterator[Step]:
        """Yield the step to write the report to the council, if the incident is on an upcoming agenda without one."""
        due = getattr(self.incident, "council_report_due_on", None)
        if due is None or "confirm_account" not in self.may:
            return
        kind = StatementKind.COUNCIL_REPORT
        step = Step(PAPERS[kind], note="審議会の議題になっています。発出すると、会議の資料になります。")
        if self._is_closed:
            fields = {"reason": "審議会への報告の作成のため"}
            reopen = Button("対応中に戻して報告を作成", self._url("reopen_incident"), post=True, fields=fields)
            step = replace(step, button=self._after_account(reopen, kind))
        else:
            step = self._to_send(step.title, step.note, kind)
        yield replace(step, due=due)

    def _closing(self) -> Step:
        incident, title = self.incident, "終了"
        if self._is_closed:
            # An incident that was imported as closed has no answers on the reporting duty, so it is not asked to
            # reopen.
            if self.duties.open_points and any(question.answer for question in self.duties.questions):
                note = f"終了していますが、つぎの対応が必要です：{'、'.join(self.duties.open_points)}"
                return Step("対応の再開", note=note, button=self._button("対応中に戻す", "reopen_incident"))
            return Step(title, done=True)
        facts = missing_fields.for_closing(incident, self.duties)
        note = f"{'、'.join(facts.values())}の入力が必要です。" if facts else ""
        url = f"{self._url('edit_incident')}?only={missing_fields.CLOSING}"
        ask = Button("不足項目を入力", url) if facts and "edit_incident" in self.may else None
        if len(self.duties.open_points) > self.duties.lacks_the_day:
            links = [StepLink(ask.label, ask.url)] if ask else []
            return Step(title, note=f"判定、報告および通知の完了後に終了できます。{note}", links=links)
        if facts:
            return Step(title, note=note, button=ask)
        button = self._button("対応を終了", "close_incident")
        return Step(title, note="" if button else self._waiting, button=button)


def _numbered(number: int, *steps: Step) -> list[Step]:
    return [replace(step, number=number) for step in steps]


def _criteria_note(heads: Sequence[ReportCriterion]) -> str:
    if not heads:
        return "いずれの号にも非該当"
    return f"{'、'.join(f'{head.article}（{head.words}）' for head in heads)}に該当"
