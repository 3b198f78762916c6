"""The shared context for building a request's steps: its rows, loaded once, and the buttons that the user may use."""

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date
from functools import cached_property
from typing import Any

from django.urls import reverse

from disclosures.cases import prefetches
from disclosures.cases.services.closing import AwaitedExecution, awaited_executions
from disclosures.deadlines.notice_dates import ACTS, is_of_earlier_term
from disclosures.deadlines.renewals import renewals_of
from disclosures.execution.handover_plans import HandoverPlan, plans_of
from disclosures.letters.subjects import Subject, course_subjects
from disclosures.models import DisclosureRequest, Letter, LetterKind, RequestStatus
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import UNDELIVERED, Status
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.steps import UNDER_WAY, paper_step
from nerima_core.organization.municipality import organ_name
from nerima_core.web.steps import Button, Step, StepLink

TO_EDITOR = "edit"  # `?then=` value that opens the new draft on the case page


def day_text(day: date) -> str:
    """Format a date with its weekday, for a step's note."""
    return format_date(day, "weekday")


class RequestProgress:
    """A disclosure request's related rows and the user's allowed actions, for building its page's steps and links."""

    def __init__(self, case: DisclosureRequest, may: Collection[str], today: date, compares: bool = True) -> None:
        """Load the request's rows. `may` has the actions that the user is allowed.

        `compares` enables checks whose queries are too costly for a list, such as comparing submitted drafts with the
        current facts.
        """
        self.case, self.may, self.today, self.compares = case, may, today, compares
        self.is_open = case.status == RequestStatus.OPEN
        self.is_closed = case.status == RequestStatus.CLOSED
        self.outcomes, self.appeals = self.rows("outcomes"), self.rows("appeals")
        self.letters: list[Letter] = [
            one for one in prefetches.all_rows(case, "letters") if one.stage not in (Status.DROPPED, Status.CANCELLED)
        ]
        # Without either, nothing can be disclosed, paid for or corrected, so those queries are skipped.
        self.has_outcome_or_appeal = bool(self.outcomes or self.appeals)
        self._subjects = course_subjects(case)

    def rows(self, name: str) -> list[Any]:
        """Return the request's rows in the relation `name`, without removed rows and draft decisions."""
        return prefetches.active_rows(self.case, name)

    @cached_property
    def awaited(self) -> list[AwaitedExecution]:
        """The request's disclosures that were notified but have not been carried out for all their documents."""
        return awaited_executions(self.case) if self.has_outcome_or_appeal else []

    @cached_property
    def plans(self) -> list[HandoverPlan]:
        return [] if self.is_closed else plans_of(self.case, self.awaited, self.today)

    def button(self, label: str, action: str, *rows: int) -> Button | None:
        """Return a button for the action's URL, or None if the user is not allowed the action."""
        return Button(label, self._url(action, *rows)) if action in self.may else None

    def links(self, label: str, action: str, *rows: int) -> list[StepLink]:
        """Return a list with one link to the action's URL, or [] if the user is not allowed the action."""
        return [StepLink(label, self._url(action, *rows))] if action in self.may else []

    def subjects(self, kind: LetterKind, **rows: object) -> list[Subject]:
        """Return a `Subject` (what a letter is about) for each letter of `kind` that can be written about `rows`.

        There is one for each public body (実施機関) that writes such a letter.
        """
        return [one for one in self._subjects if one.kind == kind and rows.items() <= one.rows.items()]

    def letter(self, subject: Subject, status: PaperStatus) -> Letter | None:
        """Return the latest letter about `subject` that has `status`, or None."""
        return next(reversed(self._letters(subject, status)), None)

    def _letters(self, subject: Subject, status: PaperStatus) -> list[Letter]:
        found = [one for one in self.letters if one.status == status and subject.is_told_by(one)]
        if subject.correction and status == PaperStatus.ISSUED:
            found = [letter for letter in found if letter.extension_round == renewals_of(subject.correction)]
        if subject.is_one_of_several:
            found = [one for one in found if one.organ_id == (subject.organ and subject.organ.pk)]
        return found

    def letter_step(
        self,
        title: str,
        subject: Subject,
        *,
        told_on: date | None = None,
        paper_day: date | None = None,
        paper: str = "通知書",
        note: str = "",
        links: Sequence[StepLink] = (),
    ) -> Step:
        """Return the step for drafting, issuing and sending the letter about `subject`.

        It is done once the letter is sent, or if `told_on` is given and no issued letter is unsent or back undelivered.
        `paper_day` is the date that the letter must have.
        """
        title = f"{title}（{organ_name(subject.organ)}）" if subject.is_one_of_several else title
        issued = self._letters(subject, PaperStatus.ISSUED)
        if subject.kind in ACTS:  # their date is updated on sending
            issued = [one for one in issued if not is_of_earlier_term(self.case, one)]
        elif not any(one.paper_day >= (paper_day or date.min) for one in issued):  # an approval may postdate it
            issued = []
        if sent := [one.sent_on for one in issued if one.sent_on]:
            shown = self.links(f"{paper}を表示", "view_letter", issued[-1].pk)
            return Step(title, done=True, note=f"{day_text(min(sent))}送付", links=shown)
        if issued and issued[-1].stage == UNDELIVERED:
            note, paper_day = "返戻されました。宛先を確認して、改めて送付します。", None
            links = [*self._returned_links(issued[-1], paper), *links]
        elif issued and issued[-1].stage in UNDER_WAY:
            return self._under_way(Step(title), issued[-1], paper)
        elif told_on is not None:
            return Step(title, done=True, note=day_text(told_on))
        step = Step(title, note=note, links=links)
        if draft := self.letter(subject, PaperStatus.DRAFT):
            if draft.stage in UNDER_WAY:
                return self._under_way(Step(title), draft, paper)
            button = self.button(f"{paper}の下書きを確認", "issue_letter", draft.pk)
            return replace(step, note="下書きを作成済みです。", button=button, paper=draft)
        if "draft_letter" not in self.may:
            return step
        fields = {"about": subject.key, "paper_day": (paper_day or self.today).isoformat()}
        url = f"{self._url('draft_letter')}?then={TO_EDITOR}"
        return replace(step, button=Button(f"{paper}を作成", url, post=True, fields=fields))

    def _returned_links(self, letter: Letter, paper: str) -> list[StepLink]:
        links = [*self.links(f"返戻された{paper}", "view_letter", letter.pk)]
        if not letter.is_to_third_party and letter.kind != LetterKind.TRANSFER:
            edits = self.links("請求者の住所を編集", "look_at_requester")
            links += [StepLink(link.label, f"{link.url}?for=edit") for link in edits]
        if "issue_letter" in self.may:
            links.append(StepLink("再送しない（書類の取消し）", reverse("cancel_dispatch", args=[letter.dispatch_key])))
        return links

    def _under_way(self, step: Step, letter: Letter, paper: str) -> Step:
        url = self._url("issue_letter", letter.pk) if "issue_letter" in self.may else ""
        dispatch = letter.dispatch_key if self.compares or letter.status != PaperStatus.DRAFT else None
        step = replace(step, paper=letter)
        return paper_step(step, letter.stage, dispatch, paper=paper, url=letter.get_absolute_url(), issue_url=url)

    def _url(self, action: str, *rows: int) -> str:
        return reverse(action, args=[self.case.pk, *rows])
