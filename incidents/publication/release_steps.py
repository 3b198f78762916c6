"""The steps for an incident's publication and its press release."""

from collections.abc import Iterator
from dataclasses import replace

from django.urls import reverse

from incidents.cases.step_helpers import PAPERS, StepParts
from incidents.models import Publication, StatementKind
from incidents.public_explanation.audience_texts import PUBLIC
from incidents.publication import publishing
from incidents.publication.publishing import is_published
from incidents.publication.steps import batch_wait, hold_step, hold_url
from nerima_core.common.publication import pending_note
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.web.steps import Button, Step, StepLink


class PublicationSteps(StepParts):
    @property
    def _is_due_to_publish(self) -> bool:
        return publishing.is_due_at_once(self.incident, self.policy, self.duties)

    @property
    def _owes_decision(self) -> bool:
        return self.policy is not None and publishing.is_undecided(self.incident)

    def _release(self) -> Iterator[Step]:
        """Yield a completed step for the press release if one was sent.

        Until then it is part of the publication step (公表).
        """
        kind = StatementKind.PRESS_RELEASE
        if days := [row.sent_on for row in self._papers(PaperStatus.ISSUED, [kind], "") if row.sent_on]:
            yield self._sent(PAPERS[kind], max(days), [kind])

    def _announcement(self, step: Step) -> Step:
        """Return the publication step (公表) of an incident that must be published at once, with its next action.

        That is normally to send a press release, which also records the publication date.
        """
        if any(row.sent_on for row in self._papers(PaperStatus.ISSUED, [StatementKind.PRESS_RELEASE], "")):
            button = self._after_account(self._button("公表日を登録", "publish_incident"))
            return replace(step, note="発表済みですが、公表ページには掲載していません。", button=button)
        without_release = self._links("発表せずに公表日を登録", "publish_incident")
        if self._is_closed:
            fields = {"reason": "プレスリリースの作成のため"}
            reopen = Button(
                "対応中に戻してプレスリリースを作成", self._url("reopen_incident"), post=True, fields=fields
            )
            note = "直ちに公表することに決定しています。終了した事故の書類は、対応中に戻して作成します。"
            button = reopen if "reopen_incident" in self.may else None
            return replace(step, note=note, links=without_release, button=button)
        release = self._to_send(
            step.title,
            "発表すると、概要を公表ページにも掲載します。",
            StatementKind.PRESS_RELEASE,
        )
        return replace(release, is_urgent=step.is_urgent, links=[*release.links, *without_release])

    def _publication(self) -> Step:
        incident = self.incident
        title = "公表"
        if any(update.audience == PUBLIC and update.is_task for update in self._owed_updates):
            note = "公表した後に、対外説明が変わりました。公表ページは、訂正を公表するまで変わりません。"
            button = self._after_account(self._button("公表内容を訂正", "decide_publication"))
            return Step("公表内容の訂正", note=note, links=self._waiver_links, button=button, is_urgent=True)
        if is_published(incident):
            return self._published(title)
        if incident.held_until:
            return hold_step(incident, incident.held_until, self.duties, may_decide="decide_publication" in self.may)
        if incident.publication == Publication.WITHHELD:
            return Step(title, unneeded=True, note="公表しないことに決定しています。")
        # Publication does not block closing. It precedes the final report (確報) only if it is due at once.
        duties = self.duties
        is_due = self._is_due_to_publish
        step = Step(
            title,
            optional=not is_due and (bool(duties.open_points) or (self._is_closed and not self._owes_decision)),
            is_urgent=is_due,
        )
        decide = self._button("公表方法を決定", "decide_publication")
        if changed := publishing.overtaken(incident, self.policy, self.duties):
            return replace(step, note=f"公表方法の見直しが必要です。{changed.why}", button=decide)
        if incident.publication == Publication.BATCH:
            wait = batch_wait(incident, self.policy, duties.day)
            links = [StepLink("一括公表", reverse("publish_batch"))] if decide and not wait else []
            links += self._links("直ちに公表する場合", "decide_publication")
            return replace(step, note="期間の終了後に、一括して公表します。", links=links, wait=wait)
        if incident.publication == Publication.AT_ONCE:
            return self._announcement(step)
        told = publishing.suggestion(incident, self.policy, self.duties)
        note = f"公表基準では「{told.way.label}」です。" if told and told.way else ""
        if decide and is_due:
            # The final report (確報) states how the incident is published, so this one-click decision comes before it.
            fields = {"publication": Publication.AT_ONCE, "lock": incident.lock}
            at_once = Button("「直ちに公表」に決定", decide.url, post=True, fields=fields)
            links = [StepLink("公表を保留", hold_url(incident)), StepLink(decide.label, decide.url)]
            return replace(step, note=note, links=links, button=at_once)
        return replace(step, note=note if decide else f"{note}{self._waiting}", button=decide)

    def _published(self, title: str) -> Step:
        """Return the completed publication step, with a link to the public page or a note on why it is
        not shown yet.
        """
        incident = self.incident
        note = f"{incident.published_on.told()}公表"
        if self.policy is None:
            url = reverse("create_master", args=["publication-policies"], query={"next": incident.get_absolute_url()})
            is_office = "reopen_incident" in self.may or "cancel_incident" in self.may
            note += "。事故の公表の基準を登録するまで、公表ページには掲載しません。"
            return Step(title, done=True, note=note, links=[StepLink("公表の基準を登録", url)] if is_office else [])
        if (last := incident.published_on.end) is None or last > self.duties.day:
            return Step(title, done=True, note=f"{note}。公表日の経過後に、公表ページに掲載します。")
        note += pending_note("public_entry", "incidents", incident.token)
        url = reverse("public_entry", args=["incidents", incident.token])
        links = [StepLink("公表ページ", url)]
        releases = self._papers(PaperStatus.ISSUED, [StatementKind.PRESS_RELEASE], "")
        if releases and "decide_publication" in self.may:
            links.append(StepLink("プレスリリースの掲載", f"{releases[-1].get_absolute_url()}#posting"))
        return Step(title, done=True, note=note, links=links)
