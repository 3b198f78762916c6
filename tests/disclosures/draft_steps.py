"""The steps of a decision before its 決裁, for the request's state machine (tests/courses.py)."""

from django.db import transaction

from disclosures.decisions.outcomes import draft_of
from disclosures.decisions.services import drafts
from disclosures.decisions.services.deciding import Particulars, Scope
from disclosures.decisions.services.documents import Found, undecided
from disclosures.letters.current_letter import offered_letter
from disclosures.letters.services.decisions import draft_notice
from disclosures.letters.subjects import letter_of
from disclosures.models import LetterKind, OutcomeKind, RequestStatus
from nerima_core.dispatches.models import Approval
from nerima_core.dispatches.papers import PaperStatus
from tests.courses import step
from tests.disclosures.course_steps import standing
from tests.disclosures.steps import all_titles, documented, name_withheld

_ASKED = "disclosure refer_request answer_referral draft_decision:kind=full submit_dispatch"
_CHANGED = "draft_decision:kind=partial submit_dispatch approve_dispatch issue_letter"
DRAFT_ROUTES = (
    f"{_ASKED} return_dispatch {_CHANGED}",
    f"{_ASKED} approve_dispatch return_dispatch {_CHANGED}",
    f"{_ASKED} approve_dispatch reopen_decision {_CHANGED}",
    f"{_ASKED} withdraw_request",
)


class DraftSteps:
    @step(weight=3, kind=["full", "partial", "refused"])
    @transaction.atomic
    def draft_decision(self, case, kind):
        """As the desk saves it: the withheld parts, the decision and its one letter."""
        letter, parts = letter_of(draft_of(case)), [name_withheld()] * (kind == OutcomeKind.PARTIAL)
        if not case.erased_on:
            found = [Found(one.opened("title"), one.pages, parts) for one in undecided(case)]
            documented(case, *found, actor=self.actor)
        scope = Scope(checked_titles=all_titles(case))
        given = {"kind": OutcomeKind(kind), "scope": scope, "reason": "理由", "particulars": Particulars()}
        saved = draft_notice(drafts.draft_decision(case, **given, **self.by), lock=letter and letter.lock, **self.by)
        assert letter is None or (saved.pk, saved.number) == (letter.pk, letter.number)
        self.edit_letter(saved)

    @step(standing("outcomes"), drafts.is_changeable)
    def reopen_decision(self, outcome):
        drafts.reopen_decision(outcome, actor=self.actor)

    def a_decision_is_a_draft_until_its_approval(self, case):
        found = list(case.outcomes.drafts())
        assert len(found) <= (case.status == RequestStatus.OPEN)
        assert not case.documents.filter(outcome__is_draft=True).exists()
        for letter in case.letters.standing().filter(outcome__is_draft=True).with_dispatch():
            assert letter.status == PaperStatus.DRAFT or not letter.sent_on
            assert letter.stage != Approval.APPROVED

    def the_desk_offers_what_was_issued_last(self, case):
        """Of the decisions' notices; before `memory.issued` learns of this step."""
        letters = list(case.letters.with_dispatch())
        for new in (one for one in letters if one.status == PaperStatus.ISSUED and one.pk not in self.memory.issued):
            offered = offered_letter(case, letters)
            assert offered in (new, None) or offered.status == PaperStatus.DRAFT or new.kind != LetterKind.DECISION
