"""記録票の編集: what was typed is saved."""

import pytest
from django.core.exceptions import ValidationError

from nerima_core.history.errors import StaleEdit
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from registry.records.proposals.services.drafting import edit_record
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE
from tests.organization.factories import person
from tests.records.factories import draft, section, the_record
from tests.registry.factories import registered_activity
from tests.wards import shared
from tests.writes import nothing_written, refused

pytestmark = [pytest.mark.django_db, pytest.mark.quick]


def call(proposal, actor, record=None, **values):
    record = record or the_record(proposal)
    return edit_record(record, values=values or {"purpose": "新しい目的"}, lock=record.lock, actor=actor)


_rows, proposal = shared(draft)


def test_saves_the_texts_as_typed_and_counts_the_save(proposal):
    before = the_record(proposal)
    rows = before.history.count()
    record = call(proposal, person(Role.CLERK, proposal.department), linked_on="令和４年６月　１日", purpose=" 目的 ")
    assert (record.linked_on.text, record.purpose) == ("令和４年６月　１日", " 目的 ")
    assert record.lock == before.lock + 1
    assert record.history.count() == rows + 1


def test_a_save_without_a_change_leaves_no_trail(proposal):
    clerk = person(Role.CLERK, proposal.department)
    first = the_record(proposal)
    values = {name: getattr(first, name) for name in LINKAGE.editable}
    with nothing_written():
        edit_record(first, values=values, lock=first.lock, actor=clerk)


def test_a_date_respelt_is_a_change(proposal):
    record = call(proposal, person(Role.CLERK, proposal.department), linked_on="R4.6")
    assert (record.linked_on.text, record.lock) == ("R4.6", 2)


def test_a_text_longer_than_any_sheet_is_refused(proposal):
    actor = person(Role.CLERK, proposal.department)
    call(proposal, actor, purpose="あ" * 10_000)
    with refused(ValidationError) as refusal:
        call(proposal, actor, provided_items="あ" * 10_001)
    assert "10000文字以内" in "".join(refusal.value.messages)


def test_finds_the_business_by_the_number_typed_in_any_spelling(proposal):
    activity = registered_activity(proposal.department, number_as_printed="1309-14").activity
    record = call(proposal, person(Role.CLERK, proposal.department), activity_number="（１３０９－１４）")
    assert (record.activity, record.activity_number) == (activity, "（１３０９－１４）")


def test_the_ground_chooses_the_route_of_a_use():
    proposal = draft(OUT_OF_PURPOSE)
    clerk = person(Role.CLERK, proposal.department)
    assert the_record(proposal).route == "report"
    assert call(proposal, clerk, grounds=["council", "law"]).route == "consultation"
    assert call(proposal, clerk, grounds=["law"]).route == "report"


def test_a_stale_edit_is_refused_and_shows_what_stands(proposal):
    clerk, stale = person(Role.CLERK, proposal.department), the_record(proposal)
    call(proposal, clerk, purpose="先の人の目的")
    with refused(StaleEdit) as refusal:
        call(proposal, clerk, stale, purpose="後の人の目的")
    assert refusal.value.current.purpose == "先の人の目的"


@pytest.mark.parametrize(
    ("kind", "values", "message"),
    [
        (LINKAGE, {"linked_on": "令和4年2月30日"}, "令和4年2月30日という日はありません。"),
        (OUT_OF_PURPOSE, {"period_to": "令和3年11月29日"}, "期間の末日は、初日より前にはできません。"),
        (OUT_OF_PURPOSE, {"purpose": "目的", "department_name": "あ" * 201}, "200"),
    ],
)
def test_what_no_sheet_can_hold_is_refused_by_name(kind, values, message):
    proposal = draft(kind)
    clerk = person(Role.CLERK, proposal.department)
    with refused(ValidationError) as refusal:
        call(proposal, clerk, **values)
    assert message in "".join(refusal.value.messages)


def test_a_draft_may_hold_both_period_lines_while_it_is_written():
    proposal = draft(OUT_OF_PURPOSE)
    record = call(proposal, person(Role.CLERK, proposal.department), continues_from="平成12年4月1日")
    assert (bool(record.period_from), bool(record.continues_from)) == (True, True)


def test_a_clerk_of_another_department_cannot_save_into_a_draft_that_names_theirs():
    provider = section("区立中学校")
    proposal = draft(OUT_OF_PURPOSE, providing_department=provider)
    stranger = person(Role.CLERK, provider)
    with refused(NotPermitted):
        call(proposal, stranger)
