"""Finds the current step of each agenda item's consultation letter (諮問書) or opinion (答申書)."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date

from django.urls import reverse

from councils.agenda.agenda import Line
from councils.agenda.lawful import lacks_ground
from councils.letters import queries
from councils.letters.services.drafts import DRAFT_ACTIONS
from councils.letters.steps import letter_steps
from councils.models import CouncilLetter, LetterKind, Meeting, MeetingStatus
from nerima_core.dispatches.models import Approval, Mode, Status, approval_mode
from nerima_core.web.steps import Button, Step, current_step


@dataclass(frozen=True)
class LetterCell:
    """The table cell that shows an agenda item's consultation letter or council opinion, and its next step.

    `step` is None if the user has nothing to do. If `is_outgoing` is set, the `present_step` template tag renders it.
    """

    letter: CouncilLetter | None = None
    step: Step | None = None
    is_outgoing: bool = False
    warning: str = ""  # Why the draft cannot be finished, or why the issued letter is wrong.

    @property
    def is_unissued(self) -> bool:
        """Whether the letter is a draft, or is required but not started."""
        if self.letter is not None:
            return self.letter.is_draft
        return self.step is not None and not self.step.optional


def letter_cells(
    meeting: Meeting, lines: Sequence[Line], kind: LetterKind, *, may_write: bool, today: date
) -> dict[int, LetterCell]:
    """Return a dict from agenda item id to the status cell of its letter, omitting items that need no letter."""
    lines = [line for line in lines if line.item.consultation_id]
    if kind == LetterKind.OPINION:
        lines = [line for line in lines if line.outcome and line.outcome.result in queries.DECISIONS]
    rows = CouncilLetter.objects.current().filter(
        kind=kind, consultation__in=[line.item.consultation_id for line in lines]
    )
    rows = rows.with_dispatch().select_related("consultation__body", "item__meeting__body", "upload", "publication")
    # A draft correction sorts after the letter that it will replace, so it overwrites that letter here.
    letters: dict[int | None, CouncilLetter] = {
        letter.consultation_id: letter for letter in rows if may_write or not letter.is_draft
    }
    cells = {}
    for line in lines:
        letter = letters.get(line.item.consultation_id)
        if letter is not None:
            cells[line.item.pk] = _existing_letter_cell(letter) if may_write else LetterCell(letter)
        elif queries.has_letters(line.item):
            cells[line.item.pk] = LetterCell(step=_first_step(meeting, line, kind, today) if may_write else None)
    return cells


def _first_step(meeting: Meeting, line: Line, kind: LetterKind, today: date) -> Step:
    button = Button(
        f"{kind.label}を作成", reverse(DRAFT_ACTIONS[kind], args=[line.item.pk]), post=True, fields={"as_proposed": 1}
    )
    if kind == LetterKind.OPINION:
        is_owed = line.outcome is not None and line.outcome.expects_opinion
    else:
        is_owed = meeting.status in (MeetingStatus.PREPARING, MeetingStatus.CONVENED) and today <= meeting.held_on
        if lacks_ground(line.item):
            button = Button("根拠を選択", reverse("choose_ground", args=[line.item.pk]))
    return Step(f"{kind.label}（{line.item.consultation}）", optional=not is_owed, button=button)


def _existing_letter_cell(letter: CouncilLetter) -> LetterCell:
    steps = letter_steps(letter, with_publication=letter.stage == Status.SENT)
    step = current_step(steps)
    if steps and steps[0].is_open and (step is None or not letter.is_draft):
        button = Button("内容を確認", letter.get_absolute_url())
        return LetterCell(letter, Step(str(letter), button=button), warning=steps[0].note)
    if step is None or step.button is None:
        return LetterCell(letter)
    button = step.button
    step = replace(step, title=str(letter))
    if button.only_asks:
        return LetterCell(letter, step, is_outgoing=True)
    is_cleared = letter.stage == Approval.APPROVED or approval_mode() == Mode.NONE
    if is_cleared and button.url == reverse("issue_council_letter", args=[letter.pk]):
        return LetterCell(letter, replace(step, button=replace(button, label="発出")), is_outgoing=True)
    is_unsent = letter.stage == Status.ISSUED and button.url == reverse("record_sending", args=[letter.dispatch_key])
    return LetterCell(letter, step, is_outgoing=is_unsent)
