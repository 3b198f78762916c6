"""Takes a general 諮問 to each state of its 諮問書 and 答申書, by the services."""

from django.utils import timezone

from councils.agenda.lawful import GROUNDS, consults_on_files
from councils.agenda.services.agenda import add_block, add_item, give_number
from councils.letters.letter_texts import proposed_organ
from councils.letters.services import drafts
from councils.letters.services.issuance import issue_council_letter
from councils.letters.services.publication import publish_opinion
from councils.meetings.services.outcomes import record_outcome
from councils.models import BlockKind, LetterKind, Result, Subject
from nerima_core.history.write_context import SYSTEM
from tests.councils.sittings import adjourned
from tests.dispatches.desk import has_left

TITLE = "見本の指針の改定について"
GROUND = GROUNDS[Subject.FREE]
CONDITIONS = "1年後に運用の状況を報告すること。"


def by_system():
    return {"on": timezone.localdate(), "actor": SYSTEM}


def asked(meeting, **values):
    item = add_item(add_block(meeting, kind=BlockKind.CONSULTATION, actor=SYSTEM), title=TITLE, actor=SYSTEM, **values)
    under_the_act = not consults_on_files(meeting.body, meeting.held_on)
    give_number(item, ground=GROUND if under_the_act else "", actor=SYSTEM)
    return item


def decided(item, conditions=CONDITIONS):
    record_outcome(item, result=Result.CONDITIONAL, conditions=conditions, actor=SYSTEM)
    return item


def drafted(item, kind=LetterKind.OPINION, **options):
    return drafts.draft_council_letter(item, kind=kind, organ=proposed_organ(item), **options, **by_system())


def opinion_draft(meeting, **options):
    return drafted(decided(asked(meeting)), **options)


def edited(letter, **values):
    return drafts.edit_council_letter(letter, values=values, lock=letter.lock, actor=SYSTEM)


def confirmed(letter):
    return drafts.confirm_opinion(letter, confirmed_on=timezone.localdate(), confirmed_by="会長", **by_system())


def issued(letter):
    if letter.is_opinion and not letter.confirmed_on:
        letter = confirmed(letter)
    return issue_council_letter(letter, particulars=has_left(letter, timezone.localdate()), **by_system())


def published(draft):
    adjourned(draft.item.meeting)
    return publish_opinion(issued(draft), **by_system()).letter
