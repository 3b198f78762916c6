"""A yearly 目的外利用 or 外部提供 is renewed in 年度更新. Its provider is still asked, and the office accepts it."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from nerima_core.common import municipality
from nerima_core.common.wareki import PartialDate
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, Ward
from registry.records.contracts.services import renewals
from registry.records.contracts.services.sheet_renewals import SheetInput, field_key
from registry.records.filings.links import question_url
from registry.records.models import ProvisionVersion, RenewalBatch
from registry.records.models.renewals import table_url
from registry.records.proposals.services import settling, steps
from registry.records.register.services.consents import withdraw_consent
from registry.records.register.services.endings import answer_of
from registry.records.register.yearly_sheets import next_period, sheets_of
from registry.records.sheets.kinds import OUT_OF_PURPOSE, PROVISION
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.organization.test_features import switch_off
from tests.records import factories as made
from tests.records.contracts import LAST, NEXT, approve_as_shown
from tests.records.test_filings import press
from tests.records.test_one_change import accept
from tests.seeds import seed_layouts
from tests.visiting import Visitor
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db
TODAY, WHY = timezone.localdate(), {"reason": "誤りのため"}


def in_force(clerk, kind, answer, **values):
    period = {"period_from": "令和5年6月1日", "period_to": PartialDate.of(LAST), "continues_from": ""}
    period |= {"continuing_clause": ""} if kind is PROVISION else {}
    proposal = made.draft(kind, department=made.the_section(), **made.UNDER_THE_ACT[kind.code] | period | values)
    if answer:
        visitor = Visitor(clerk)
        press(visitor, visitor.open(question_url(made.the_record(proposal), question="yearly")), "保存", yearly=answer)
    return accept(proposal)[0]


def build():
    seed_layouts(SYSTEM)
    department = made.the_section()
    clerk = person(Role.CLERK, department)
    use = in_force(clerk, OUT_OF_PURPOSE, "without_gap")
    in_force(clerk, PROVISION, "", partner_name="見本協議会")
    return SimpleNamespace(
        department=department,
        clerk=clerk,
        head=person(Role.HEAD, department),
        provider=person(Role.CLERK, use.providing_department),
        use=use,
        provision=in_force(clerk, PROVISION, "without_gap"),
    )


_rows, ward = shared(build)


def test_a_sheet_is_not_offered_while_its_module_is_off(ward):
    Ward(name="練馬区").save_as(SYSTEM, action="load_demo")
    switch_off("provision")
    with municipality.cache_scope(reads_on_demand=True):
        assert sheets_of(ward.department, TODAY) == [ward.use]


def requested(ward, choices):
    marks = {record: SheetInput(choice, *next_period(record)) for record, choice in choices.items()}
    batch = renewals.renew_contracts(ward.department, marks={}, sheet_marks=marks, lock=0, actor=ward.clerk)
    return renewals.request_renewal(batch, actor=ward.clerk)


@pytest.mark.parametrize(
    ("answer", "first", "last", "expected"),
    [
        ("without_gap", "2026-10-01", "2027-03-31", ("2027-04-01", "2028-03-31")),
        ("same_season", "2026-06-01", "2026-07-31", ("2027-06-01", "2027-07-31")),
        ("same_season", "2027-02-01", "2027-02-28", ("2028-02-01", "2028-02-29")),
        ("same_season", "2024-04-01", "2027-03-31", ("2027-04-01", "2028-03-31")),
    ],
)
def test_the_suggested_period_follows_the_clerks_answer(answer, first, last, expected):
    first, over = date.fromisoformat(first), date.fromisoformat(last) + timedelta(days=1)
    record = ProvisionVersion(answers={"yearly": [answer]}, period_from=PartialDate.of(first), valid_to=over)
    assert next_period(record) == tuple(map(date.fromisoformat, expected))


@pytest.mark.both_engines
def test_the_heads_approval_files_a_change_that_the_provider_and_the_office_still_decide(ward):
    assert set(sheets_of(ward.department, TODAY)) == {ward.use, ward.provision}
    steps_offered = [task.step_url for task in tasks(ward.clerk, "ending")]
    assert steps_offered.count(table_url(ward.department)) == 2
    clerk, head = Visitor(ward.clerk), Visitor(ward.head)
    choices = {field_key("choice", record): "renew" for record in (ward.use, ward.provision)}
    table = clerk.open(table_url(ward.department))
    early = press(clerk, table, "承認依頼", **choices, **{field_key("starts_on", ward.use): str(LAST)})
    assert (early.status, "翌日から1年以内" in early.response.text, RenewalBatch.objects.exists()) == (422, True, False)
    press(clerk, table, "承認依頼", **choices)
    press(head, head.open(RenewalBatch.objects.get().get_absolute_url()), "承認")

    use, provision = ward.use.replaced_by.get(), ward.provision.replaced_by.get()
    assert [(one.status, one.valid_from) for one in (use, provision)] == [("submitted", None)] * 2
    assert sheets_of(ward.department, TODAY) == []
    with refused(DomainError, "提供する課の確認"):
        settling.accept_proposal(use.proposal, actor=SYSTEM)
    steps.confirm_provision(use, actor=ward.provider)
    for change in (use, provision):
        settling.accept_proposal(change.proposal, actor=SYSTEM)
        change.refresh_from_db()
        assert (change.valid_from, change.last_day) == (NEXT, next_period(ward.use)[1])
        assert change.answers["yearly"] == ["without_gap"]
    with refused(DomainError, "承認の後に受理されています"):
        renewals.undo_renewal(RenewalBatch.objects.get(), actor=ward.head, **WHY)


def test_an_undo_withdraws_the_change_and_the_answer_to_end_and_the_batch_is_approved_again(ward):
    batch = approve_as_shown(requested(ward, {ward.use: "renew", ward.provision: "end"}), actor=ward.head)
    assert (answer_of(ward.provision).answer, sheets_of(ward.department, TODAY)) == ("ends", [])
    renewals.undo_renewal(batch, actor=ward.head, **WHY)
    assert set(sheets_of(ward.department, TODAY)) == {ward.use, ward.provision}
    renewals.submit_renewal(batch, actor=ward.head)
    assert sorted(ward.use.replaced_by.values_list("status", flat=True)) == ["submitted", "withdrawn"]


def test_a_use_whose_consent_was_withdrawn_since_the_request_is_left_out(ward):
    batch = requested(ward, {ward.use: "renew", ward.provision: "renew"})
    withdraw_consent(ward.use, ends_on=TODAY, actor=ward.provider, **WHY)
    approve_as_shown(batch, actor=ward.head)
    assert (ward.use.replaced_by.exists(), ward.provision.replaced_by.exists()) == (False, True)
    assert "同意の撤回" in Visitor(ward.head).open(batch.get_absolute_url()).response.text


def test_the_table_asks_as_much_for_many_sheets_as_for_few(ward, client):
    def statements():
        client.get(table_url(ward.department))
        with CaptureQueriesContext(connection) as queries:
            client.get(table_url(ward.department))
        return len(queries)

    client.force_login(ward.clerk)
    few = statements()
    in_force(ward.clerk, PROVISION, "same_season", partner_name="見本連合会")
    assert statements() == few
