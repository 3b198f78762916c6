"""変更 asks what changes and from when; a record that has not begun can be changed, also from its first day."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.consistency_rules import MissingCertificates
from registry.records.proposals.services import undoing
from registry.records.proposals.services.errors import ChangeTooEarly
from registry.records.register import narrowing
from registry.records.register.services import amending
from registry.records.review.services.contradictions import contradictions
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING, PROVISION
from registry.records.states import Route, Status
from tests.organization.factories import person
from tests.records.cells import send_cell
from tests.records.factories import accepted_under_the_act, change_of, edited, proposal_in, the_record
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import nothing_written, refused, rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("layouts")]
TODAY = timezone.localdate()
SOON, LATER = TODAY + timedelta(days=30), TODAY + timedelta(days=90)
_rows, layouts = shared(lambda: seed_layouts(SYSTEM))


def coming(**values):
    return the_record(proposal_in(Status.NOTIFIED, OUTSOURCING, continues_from=PartialDate.of(SOON), **values))


def begin(record, starts_on):
    return amending.revise_record(record, title="変更", reason="理由", actor=SYSTEM, starts_on=starts_on)


@pytest.mark.parametrize("kind", [LINKAGE, OUTSOURCING, PROVISION])
def test_a_change_begins_on_its_day_and_not_without_a_cell(client, kind):
    record = the_record(proposal_in(Status.NOTIFIED, kind))
    client.force_login(person(Role.CLERK, record.proposal.department))
    url = reverse("revise_record", args=[kind, record.pk])
    with nothing_written():
        assert client.post(url, {"title": "変更", "reason": "理由"})["Location"] == url
        early = send_cell(client, record, "purpose", purpose="別の目的", starts_on="R3.4.1", reason="理由")
    assert "より後の日" in early.context["form"].errors["starts_on"][0]
    send_cell(client, record, "purpose", purpose="別の目的", starts_on=format_date(SOON), reason="理由")
    assert kind.period(record.replaced_by.get()) == (SOON, None)  # a last day that was over is asked for again


def test_an_untouched_copy_is_not_done(client):
    record = coming()
    client.force_login(person(Role.CLERK, record.proposal.department))
    begin(record, LATER)
    draft = record.replaced_by.get()

    def first_step():
        return client.get(draft.proposal.get_absolute_url()).context["steps"][0]

    assert (first_step().done, "変更前と同じ内容" in first_step().note) == (False, True)
    draft = edited(draft, continues_from=PartialDate.of(SOON))
    assert "変更前と同じ内容" in "".join(contradictions(draft))
    edited(draft, work="別の業務")
    assert first_step().done


@pytest.mark.both_engines
def test_a_change_from_the_first_day_supersedes_a_record_that_has_not_begun(client):
    first = the_record(proposal_in(Status.NOTIFIED, OUTSOURCING))
    record = the_record(
        accepted_under_the_act(change_of(first, continues_from=PartialDate.of(SOON)), Route.NOTIFICATION)
    )
    clerk = person(Role.CLERK, record.proposal.department)
    client.force_login(clerk)
    with nothing_written():
        assert reverse("revise_record", args=[OUTSOURCING, record.pk]) in client.get(record.get_absolute_url()).text
    with refused(ChangeTooEarly, "より後の日"):
        amending.revise_record(record, title="変更", reason="理由", actor=clerk, starts_on=first.valid_from)

    proposal = accepted_under_the_act(change_of(record, partner_name="見本商事"), Route.NOTIFICATION)
    change = the_record(proposal)
    assert list(narrowing.standing(OUTSOURCING, "all", SOON)) == list(OUTSOURCING.model.objects.as_of(SOON)) == [change]
    assert "効力発生前に変更" in client.get(record.get_absolute_url()).text
    assert list(MissingCertificates(OUTSOURCING).rows(LATER)) == [first]

    with rolled_back():
        later = {"values": {"continues_from": PartialDate.of(LATER)}, "reason": "誤記", "evidence": "契約書"}
        amending.correct_record(change, lock=change.lock, actor=person(Role.OFFICE), **later)
        assert list(OUTSOURCING.model.objects.as_of(SOON)) == [record]
    undoing.undo_acceptance(proposal, reason="誤り", actor=SYSTEM)
    record.refresh_from_db()
    assert (record.valid_from, record.valid_to, record.is_superseded) == (SOON, None, False)
