"""記録票の追加: one sheet for each business, in one step."""

import pytest
from django.urls import reverse

from nerima_core.organization.models import Role
from registry.records.proposals.services.drafting import (
    add_records,
    create_proposal,
    edit_record,
)
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE
from tests.client import Client
from tests.organization.factories import person
from tests.records.factories import LINKAGE_VALUES, draft, section
from tests.records.fragments import sheet_fragment
from tests.records.test_interview import TYPED, answer_all
from tests.registry.factories import registered_activity
from tests.wards import shared
from tests.writes import trail_breaks

pytestmark = pytest.mark.django_db
BUSINESSES = ["特別区民税・都民税に関する業務", "軽自動車税に関する業務", "国民健康保険に関する業務"]


def call(proposal, actor, **changed):
    return add_records(proposal, **{"kind": LINKAGE, "activities": [], "actor": actor} | changed)


def build_collection():
    """収納課, its clerk, three registered businesses and an empty draft."""
    department = section("収納課")
    clerk = person(Role.CLERK, department)
    activities = [registered_activity(department, name=name) for name in BUSINESSES]
    proposal = create_proposal(title="収納課の案件", department=department, actor=clerk)
    return proposal, clerk, activities


class TestAnEmptyDraft:
    _rows, collection = shared(build_collection, scope="class")

    def test_makes_three_sheets_for_three_businesses_in_the_order_chosen(self, collection):
        proposal, clerk, activities = collection
        call(proposal, clerk, activities=activities)
        records = proposal.records()
        assert [record.activity_name for record in records] == BUSINESSES
        assert [record.position for record in records] == [1, 2, 3]
        assert {(record.department_name, record.responsible) for record in records} == {("区民部　収納課", "収納課長")}

    def test_a_further_sheet_starts_with_the_text_of_the_last_of_its_kind(self, collection):
        proposal, clerk, activities = collection
        (first,) = call(proposal, clerk, activities=activities[:1])
        edit_record(first, values=LINKAGE_VALUES, lock=first.lock, actor=clerk)
        (second,) = call(proposal, clerk, activities=activities[1:2])
        assert second.purpose == LINKAGE_VALUES["purpose"]
        assert second.linked_on.text == "令和4年6月"
        assert second.activity_name == BUSINESSES[1]

    def test_a_sheet_of_another_kind_starts_empty(self, collection):
        proposal, clerk, activities = collection
        (first,) = call(proposal, clerk, activities=activities[:1])
        edit_record(first, values=LINKAGE_VALUES, lock=first.lock, actor=clerk)
        (use,) = call(proposal, clerk, kind=OUT_OF_PURPOSE)
        assert (use.purpose, use.position) == ("", 2)

    def test_adds_all_three_or_none(self, collection):
        proposal, clerk, activities = collection
        with trail_breaks(after=5):
            call(proposal, clerk, activities=activities)

    @pytest.mark.parametrize("kind", list(KINDS.values()), ids=list(KINDS))
    def test_three_identical_sheets_for_three_businesses_are_filled_in_together(self, collection, kind, layouts):
        proposal, clerk, activities = collection
        client = Client()
        client.force_login(clerk)
        chosen = {"kind": kind.code, "activities": [activity.pk for activity in activities]}
        added = client.post(reverse("add_record", args=[proposal.pk]), chosen)
        first = proposal.records()[0]
        assert added.headers["Location"].startswith(f"/records/{kind.code}/{first.pk}/questions/")
        registered_activity(section("税務課"), name="課税に関する業務", number_as_printed="0902-01")
        given = {"providing_department": section("税務課").pk, "providing_number": "0902-01", "subject": "見本の委託"}
        answer_all(client, client.get(added.headers["Location"]), **given)
        sheets = [sheet_fragment(record) for record in proposal.records()]
        assert [BUSINESSES[number] in sheet for number, sheet in enumerate(sheets)] == [True] * 3
        assert len({sheet.replace(name, "業務") for sheet, name in zip(sheets, BUSINESSES, strict=True)}) == 1
        assert {record.purpose for record in proposal.records()} == {TYPED["purpose"]}


def test_a_business_without_a_number_leaves_the_box_empty_and_one_with_a_number_fills_it():
    proposal = draft()
    clerk = person(Role.CLERK, proposal.department)
    numbered = registered_activity(proposal.department, number_as_printed="１３０９－１４")
    without = registered_activity(proposal.department, name="番号のない業務")
    first, second = call(proposal, clerk, activities=[numbered, without])
    assert (first.activity_number, second.activity_number) == ("1309-14", "")
    assert (first.activity, second.activity) == (numbered.activity, without.activity)
