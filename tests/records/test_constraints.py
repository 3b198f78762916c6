"""制約: what must never be is refused by the database itself, for whoever writes past the services."""

import pytest
from django.db import IntegrityError, connection, transaction

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.proposals.services import steps
from registry.records.proposals.services.drafting import create_proposal
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE
from tests.organization.factories import person
from tests.records.factories import (
    FOR_COUNCIL,
    SUBMITTED_ON,
    accepted,
    carry_on,
    change_of,
    decided,
    draft,
    files_in,
    section,
    submitted,
    the_record,
)
from tests.registry.factories import registered_activity
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]


def write(row, **columns):
    """Write columns as an administrator of the database could, past models and services."""
    changes = ", ".join(f"{name} = %s" for name in columns)
    with transaction.atomic(), connection.cursor() as cursor:
        cursor.execute(f"UPDATE {row._meta.db_table} SET {changes} WHERE id = %s", [*columns.values(), row.pk])


def refused(row, constraint, **columns):
    """Assert that the named constraint refuses the write, and that the row stays as it was."""
    before = type(row).objects.filter(pk=row.pk).values().get()
    with pytest.raises(IntegrityError) as refusal:
        write(row, **columns)
    assert constraint in str(refusal.value)
    assert type(row).objects.filter(pk=row.pk).values().get() == before


def delete(table, pk):
    """Delete a row as an administrator of the database could."""
    with transaction.atomic(), connection.cursor() as cursor:
        cursor.execute(f"DELETE FROM {table} WHERE id = %s", [pk])
        connection.check_constraints()


PERIOD_LINES = {
    "both lines": {"continues_from": "2000-04-01//open/平成12年4月1日以降継続"},
    "no line": {"period_from": "//blank/", "period_to": "//blank/"},
    "no last day": {"period_to": "//blank/"},
    "no first day": {"period_from": "//blank/"},
}


_rows, files = shared(lambda: files_in("draft", "submitted", "decided"))


def test_exactly_one_period_line_once_the_file_has_left_the_department():
    proposal = submitted(OUT_OF_PURPOSE)
    for status in ("submitted", "accepted", "reported"):
        use = the_record(proposal if status == "submitted" else carry_on(proposal, status))
        assert use.status == status
        for lines in PERIOD_LINES.values():
            refused(use, "outofpurposeuse_exactly_one_period", **lines)


class TestThePeriodOfADraft:
    _rows, use = shared(lambda: the_record(draft(OUT_OF_PURPOSE)), scope="class")

    def test_a_draft_may_hold_any_of_them(self, use):
        for lines in PERIOD_LINES.values():
            with rolled_back(lines):
                write(use, **lines)
                use.refresh_from_db()
                assert use.status == "draft"

    def test_a_draft_period_runs_forward_too(self, use):
        backwards = {"period_to": "2021-11-29/2021-11-29/day/令和3年11月29日"}
        refused(use, "outofpurposeuse_period_in_order", **backwards)

    def test_the_period_may_be_one_day_long(self, use):
        write(use, period_to="2021-11-30/2021-11-30/day/令和3年11月30日")


@pytest.mark.parametrize("kind", [LINKAGE, OUT_OF_PURPOSE])
def test_nothing_is_in_force_before_a_decision_or_an_acceptance(kind):
    proposal = draft(kind)
    refused(the_record(proposal), "_in_force_by_decision", valid_from="2022-04-01")
    steps.approve_proposal(steps.request_approval(proposal, actor=SYSTEM), actor=SYSTEM, on=SUBMITTED_ON)
    refused(the_record(proposal), "_in_force_by_decision", valid_from="2022-04-01")


def test_a_linkage_that_goes_by_consultation_is_not_in_force_by_its_acceptance():
    refused(the_record(accepted()), "linkageversion_in_force_by_decision", valid_from="2022-06-01")


def test_what_is_in_force_cannot_become_a_draft_again(files):
    refused(the_record(files["decided"]), "linkageversion_in_force_by_decision", status="draft")


def test_a_period_in_force_is_never_empty(files):
    record = the_record(files["decided"])
    refused(record, "linkageversion_period_is_not_empty", valid_to="2022-06-01")
    refused(record, "linkageversion_period_is_not_empty", valid_to="2022-05-31")
    refused(the_record(files["submitted"]), "linkageversion_period_is_not_empty", valid_to="2022-05-31")


def test_a_decision_has_its_number(files):
    refused(the_record(files["decided"]), "linkageversion_decided_has_number", consultation_number="")
    use = the_record(decided(OUT_OF_PURPOSE, **FOR_COUNCIL))
    refused(use, "outofpurposeuse_decided_has_number", consultation_number="")


def test_a_file_that_left_the_department_has_its_day(files):
    refused(files["submitted"], "proposal_submitted_has_form_date", form_date=None)


def broken_rule(refusal):
    """SQLite names the columns of a unique rule, PostgreSQL its name."""
    return str(refusal.value)


def test_a_record_has_one_undecided_version(files):
    record = the_record(files["decided"])
    change = the_record(change_of(record, changed_on="令和5年4月1日"))
    other = the_record(files["draft"])
    with pytest.raises(IntegrityError) as refusal:
        write(other, linkage_id=change.linkage_id)
    assert "linkage" in broken_rule(refusal)


def test_a_business_number_is_given_once():
    first = registered_activity(number_as_printed="1309-14").activity
    second = registered_activity(number_as_printed="1303-02").activity
    with pytest.raises(IntegrityError) as refusal:
        write(second, number=first.number)
    assert "number" in broken_rule(refusal)


def test_any_number_of_businesses_may_be_without_one():
    assert {registered_activity().activity.number for _ in range(3)} == {None}


def test_a_submission_token_makes_one_thing(files):
    for status in ("draft", "submitted"):
        with pytest.raises(IntegrityError):
            write(files[status], token=files["decided"].token.hex)


def test_what_others_point_to_cannot_be_deleted(files):
    department = section("収納課")
    clerk = person(Role.CLERK, department)
    proposal = create_proposal(title="案件", department=department, actor=clerk)
    pointed_to = {
        "department": ("organization_department", department.pk),
        "record": ("records_linkage", the_record(files["submitted"]).linkage_id),
        "activity": ("registry_activity", registered_activity().activity_id),
        "written_by": ("organization_user", proposal.written_by_id),
    }
    for table in ["department", "record", "activity", "written_by"]:
        with rolled_back(table):
            name, pk = pointed_to[table]
            with pytest.raises(IntegrityError):
                delete(name, pk)
