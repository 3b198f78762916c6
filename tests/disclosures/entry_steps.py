"""The steps of a request's state machine that correct its entry, end it by a death, and carry a grant out."""

from datetime import timedelta

from django.db import transaction

from disclosures.appeals.services.parties import edit_address
from disclosures.cases.services import receiving
from disclosures.execution.corrections_and_suspensions import OWED_BY_DEPARTMENT, OWED_BY_OFFICE, remedies_of
from disclosures.execution.services.recipients import record_remedy
from disclosures.kinds import RequestKind
from disclosures.models import DisclosureRequest, OutcomeKind, RequestStatus
from disclosures.requesters.services import deaths
from nerima_core.common import fiscal_year
from nerima_core.history.errors import DomainError
from tests.courses import step
from tests.disclosures.course_steps import standing
from tests.disclosures.factories import RECEIVED_ON, SUBJECT

_GRANTED = "decide_request:kind=accepted notify_outcome"
ENTRY_ROUTES = (
    "disclosure record_death close_request",
    "disclosure decide_request notify_outcome correct_request_day:earlier=70 record_death revoke_death",
    f"correction refer_request answer_referral {_GRANTED} record_remedy list_recipients tell_recipient close_request",
    f"correction {_GRANTED} record_request_remedy",
)


class EntrySteps:
    @step(weight=0.3, earlier=[1, 0, 70])
    def correct_request_day(self, case, earlier):
        receiving.correct_request_day(case, received_on=RECEIVED_ON - timedelta(earlier), on=self.today, **self.why)

    @step(weight=0.3, kind=[RequestKind.CORRECTION, RequestKind.DISCLOSURE])
    def edit_request(self, case, kind):
        given = {"subject": SUBJECT, "proofs": None, "lock": case.lock, "is_late_checked": True}
        values = {"disclosed_on": RECEIVED_ON - timedelta(80)} if kind == RequestKind.CORRECTION else {}
        receiving.edit_request(case, kind=kind, information="", values=values, **given, **self.by)

    @step(weight=0.5)
    def strike_out_request(self, case):
        """No walk goes on without its request, so a strike-out that succeeds is checked, counted and rolled back."""
        has_left = case.letters.sent().exists() or case.outcomes.standing().exclude(notified_on=None).exists()
        with transaction.atomic():
            receiving.strike_out_request(case, on=self.today, **self.why)
            assert not has_left
            assert not DisclosureRequest.objects.filter(pk=case.pk).exists()
            self.tally.succeeded["strike_out_request"] += 1
            raise DomainError("rolled back")

    @step(weight=0.3)
    def record_death(self, case):
        deaths.record_death(case, death_known_on=self.day, **self.by)

    @step(when=lambda case: case.death_known_on, weight=3)
    def revoke_death(self, case):
        deaths.revoke_death(case, **self.why)

    @step(standing("referrals"), lambda row: row.is_held and remedies_of(row.case), weight=4)
    def record_remedy(self, referral):
        actor = self.ward.clerks[referral.department.name] if self.who == "office" else self.actor
        record_remedy(referral, day=self.day, on=self.today, actor=actor)

    @step(when=remedies_of, weight=3)
    def record_request_remedy(self, case):
        record_remedy(case, day=self.day, **self.by)

    @step(standing("third_parties"), weight=0.3)
    def edit_third_party_address(self, row):
        edit_address(row, address=f"転居先町8-8-{self.today.day}", actor=self.actor)

    @step(standing("appeal_parties"), lambda row: not row.is_requester, weight=0.3)
    def edit_party_address(self, row):
        edit_address(row, address=f"転居先町7-7-{self.today.day}", actor=self.actor)

    def check_entries(self, case):
        assert case.fiscal_year == fiscal_year.of(case.received_on)
        if case.death_known_on:
            assert case.status != RequestStatus.OPEN
        else:
            assert not case.outcomes.standing().filter(kind=OutcomeKind.DECEASED).exists()
            assert case.status != RequestStatus.DECEASED
        if case.kind != RequestKind.DISCLOSURE:
            listed = [*case.referrals.standing().filter(OWED_BY_DEPARTMENT)]
            listed += [case] * case.outcomes.standing().filter(OWED_BY_OFFICE).exists()
            assert listed == [one.holder for one in remedies_of(case) if one.is_owed]
