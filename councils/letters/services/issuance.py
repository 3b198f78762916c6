"""Services that issue a council letter, add it to the meeting papers and notify the departments."""

from datetime import date

from django.db import transaction

from councils.agenda.presenters import departments_among, presenters_of
from councils.follow_ups.services import create_followup, values_from
from councils.keeping import LETTERS
from councils.letters import letter_texts, queries
from councils.letters.services.drafts import require_finished
from councils.letters.services.meeting_papers import sync_letter_paper
from councils.models import CouncilLetter, OpinionPublication
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services.issuance import NO_ISSUE_DETAILS, IssueDetails, issue
from nerima_core.files import services as files
from nerima_core.files.gate.services import require_cleared
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import about, mailable
from nerima_core.notices.services import tell
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Role
from nerima_core.organization.permissions.grants import STAFF
from nerima_core.printing import output, sheets

ACTION = "issue_council_letter"


@transaction.atomic
def issue_council_letter(
    letter: CouncilLetter,
    *,
    on: date,
    actor: Actor,
    allow_missing: bool = False,
    due_on: date | None = None,
    particulars: IssueDetails = NO_ISSUE_DETAILS,
) -> CouncilLetter:
    """Issue the council letter and store its final PDF. `due_on` is the deadline of the follow-up that it creates.

    Raises DomainError, NotApproved, FileHeld, MissingGlyphs.
    """
    letter = lock_and_authorize(letter, actor, ACTION)
    require_ready(letter)
    if letter.paper_day > on:
        raise DomainError(
            f"書類の日付（{format_date(letter.paper_day)}）より前には、発出できません。本日発出するときは、日付を編集してください。"
        )
    with issue(letter.PAPER_KIND, letter, on=on, actor=actor, particulars=particulars) as dispatch:
        letter.status = PaperStatus.ISSUED
        letter.issued_on = dispatch.issued_on
        letter.file = letter.upload
        if letter.file is None:
            pdf = output.print_rows(sheets.get(letter.sheet_code), [letter], today=on, allow_missing=allow_missing)
            letter.file = files.store(f"{letter}.pdf", pdf, actor=actor, purpose=LETTERS)
        letter.store_as(actor, action=ACTION)
    if letter.is_opinion:
        _end_earlier_publications(letter, actor)
    if creates_followup(letter):
        values = values_from(letter)
        values["due_on"] = due_on or values["due_on"]
        create_followup(letter.item.meeting, item=letter.item, actor=actor, **values)
    propagate_letter_change(letter, "が発出されました。", on, actor)
    return letter


def _end_earlier_publications(opinion: CouncilLetter, actor: Actor) -> None:
    """Unpublish the earlier opinions (答申書) on the same consultation.

    Cancelling a correction puts the earlier letter back in force, and it must not become public again automatically.
    """
    earlier = OpinionPublication.objects.filter(letter__consultation=opinion.consultation, withheld_reason="")
    for publication in earlier:
        publication.store_as(actor, action=ACTION, withheld_reason="新しい答申書を発出したため")


def creates_followup(letter: CouncilLetter) -> bool:
    """Return whether issuing the letter makes a follow-up (要対応事項) of its conditions and its 付帯意見.

    It does not if a proposal or an identical follow-up already tracks them, or if the result was entered as a
    historical record.
    """
    item = letter.item
    if not letter.is_opinion or not item.outcome.expects_opinion or (item.proposal_id and not item.point):
        return False
    task = values_from(letter)["task"]
    return bool(task) and not item.follow_ups.filter(task=task).exists()


def require_ready(letter: CouncilLetter) -> None:
    """Raise an exception if the draft letter is not ready for approval (決裁) and issue."""
    require_finished(letter)
    if letter.is_opinion and letter.confirmed_on is None:
        raise DomainError(
            "会長の確認が記録されていません。先に、答申書のページで「会長の確認を記録」を押してください。"
        )
    if letter.upload is not None:
        require_cleared(letter.upload)


def propagate_letter_change(letter: CouncilLetter, words: str, on: date, actor: Actor) -> None:
    """Update the meeting papers, or notify the departments, after a letter is issued or cancelled.

    A consultation letter (諮問書) updates the papers. An opinion (答申書) sends a notice that ends in `words`; the
    privacy office receives it in place of a department with no user who may read the item.
    """
    if not letter.is_opinion:
        for item in queries.items_of(letter.consultation):
            sync_letter_paper(item, actor=actor)
        return
    office = holders([Role.OFFICE], on)
    readers = set()
    for department in {*letter_texts.departments_of(letter.item), *departments_among(presenters_of(letter.item))}:
        staff = holders(STAFF, on, department)
        readers.update([user for user in staff if rules.may_on(user, "read_speech", letter.item)] or office)
    for user in readers or office:
        if user.pk != actor.pk:
            tell(user, about(mailable(f"{letter.item.meeting}の{letter}"), words), letter.get_absolute_url())
