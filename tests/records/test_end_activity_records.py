"""業務の記録をまとめた終了: when a business is abolished, the ends of all its records are one file."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from registry.records.models import Proposal
from registry.records.proposals.services import settling, steps
from registry.records.proposals.services.errors import NotInForce
from registry.records.register.services import record_ends
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from registry.records.states import Route
from tests.client import Client
from tests.organization.factories import person
from tests.records.cast import REASON, all_but, somebody
from tests.records.factories import (
    FOR_COUNCIL,
    add_sheet,
    carry_on,
    draft,
    section,
)
from tests.registry.factories import registered_activity
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = pytest.mark.django_db
LAST_DAY = date(2099, 3, 31)
NUMBER = "1309-14"


def build_business():
    """A business with one record of each kind in force, and the use that another business makes of its data."""
    seed_layouts(SYSTEM)
    department = section("収納課")
    version = registered_activity(department, number_as_printed=NUMBER, name="終わる業務")
    of_it = {"activity_number": NUMBER, "activity_name": "終わる業務"}
    open_end = {"period_from": "", "period_to": "", "continues_from": "令和4年4月1日"}
    proposal = draft(LINKAGE, department=department, linked_on="令和4年4月1日", **of_it)
    add_sheet(proposal, OUTSOURCING, **of_it)
    add_sheet(proposal, OUT_OF_PURPOSE, **FOR_COUNCIL | open_end | of_it)
    add_sheet(proposal, PROVISION, grounds=["council"], **open_end | of_it)
    carry_on(proposal, "decided")
    others = draft(OUT_OF_PURPOSE, **FOR_COUNCIL | open_end, providing_number=NUMBER, providing_department=department)
    carry_on(others, "decided")
    return version


_rows, business = shared(build_business)


def call(version, actor, **changed):
    given = {
        "records": record_ends.records_of_activity(version, timezone.localdate(), actor=SYSTEM),
        "title": "終わる業務の廃止に伴う記録の終了",
        "ends_on": LAST_DAY,
        "reason": "業務の廃止",
        "actor": actor,
    }
    return record_ends.end_activity_records(version, **given | changed)


def test_one_file_ends_the_records_of_all_kinds_and_leaves_those_of_other_businesses(business):
    clerk = person(Role.CLERK, business.department)
    proposal = call(business, clerk)
    assert [type(record) for record in proposal.records()] == [kind.model for kind in KINDS.values()]
    assert {record.ends_on for record in proposal.records()} == {LAST_DAY}
    proposal = steps.request_approval(proposal, actor=clerk)
    proposal = steps.approve_proposal(proposal, actor=SYSTEM, on=date(2023, 4, 3))
    routes = dict.fromkeys(proposal.records(), Route.NOTIFICATION)
    settling.accept_proposal(proposal, actor=SYSTEM, routes=routes)
    after = date(2099, 4, 1)
    own = [kind.model.objects.filter(activity=business.activity) for kind in KINDS.values()]
    assert [(rows.as_of(LAST_DAY).count(), rows.as_of(after).count()) for rows in own] == [(1, 0)] * 4
    assert record_ends.records_of_activity(business, LAST_DAY, actor=SYSTEM) == []
    assert OUT_OF_PURPOSE.model.objects.as_of(after).count() == 1


def test_the_office_prepares_the_file_for_the_department_which_is_told_and_carries_it_on(business):
    office, clerk = person(Role.OFFICE), person(Role.CLERK, business.department)
    proposal = call(business, office)
    assert (proposal.department, proposal.status, proposal.written_by) == (business.department, "draft", office)
    assert Notice.objects.get().user == clerk
    assert steps.request_approval(proposal, actor=clerk).status == "awaiting_head"


@pytest.mark.both_engines
def test_a_record_with_a_change_under_way_keeps_all_of_them_out(business):
    clerk = person(Role.CLERK, business.department)
    (linkage, *_) = record_ends.records_of_activity(business, timezone.localdate(), actor=SYSTEM)
    record_ends.end_record(linkage, title="先の終了", ends_on=LAST_DAY, reason=REASON, actor=clerk)
    with refused(DomainError, "この記録には手続中の変更があります"):
        call(business, clerk)


def test_records_of_another_business_and_none_at_all_are_refused(business):
    clerk = person(Role.CLERK, business.department)
    others = OUT_OF_PURPOSE.model.objects.exclude(activity=business.activity).get()
    for records in ([others], []):
        with refused(NotInForce):
            call(business, clerk, records=records)


def test_a_clerk_ends_no_record_that_another_department_filed_for_the_business(business):
    open_end = {"period_from": "", "period_to": "", "continues_from": "令和4年4月1日"}
    of_it = {"activity_number": NUMBER, "partner_name": "別の協議会"}
    foreign = carry_on(
        draft(PROVISION, department=section("別の課"), grounds=["council"], **open_end | of_it), "decided"
    )
    clerk, today = person(Role.CLERK, business.department), timezone.localdate()
    assert len(record_ends.records_of_activity(business, today, actor=clerk)) == 4
    assert len(record_ends.records_of_activity(business, today, actor=person(Role.OFFICE))) == 5
    with refused(NotPermitted):
        call(business, clerk, records=foreign.records())


def test_is_denied_to_everybody_else(business):
    for who in all_but("担当", "課長", "情報公開課"):
        with rolled_back(who):
            actor = somebody(who, business.department)
            with refused(NotPermitted):
                call(business, actor)


def test_adds_all_or_none(business):
    clerk = person(Role.CLERK, business.department)
    with trail_breaks(after=4):
        call(business, clerk)


def test_the_page_of_the_abolition_offers_it_and_leads_to_one_file(business):
    office = Client()
    office.force_login(person(Role.OFFICE))
    person(Role.CLERK, business.department)
    page = office.get(reverse("abolish_activity", args=[business.pk])).content.decode()
    url = reverse("end_activity_records", args=[business.pk])
    assert "業務を廃止しても、記録票の効力は継続します" in page
    assert url in page
    asked = office.get(url).content.decode()
    assert asked.count('name="records"') == 4
    records = [f"{code}:{kind.model.objects.get(activity=business.activity).pk}" for code, kind in KINDS.items()]
    data = {
        "title": "まとめた終了",
        "records": records,
        "ends_on": "令和81年3月31日",
        "reason": "廃止",
    }
    assert office.post(url, data | {"ends_on": "あした"}).status_code == 422
    assert office.post(url, data | {"records": ["linkage:0"]}).status_code == 422
    done = office.post(url, data)
    assert done.status_code == 303
    proposal = Proposal.objects.latest("pk")
    assert len(proposal.records()) == 4
    assert "所管課に通知しました" in office.get(done.headers["Location"]).content.decode()


def test_a_business_without_records_has_nothing_to_offer():
    version = registered_activity(section("収納課"))
    office = Client()
    office.force_login(person(Role.OFFICE))
    assert "記録票の効力は継続します" not in office.get(reverse("abolish_activity", args=[version.pk])).content.decode()
    page = office.get(reverse("end_activity_records", args=[version.pk])).content.decode()
    assert "終了する記録票はありません" in page
