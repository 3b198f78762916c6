"""年度更新: which contracts are due, the table, and what the approval and its undo write."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from lxml import html

from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role, User
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.organization.rules import NotPermitted
from registry.activities.transfers.services import transfer_activity
from registry.records.contracts.forms.renewals import RenewalForm
from registry.records.contracts.services import renewals
from registry.records.contracts.yearly_contracts import _last_day, contracts_of
from registry.records.importing.activity_lookup import ActivityReference
from registry.records.models import OutsourcingVersion, Proposal, RenewalBatch
from registry.records.proposals.late_filings import late_filing
from registry.records.proposals.services import undoing
from registry.records.register.services import amending, record_ends
from registry.records.register.services.endings import answer_of
from registry.records.register.services.late_answers import confirm_data_categories
from tests.home.dashboards import groups
from tests.organization.factories import person
from tests.organization.one_officer import assert_approved_on_paper, choose_one_officer
from tests.records.contracts import LAST, NEXT, TODAY, approve_as_shown, contract, marked, requested
from tests.records.factories import section
from tests.registry.factories import registered_activity
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import nothing_written, refused, rolled_back

pytestmark = pytest.mark.django_db
TABLE, WHY = "/renewals/", "見本の理由"


def build():
    own, other = section("収納課"), section("税務課")
    business = registered_activity(own, number_as_printed="9004-06")
    activity = ActivityReference(business.activity_id, business.name, "9004-06")
    return SimpleNamespace(
        own=own,
        other=other,
        business=business,
        clerk=person(Role.CLERK, own),
        head=person(Role.HEAD, own),
        office=person(Role.OFFICE),
        endless=contract(own, "終期のない委託", clauses_signed_on=PartialDate.of(TODAY)),
        yearly=contract(own, "1年間の委託", end=PartialDate.of(LAST)),
        third=contract(own, "100%の委託", business=activity),
    )


_rows, ward = shared(build)


def successor(record):
    return OutsourcingVersion.objects.filter(replaces=record).exclude(status="withdrawn").first()


def due(department):
    return [one.record for one in contracts_of(department, TODAY)]


def tasks(user):
    return {group.code: group.rows for group in groups(user) if group.code.startswith(("renewals", "ending"))}


def table_of(client, url=TABLE):
    (form,) = html.fromstring(client.get(url).text).xpath("//form[@id='renewal-form']")
    return dict(form.form_values()) | {"then": "next", "renews_rest": "on"}


@pytest.mark.parametrize(
    ("renewal", "contract_to", "valid_to", "day", "last"),
    [
        ("yearly", "R9.3.31", None, "2026-12-01", "2027-03-31"),
        ("yearly", "R9.3.31", None, "2026-11-30", None),
        ("yearly", "R9.3.31", None, "2027-05-20", "2027-03-31"),
        ("yearly", "R9.3.31", "2030-04-01", "2027-01-10", "2027-03-31"),
        ("yearly", "R9.9.30", None, "2027-01-10", None),
        ("yearly", "R6.3.31", None, "2027-01-10", "2027-03-31"),
        ("yearly", "", None, "2027-05-20", "2027-03-31"),
        ("yearly", "", "2027-10-01", "2027-01-10", None),
        ("automatic", "R9.3.31", None, "2027-01-10", None),
        ("automatic", "", "2027-04-01", "2027-01-10", "2027-03-31"),
        ("", "", "2027-04-01", "2027-01-10", "2027-03-31"),
        ("", "R9.2.28", None, "2027-01-10", None),
    ],
)
def test_when_a_contract_runs_out(renewal, contract_to, valid_to, day, last):
    days = {"valid_from": date(2023, 4, 1), "valid_to": valid_to and date.fromisoformat(valid_to)}
    record = OutsourcingVersion(proposal=Proposal(), contract_renewal=renewal, contract_to=contract_to, **days)
    assert _last_day(record, date.fromisoformat(day)) == (last and date.fromisoformat(last))


def test_the_contracts_are_one_task_of_their_department_and_then_of_its_head(ward):
    contract(ward.own, "更新しない委託", contract_renewal="none")
    ((code, (task,)),) = tasks(ward.clerk).items()
    assert (code, task.day, "外部委託3件" in task.detail) == ("renewals", LAST, True)
    assert tasks(person(Role.CLERK, ward.other)) == {}
    batch = requested(ward.own, ward.clerk)
    assert tasks(ward.clerk) == {}
    assert [task.url for task in tasks(ward.head)["renewals_to_approve"]] == [batch.get_absolute_url()]


@pytest.mark.both_engines
def test_the_unchanged_take_effect_together_and_an_undo_restores_the_register(ward):
    batch = requested(ward.own, ward.clerk, {ward.third: ""})
    for actor in (ward.clerk, ward.office, person(Role.HEAD, ward.other)):
        with refused(NotPermitted):
            approve_as_shown(batch, actor=actor)
    approve_as_shown(batch, actor=ward.head)

    endless, yearly = successor(ward.endless), successor(ward.yearly)
    assert (endless.proposal, endless.proposal.status) == (yearly.proposal, "notified")
    assert (endless.valid_from, endless.valid_to, endless.replaces.valid_to) == (NEXT, None, NEXT)
    assert (yearly.valid_from, yearly.last_day) == (NEXT, yearly.contract_to.end)
    assert (endless.contract_number, endless.clauses_signed_on.is_blank) == (f"新第{ward.endless.pk}号", True)
    assert (endless.partner, endless.history.get().action) == (ward.endless.partner, "approve_renewal")
    assert Notice.objects.filter(user=ward.office, text__contains="そのまま更新2件").exists()
    assert due(ward.own) == [ward.third]
    with refused(NotPermitted):
        approve_as_shown(batch, actor=ward.head)

    with rolled_back():
        amending.revise_record(endless, title="変更", reason=WHY, actor=ward.clerk, starts_on=None)
        with refused(DomainError, "先にその案件の結果や受理を取り消し"):
            renewals.undo_renewal(batch, reason=WHY, actor=ward.head)
    with rolled_back():
        requested(ward.own, ward.clerk)
        with refused(DomainError, "手続中"):
            renewals.undo_renewal(batch, reason=WHY, actor=ward.head)
    with rolled_back():
        undoing.undo_acceptance(endless.proposal, reason=WHY, actor=ward.office)
        renewals.undo_renewal(batch, reason=WHY, actor=ward.head)
        assert len(due(ward.own)) == 3
    assert renewals.undo_renewal(batch, reason=WHY, actor=ward.office).status == "draft"
    assert [one.valid_to for one in due(ward.own)] == [None, NEXT, None]
    renewals.submit_renewal(batch, actor=ward.head)
    assert successor(ward.endless).valid_from == NEXT


def test_the_only_officer_renews_with_a_decision_on_paper(ward, client):
    choose_one_officer()
    client.force_login(ward.office)
    with rolled_back("from the table"):
        batch = marked(ward.own, person(Role.OFFICE))
        table = f"{TABLE}?department={ward.own.pk}"
        assert_approved_on_paper(client, table, table_of(client, table), batch)
    batch = requested(ward.own, ward.clerk)
    shown = {"version": client.get(batch.get_absolute_url()).context["version"]}
    assert_approved_on_paper(client, reverse("approve_renewal", args=[batch.pk]), shown, batch)


def test_one_renewed_contract_is_undone_by_itself_and_can_end_early(ward, client):
    batch = approve_as_shown(requested(ward.own, ward.clerk), actor=ward.head)
    client.force_login(ward.head)
    page = client.get(successor(ward.endless).proposal.get_absolute_url()).text
    assert ("年度更新は、課長の承認で届出済になります。" in page, "受理したため" in page) == (True, False)
    url = f"{reverse('undo_renewal', args=[batch.pk])}?line={batch.lines.get(record=ward.endless).pk}"
    assert url in client.get(batch.get_absolute_url()).text
    assert [client.post(url, {"reason": WHY}).status_code for _ in range(2)] == [303, 422]
    assert (due(ward.own), successor(ward.yearly).valid_from) == ([ward.endless], NEXT)
    change = amending.revise_record(due(ward.own)[0], title="途中の変更", reason=WHY, actor=ward.clerk, starts_on=None)
    assert due(ward.own) == []
    assert successor(ward.endless).proposal.get_absolute_url() in client.get(TABLE).text, change


def test_the_next_sheet_has_the_section_of_its_first_day_and_answers_given_since(ward):
    new = NewDepartment("納税課", ward.own.parent, "納税課長")
    reorganize([ward.own], [new], on=NEXT, actor=SYSTEM, reason="改称")
    ward.own.refresh_from_db()
    approve_as_shown(requested(ward.own, ward.clerk), actor=ward.head)
    running = OutsourcingVersion.objects.get(pk=ward.endless.pk)
    confirm_data_categories(running, sensitive_data="yes", number_data="", lock=running.lock, actor=ward.clerk)
    coming = successor(ward.endless)
    assert (coming.department_name.endswith("納税課"), coming.responsible) == (True, "納税課長")
    assert coming.sensitive_data == "yes"


def test_days_without_a_year_are_those_of_the_next_contract(ward):
    contracts = contracts_of(ward.own, TODAY)
    fields = RenewalForm(contracts=contracts, batch=None, today=TODAY).fields
    typed = zip(("starts_on", "ends_on"), contracts[0].next_period, strict=True)
    days = [fields[f"{name}_{contracts[0].record.pk}"].clean(f"{day.month}/{day.day}") for name, day in typed]
    assert tuple(days) == contracts[0].next_period


def test_the_others_become_proposals_or_run_out(ward):
    batch = requested(ward.own, ward.clerk, {ward.endless: "end", ward.yearly: "end", ward.third: "change"})
    approve_as_shown(batch, actor=ward.head)
    end, change = successor(ward.endless), successor(ward.third)
    assert (end.ends_on, end.proposal.status, end.route) == (LAST, "submitted", "notification")
    assert (change.status, change.continues_from.start, change.proposal.written_by) == ("submitted", NEXT, ward.clerk)
    assert (successor(ward.yearly), answer_of(ward.yearly).answer, due(ward.own)) == (None, "ends", [])
    for day, awaited in ((LAST, [True, True]), (NEXT, [False, False])):
        (misfits,) = groups(ward.clerk, day, only="misfits")
        assert [task.is_awaited for task in misfits.rows if "に満了し" in task.detail] == awaited
    renewals.undo_renewal(batch, reason=WHY, actor=ward.head)
    assert (len(due(ward.own)), Proposal.objects.filter(status="withdrawn").count()) == (3, 1)
    assert (successor(ward.third).status, successor(ward.third).work) == ("draft", change.work)


def test_a_contract_that_goes_on_with_one_more_item_takes_that_cell(client, ward):
    seed_layouts(SYSTEM)
    marked(ward.own, ward.clerk, {ward.third: "change"})
    change = successor(ward.third)
    client.force_login(ward.clerk)
    sheet = client.get(client.get(reverse("resume_proposal", args=[change.proposal_id]))["Location"])
    (url,) = (line.url for line in sheet.context["filing"].shown.lines if line.cell.key == "items")
    typed = {"lock": change.lock, "items": "氏名、電話番号"}
    assert set(client.post(url, typed).context["form"].errors) == {"sensitive_data", "number_data"}
    assert client.post(url, typed | {"sensitive_data": "no", "number_data": "none"})["Location"].endswith("#cell-items")
    change.refresh_from_db()
    assert (change.items, change.continues_from.start) == (typed["items"], NEXT)


def test_what_happened_since_the_request_is_shown_and_left_out(client, ward):
    batch = requested(ward.own, ward.clerk)
    client.force_login(ward.head)
    page, approve = batch.get_absolute_url(), reverse("approve_renewal", args=[batch.pk])
    seen = client.get(page).context["version"]
    record_ends.end_record(ward.yearly, title="終了", ends_on=TODAY, reason=WHY, actor=ward.clerk)
    transfer_activity(ward.business, department=ward.other, on=TODAY, reason=WHY, actor=SYSTEM)
    with nothing_written():
        refusal = client.post(approve, {"version": seen})
    assert (refusal.status_code, "内容が変わりました" in refusal.text, "他の課に移管" in refusal.text) == (
        409,
        True,
        True,
    )
    again = client.get(page)
    assert ("version", again.context["version"]) in refusal.context["fields"]
    assert [words in again.text for words in ("他の課に移管", "対象外2件")] == [True] * 2
    with rolled_back():
        amending.revise_record(ward.endless, title="変更", reason=WHY, actor=ward.clerk, starts_on=None)
        with refused(DomainError, "承認できる契約がありません"):
            approve_as_shown(batch, actor=ward.head)
    client.post(approve, {"version": again.context["version"]})
    assert "対象外2件" in client.get(page).text
    assert (successor(ward.endless).valid_from, due(ward.own), due(ward.other)) == (NEXT, [], [ward.third])


def test_a_successor_of_the_department_approves_under_its_own_name(ward):
    batch = requested(ward.own, ward.clerk)
    reorganize([ward.own], [ward.other], on=TODAY, reason=WHY, actor=SYSTEM)
    approve_as_shown(batch, actor=User.objects.get(pk=person(Role.HEAD, ward.other).pk))
    record = successor(ward.endless)
    assert (record.owner, record.department_name) == (ward.other, ward.other.full_name)


def test_a_returned_table_keeps_what_was_typed_and_a_withdrawn_one_is_a_task_again(client, ward):
    batch = requested(ward.own, ward.clerk)
    client.force_login(ward.clerk)
    assert client.get(TABLE)["Location"] == batch.get_absolute_url()
    renewals.return_renewal(batch, reason="番号の誤り", actor=ward.head)
    assert tasks(ward.clerk)["renewals"][0].state == ("returned", "差戻し")
    assert "番号の誤り" in client.get(TABLE).text
    typed = table_of(client)
    assert typed[f"contract_number_{ward.third.pk}"] == f"新第{ward.third.pk}号"
    assert client.post(TABLE, typed | {"then": ""})["Location"] == batch.table_url
    assert client.post(TABLE, typed).status_code == 422  # from a page older than that save
    assert client.post(TABLE, table_of(client))["Location"] == batch.get_absolute_url()
    assert "承認依頼済み" in client.post(TABLE, typed).text
    client.post(reverse("withdraw_renewal", args=[batch.pk]), {"reason": WHY})
    assert tasks(ward.clerk)["renewals"][0].state == ("waiting", "未入力")


def test_a_fault_stands_at_its_field_and_nothing_is_saved(client, ward):
    client.force_login(ward.clerk)
    typed, pk = table_of(client), ward.third.pk
    for name, value, place, words in [
        ("starts_on", format_date(LAST), "starts_on", "翌日から"),
        ("starts_on", "", "starts_on", "入力してください"),
        ("ends_on", format_date(LAST), "ends_on", "初日以後"),
        ("ends_on", format_date(NEXT + timedelta(days=800)), "ends_on", "1年を超え"),
        ("choice", "change", "note", "変更の理由"),
        ("contract_number", "1" * 101, "contract_number", "100文字以内"),
    ]:
        with nothing_written():
            form = client.post(TABLE, typed | {f"{name}_{pk}": value}).context["form"]
        assert (words in str(form.errors[f"{place}_{pk}"]), form[f"{name}_{pk}"].value()) == (True, value)
    assert "扱いを選択した契約がありません" in client.post(TABLE, typed | {"renews_rest": ""}).text
    contract(ward.own, "後から加わった委託")
    assert "対象の契約が変わりました" in client.post(TABLE, typed).text
    assert client.get(TABLE, {"department": ward.other.pk}).status_code == 404
    assert not RenewalBatch.objects.exists()


def test_a_head_renews_late_and_alone(client, ward):
    over = TODAY - timedelta(days=45)
    record = contract(ward.other, "更新の遅れた委託", over)
    client.force_login(person(Role.HEAD, ward.other))
    page = client.get(client.post(TABLE, table_of(client) | {"late_reason": "繁忙のため"})["Location"])
    assert [words in page.text for words in ("承認済", "起案者が承認", "繁忙のため")] == [True] * 3
    renewed = successor(record)
    assert (renewed.in_force(over + timedelta(days=1)), renewed.history.get().action) == (True, "submit_renewal")
    assert late_filing(renewed.proposal, [renewed]).reason == "繁忙のため"


def test_the_pages_ask_as_much_for_many_contracts_as_for_few(client, ward):
    def queries():
        with rolled_back(), CaptureQueriesContext(connection) as asked:
            client.post(TABLE, table_of(client) | {"then": ""})
            client.get(RenewalBatch.objects.get().get_absolute_url())
            tasks(ward.clerk)
        return len(asked)

    client.force_login(ward.clerk)
    queries()  # a first look asks what later ones know
    few = queries()
    for number in range(3):
        contract(ward.own, f"委託{number}")
    assert queries() == few


def test_an_approved_table_does_not_say_what_is_missing_now(client, ward):
    client.force_login(ward.clerk)
    client.post(TABLE, table_of(client) | {"then": ""})
    batch = RenewalBatch.objects.get()
    assert "契約番号は未入力" in client.get(batch.get_absolute_url()).text
    renewals.submit_renewal(batch, actor=ward.head)
    page = client.get(batch.get_absolute_url()).text
    assert "新しい契約（承認時）" in page
    assert "契約番号は未入力" not in page


def test_a_draft_without_a_contract_left_is_a_task_until_it_is_withdrawn(ward, client):
    def empty():
        return [task.step_url for group in groups(ward.clerk) if group.code == "empty_renewals" for task in group.rows]

    marked(ward.own, ward.clerk)
    assert empty() == []
    for record in due(ward.own):
        amending.revise_record(record, title="変更", reason="内容の変更", actor=ward.clerk, starts_on=None)
    (url,) = empty()
    client.force_login(ward.clerk)
    typed = {field.name: field.value() or "対象がないため" for field in client.get(url).context["form"]}
    assert (client.post(url, typed).status_code, empty()) == (303, [])
