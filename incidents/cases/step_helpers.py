"""Shared helpers that build an incident's steps: their buttons, their links and the status of their documents."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cached_property

from django.urls import reverse

from incidents.duties.standing import Duties
from incidents.follow_up_notices.updates import Update, updates_of
from incidents.models import Incident, IncidentStatus, PublicationPolicy, Statement, StatementKind
from incidents.public_explanation.status import ExplanationStatus, explanation_status
from incidents.public_explanation.steps import explanation_button, outward_documents_due
from incidents.public_explanation.versions import OUTWARD_KINDS
from nerima_core.common.breach_rules import ARTICLE_68_EXEMPTIONS
from nerima_core.common.municipality import localize
from nerima_core.common.regime import Body
from nerima_core.common.wareki import format_date, month_day
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.steps import UNDER_WAY, paper_step
from nerima_core.web.steps import Button, Step, StepLink

PAPERS = {
    StatementKind.PROMPT: "速報",
    StatementKind.FINAL: "確報",
    StatementKind.NOTICE: "通知文",
    StatementKind.PRESS_RELEASE: "プレスリリース",
    StatementKind.COUNCIL_REPORT: "審議会への報告",
}
FOLLOW_UP = "続報"
INTERIM = "interim"  # query parameter: the law under which the page opens the form of an interim report (続報)


def tab_url(incident: Incident, tab: str) -> str:
    """Return the URL of one tab of the incident's page."""
    return f"{incident.get_absolute_url()}?tab={tab}"


def paper_url(incident: Incident, statement: Statement) -> str:
    """Return the URL of the incident's page with this document shown beside the steps."""
    return f"{incident.get_absolute_url()}?paper={statement.pk}"


def _name_of(paper: Statement) -> str:
    return FOLLOW_UP if paper.is_interim_report else PAPERS[StatementKind(paper.kind)]


@dataclass(frozen=True)
class StepParts:
    """Base class with the data and helpers for building an incident's steps as of today.

    `incident` must have `shares` and `counts` loaded. `may` contains the actions that the user is permitted.
    """

    incident: Incident
    duties: Duties
    statements: Sequence[Statement]
    policy: PublicationPolicy | None
    may: Collection[str]

    def _url(self, action: str) -> str:
        return reverse(action, args=[self.incident.pk])

    def _button(self, label: str, action: str, *, post: bool = False) -> Button | None:
        return Button(label, self._url(action), post=post) if action in self.may else None

    def _links(self, label: str, action: str, query: str = "") -> list[StepLink]:
        return [StepLink(label, self._url(action) + query)] if action in self.may else []

    @cached_property
    def _standing(self) -> ExplanationStatus:
        return explanation_status(self.incident)

    @cached_property
    def _owed_updates(self) -> list[Update]:
        return updates_of(self.incident, self.duties, standing=self._standing)

    @cached_property
    def _awaiting_explanation(self) -> list[str]:
        """The kinds of the documents that are due, and that the user cannot draft until the explanation is ready."""
        if "confirm_account" not in self.may or self._is_closed:
            return []
        under_way = {row.kind for row in self.statements if row.stage in UNDER_WAY}
        due = outward_documents_due(self.incident, self.duties)
        return [kind for kind in due if kind not in under_way and not self._standing.is_ready(kind)]

    def _after_account(self, button: Button | None, kind: str = "") -> Button | None:
        """Return `button`, or one to confirm the incident's public explanation (対外説明) if that is not ready yet.

        `button` is kept if it is None, or if the user may not confirm the explanation.
        """
        if button is None or self._standing.is_ready(kind) or "confirm_account" not in self.may:
            return button
        return explanation_button(self.incident, self._standing, kind)

    @property
    def _is_closed(self) -> bool:
        return self.incident.status == IncidentStatus.CLOSED

    @property
    def _waiting(self) -> str:
        """The note that explains a missing button: the privacy office performs this step."""
        is_accepted = self.incident.status != IncidentStatus.REPORTED
        return localize("情報公開課が行います。" if is_accepted else "受付後に、情報公開課が行います。")

    @property
    def _waiver_links(self) -> list[StepLink]:
        return self._links("相違の確認・行わない場合", "waive_update")

    def _with_assembly_note(self, step: Step) -> Step:
        """Note on the step that the municipal assembly's own ordinance may require it, if the incident is the
        assembly's.

        The national Act does not cover the assembly.
        """
        hint = ARTICLE_68_EXEMPTIONS[Body.ASSEMBLY]
        if hint not in self.duties.scope.outside_68 or self.duties.is_before_the_law:
            return step
        return replace(step, note="。".join(filter(None, [step.note.removesuffix("。"), hint])))

    def _undecided(self, title: str, due: date | None = None) -> Step:
        """Return a placeholder for an incident's step that is needed only if the incident must be reported.

        It is marked as not needed once the reporting duty is ruled out or the incident is closed.
        """
        if self._is_closed or self.duties.is_before_the_law or (self.duties.questions and not self.duties.unsettled):
            return self._with_assembly_note(Step(title, unneeded=True))
        return Step(title, note="報告義務に該当する場合に行います。", due=due)

    def _papers(self, status: str, kinds: Collection[str], law: str) -> list[Statement]:
        return [row for row in self.statements if row.status == status and row.kind in kinds and row.law == law]

    def _sent(self, title: str, day: date, kinds: Collection[str], law: str = "") -> Step:
        """Return an incident's step marked as done, with links to the documents of these `kinds` that were sent.

        It links to the last document, and separately to each follow-up (続報) to a prompt report (速報).
        """
        sent = [row for row in self._papers(PaperStatus.ISSUED, kinds, law) if row.sent_on]
        links = []
        for row in [row for row in sent if not row.is_interim_report][-1:]:
            pdf = reverse("print_statement", args=[self.incident.pk, row.pk])
            links = [self._sent_link(row, day), StepLink("PDF出力", pdf)]
        links += [self._sent_link(row, None) for row in sent if row.is_interim_report]
        return Step(title, done=True, note=f"{month_day(day)}送付", links=links)

    def _sent_link(self, paper: Statement, said_day: date | None) -> StepLink:
        day = f"（{month_day(paper.sent_on)}送付）" if paper.sent_on and paper.sent_on != said_day else ""
        return StepLink(f"発出した{_name_of(paper)}{day}", paper_url(self.incident, paper))

    def _begun(self, title: str, note: str, kind: StatementKind, law: str = "") -> Step | None:
        """Return the step for a voluntary document that the office has started, or None if there is none.

        The step stays optional until the document is in the approval or sending process.
        """
        papers = [row for row in self.statements if (row.kind, row.law) == (kind, law)]
        is_under_way = any(row.stage in UNDER_WAY for row in papers)
        if not is_under_way and all(row.status != PaperStatus.DRAFT for row in papers):
            return None
        return replace(self._to_send(title, note, kind, law), optional=not is_under_way)

    def _to_send(self, title: str, note: str, kind: StatementKind, law: str = "", name: str = "") -> Step:
        """Return the step that drafts, issues or sends a document. `name` replaces its kind's name on the buttons."""
        begun = [row for row in self.statements if (row.kind, row.law) == (kind, law) and row.stage in UNDER_WAY]
        for row in begun[-1:]:
            issue = reverse("issue_statement", args=[row.incident_id, row.pk]) if "draft_statement" in self.may else ""
            shown = {"paper": name or _name_of(row), "url": row.get_absolute_url(), "issue_url": issue}
            step = paper_step(Step(title, note=note, paper=row), row.stage, row.dispatch_key, **shown)
            return replace(step, links=[replace(link, url=paper_url(self.incident, row)) for link in step.links])
        if "draft_statement" not in self.may:
            return Step(title, note=f"{note}{self._waiting}")
        if kind == StatementKind.FINAL and self.duties.undecided:
            note += "確報は、全ての号を判定した後に発出できます。"
            return Step(title, note=note)
        if kind in OUTWARD_KINDS and not self._standing.is_ready(kind):
            has_own_step = kind in self._awaiting_explanation
            button = None if has_own_step else explanation_button(self.incident, self._standing, kind)
            return Step(title, note=f"{note}先に、対外説明を確定します。", button=button)
        if drafts := self._papers(PaperStatus.DRAFT, [kind], law):
            url = reverse("complete_statement", args=[self.incident.pk, drafts[-1].pk])
            button = Button(f"{name or _name_of(drafts[-1])}を確認して発出", url)
            return Step(title, note=f"{note}下書きは作成済みです。", button=button, paper=drafts[-1])
        today = format_date(self.duties.day)
        fields = {"kind": kind, "law": law, "paper_day": today, "lead_on": "1"}
        is_interim = kind == StatementKind.PROMPT and any(row.law == law and row.sent_on for row in self.statements)
        name = name or (FOLLOW_UP if is_interim else PAPERS[kind])
        button = Button(f"{name}を作成", self._url("draft_statement"), post=True, fields=fields)
        return Step(title, note=note, button=button)
