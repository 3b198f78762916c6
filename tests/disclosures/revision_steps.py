"""The steps by which a notified decision is revised, for the request's state machine (tests/courses.py)."""

from disclosures.decisions.services import revisions
from disclosures.models import LetterKind, RequestStatus, Revision
from tests.courses import step
from tests.disclosures.course_steps import standing
from tests.dispatches.sending import WHY


class RevisionSteps:
    @step(standing("outcomes"), lambda row: not revisions.why_not_revisable(row), weight=2, revision=Revision.values)
    def revise_outcome(self, outcome, revision):
        revisions.revise_outcome(outcome, revision=revision, revision_reason=WHY, decided_on=self.day, **self.by)

    @step(standing("outcomes"), lambda row: row.awaits)
    def abandon_revision(self, outcome):
        revisions.abandon_revision(outcome, reason=WHY, **self.by)

    def whatever_left_is_on_record(self, case):
        """And a decision is replaced only by another, or while that is awaited, for which no deadline runs."""
        sent = case.letters.sent().filter(kind__in=(LetterKind.DECISION, LetterKind.TRANSFER))
        assert not sent.filter(outcome__is_removed=True).exists()
        outcomes = list(case.outcomes.standing())
        assert {one.earlier_id for one in outcomes} <= {None, *(one.pk for one in outcomes)}
        replaced = {one.earlier_id for one in outcomes if one.earlier_id and one.revision != Revision.SUPPLEMENT}
        awaiting = [one for one in outcomes if one.awaits]
        replaced |= {one.pk for one in awaiting if one.awaits != Revision.SUPPLEMENT}
        assert replaced == {one.pk for one in outcomes if one.is_replaced}
        assert len(awaiting) <= (case.status == RequestStatus.OPEN)
        assert all(one.leaves_rest or case.due_on is None for one in awaiting)
