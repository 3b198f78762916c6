"""Takes and reverses the steps of the council's 諮問書 and 答申書."""

from councils.letters.services import drafts, publication
from councils.meetings.services import outcomes
from councils.models import Result
from tests.councils import letters
from tests.reverses.pairs import REASON, Pair, start
from tests.reverses.tables.councils import OPENS, all_present, close
from tests.reverses.ward import DAY

KEPT = "a dropped draft stays on record"
DROPPED = dict.fromkeys(["CouncilLetter gained *status=dropped *", "Dispatch gained status=dropped *"], KEPT)


@start(all_present)
def answered(w):
    outcomes.record_outcome(w.item, result=Result.APPROVED, at=OPENS, actor=w.secretary)
    close(w)


@start(answered)
def opinion_drafted(w):
    w.letter = letters.drafted(w.item)


@start(opinion_drafted)
def opinion_issued(w):
    letters.issued(w.letter)


def drop(w):
    drafts.drop_council_letter(w.result, reason=REASON, actor=w.secretary)


PAIRS = [
    Pair("draft_consultation_letter", answered, lambda w: letters.drafted(w.item, "consultation"), drop, DROPPED),
    Pair(
        "draft_opinion",
        answered,
        lambda w: letters.drafted(w.item),
        drop,
        DROPPED,
        stays_again=dict.fromkeys(["Dispatch.status: * -> 'dropped'", "Dispatch gained status=draft *"], KEPT),
    ),
    Pair(
        "confirm_opinion",
        opinion_drafted,
        lambda w: letters.confirmed(w.letter),
        lambda w: drafts.undo_opinion_confirmation(w.letter, reason=REASON, actor=w.secretary),
    ),
    Pair(
        "publish_opinion",
        opinion_issued,
        lambda w: publication.publish_opinion(w.letter, on=DAY, actor=w.secretary),
        lambda w: publication.withhold_opinion(w.letter, reason=REASON, actor=w.secretary),
        stays=dict.fromkeys(
            ["OpinionPublication gained *", "task opinions_to_publish of * lost *"], "it is now withheld on purpose"
        ),
    ),
]
