"""The steps for the reports to the Commission."""

from collections.abc import Iterator
from dataclasses import replace

from incidents.cases.step_helpers import FOLLOW_UP, INTERIM, PAPERS, StepParts
from incidents.duties.clocks import Deadline
from incidents.duties.steps import wait_for_facts
from incidents.follow_up_notices.sent_notices import logs_of
from incidents.follow_up_notices.snapshots import compare
from incidents.models import LEAK_REPORTS, Audience, StatementKind
from nerima_core.common.breach_rules import Law
from nerima_core.common.wareki import month_day
from nerima_core.dispatches.forms import ALREADY_SENT, ISSUING
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.web.steps import Step, StepLink

_REPORT = "個人情報保護委員会への{}"
_VOLUNTARY = "確報の前に、任意で報告します。"


class ReportSteps(StepParts):
    def _reports(self, kind: StatementKind) -> Iterator[Step]:
        title = _REPORT.format(PAPERS[kind])
        owed = [deadline for deadline in self.duties.deadlines if deadline.kind == kind]
        for deadline in owed:
            law = "" if len(owed) == 1 else f"（{deadline.law.label}）"
            step = self._report(title + law, deadline)
            running = [other.kind for other in self.duties.running if other.law == deadline.law]
            if kind == StatementKind.FINAL and running == [kind]:
                step = replace(step, note=step.note + self._unreported(deadline.law))
                yield from self._with_interim_report(step, deadline.law, law)
            elif kind == StatementKind.FINAL and StatementKind.PROMPT in running and step.button and not step.paper:
                query = f"?{ISSUING}={ALREADY_SENT}&kind={kind}&law={deadline.law}"
                links = self._links("既に提出した", "draft_statement", query)
                yield replace(step, note=f"{step.note}速報の後に作成します。", button=None, links=links)
            else:
                yield step
        due = next((deadline.last for deadline in self.duties.awaited if deadline.kind == kind), None)
        yield from (sent := list(self._sent_without_duty(kind)))
        is_followed_up = any(follow_up.kind == kind for follow_up in self.duties.follow_ups)
        # The report under the guideline replaces the prompt and final reports only once every criterion (号) is ruled
        # out.
        if not (owed or sent or is_followed_up) and (due or not self.duties.guideline_report):
            step = self._undecided(title, due)
            if kind == StatementKind.FINAL and due and self.incident.is_wrongful is not False:
                step = replace(step, note=f"{step.note}不正の目的の号に該当すると判定した後は、期限が60日になります。")
            # While the deadline may be running, judging the duty comes before a voluntary report, unless it awaits
            # facts.
            is_free = not due or wait_for_facts(self.duties)
            if kind == StatementKind.PROMPT and is_free and "draft_statement" in self.may:
                url = f"{self._url('draft_statement')}?kind={kind}&law={self.duties.scope.laws[0]}&is_voluntary=1"
                step = replace(step, links=[StepLink("任意で報告", url)])
            yield step

    def _with_interim_report(self, final: Step, law: Law, law_words: str = "") -> Iterator[Step]:
        """Yield the `final` step, with a link to a voluntary interim report (続報), or after that report's step if it
        is started.

        No law requires a report between the prompt report (速報) and the final report (確報), so it is not a task.
        """
        kind = StatementKind.PROMPT
        title = _REPORT.format(f"続報{law_words}")
        if begun := self._begun(title, _VOLUNTARY, kind, law):
            yield from (begun, final)
        elif "draft_statement" in self.may:
            yield replace(final, links=[*final.links, self.interim_link(law)])
        else:
            yield final

    def interim_link(self, law: str) -> StepLink:
        return StepLink("確報の前に続報を出す", f"{self.incident.get_absolute_url()}?{INTERIM}={law}")

    def interim_step(self, law: str) -> Step:
        """Return the step that drafts a voluntary interim report (続報), for a user who has followed its link."""
        return self._to_send(_REPORT.format(FOLLOW_UP), _VOLUNTARY + self._unreported(law), StatementKind.PROMPT, law)

    def _unreported(self, law: str) -> str:
        """Return a sentence that lists what has changed since the last report under `law`, or "" if nothing has."""
        log = logs_of((self.incident.pk,))[self.incident.pk]
        if (last := log.last_to(Audience.STATE, law)) is None:
            return ""
        changes = [
            f"{change.label}（{change.before or '不明'}→{change.after}）" if change.name == "figures" else change.label
            for change in compare(last.snapshot, log.present_snapshot(self.incident))
        ]
        if {head.code for head in self.duties.found} - set(last.snapshot.coverage.heads):
            changes.append("該当する号")
        return f"まだ報告していないこと：{'、'.join(changes)}。" if changes else ""

    def _sent_without_duty(self, kind: StatementKind) -> Iterator[Step]:
        """Yield completed steps for reports of this kind that were sent under a law that does not currently require
        one.
        """
        asking = [deadline.law for deadline in self.duties.deadlines]
        if self.duties.guideline_report:
            asking.append(Law.MY_NUMBER)
        for law in Law:
            days = [row.sent_on for row in self._papers(PaperStatus.ISSUED, [kind], law) if row.sent_on]
            if days and law not in asking:
                title = _REPORT.format(PAPERS[kind])
                yield self._sent(title if law == Law.ACT else f"{title}（{law.label}）", min(days), [kind], law)

    def _report(self, title: str, deadline: Deadline) -> Step:
        if deadline.met_on:
            kind = StatementKind.FINAL if deadline.is_met_by_final else deadline.kind
            return self._sent(title, deadline.met_on, [kind], deadline.law)
        note = f"{month_day(deadline.last)}まで{'が目安' if deadline.first else ''}。"
        if not deadline.first and not self.incident.cause:
            note += "原因と再発防止策の入力が必要です。"
        return replace(self._to_send(title, note, deadline.kind, deadline.law), due=deadline.last)

    def _follow_ups(self) -> Iterator[Step]:
        for follow_up in self.duties.follow_ups:
            title = _REPORT.format(f"{follow_up.label}（{follow_up.law.label}）")
            note = f"まだ報告していないこと：{follow_up.words}。{follow_up.why_undated}"
            step = self._to_send(title, note, follow_up.kind, follow_up.law, follow_up.label)
            if follow_up.why_undated:
                yield from self._with_interim_report(step, follow_up.law, f"（{follow_up.law.label}）")
            else:
                yield replace(step, links=[*step.links, *self._waiver_links]) if follow_up.can_be_waived else step

    def _guideline_report(self) -> Iterator[Step]:
        if (report := self.duties.guideline_report) is None:
            return
        title = _REPORT.format("報告（特定個人情報）")
        if report.met_on:
            yield self._sent(title, report.met_on, LEAK_REPORTS, Law.MY_NUMBER)
        else:
            note = "特定個人情報の漏えい等は、各号に該当しない場合も報告します。"
            yield self._to_send(title, note, StatementKind.PROMPT, Law.MY_NUMBER)
