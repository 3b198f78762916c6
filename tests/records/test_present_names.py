"""A record is found under the old and the new name of its partner and its business; its sheet stays as it is."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from nerima_core.history.errors import DomainError, StaleEdit
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from registry.activities.services import register_activity
from registry.filing.procedure.corrections import undo_registration
from registry.records.contracts.services import partners, successions
from registry.records.models import Partner
from registry.records.sheets.kinds import OUT_OF_PURPOSE, OUTSOURCING
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.cast import REASON
from tests.records.factories import the_record
from tests.records.fragments import sheet_fragment
from tests.registry.factories import registered_activity, submitted_change_of
from tests.wards import shared
from tests.writes import refused

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
DAY = date(2024, 4, 1)
OLD, NEW = "見本印刷株式会社", "見本ソリューションズ株式会社"


def partner(name):
    return partners.create_partner(values={"name": name}, actor=SYSTEM)


def build():
    department = made.section("税務課")
    business = registered_activity(department, number_as_printed="0701-02", name="軽自動車税に関する業務")
    contractor = partner(OLD)
    record = the_record(made.decided(OUTSOURCING, department=department, activity_number="0701-02", partner_name=OLD))
    return record, contractor, business, person(Role.CLERK, department), person(Role.OFFICE)


_rows, ward = shared(build)


def rename(row, name, actor):
    return partners.edit_partner(row, values={"name": name}, lock=row.lock, on=DAY, actor=actor)


def finds(client, text, record, page="outsourcing_list"):
    """Whether the list finds the record; the search page must say the same."""
    listed = record in client.get(reverse(page), {"q": text}).context["rows"]
    results = client.get(reverse("search"), {"q": text}).context["results"]
    assert (record.get_absolute_url() in [result.shown.url for result in results]) == listed
    return listed


def notices(user):
    return list(Notice.objects.filter(user=user).order_by("pk").values_list("text", flat=True))


@pytest.mark.both_engines
def test_a_renamed_partner_is_found_under_both_names_until_the_renaming_is_undone(ward, client):
    record, contractor, _, clerk, office = ward
    sheet = sheet_fragment(record)
    client.force_login(clerk)
    contractor = rename(contractor, NEW, office)
    assert (finds(client, OLD, record), finds(client, NEW, record)) == (True, True)
    page = client.get(record.get_absolute_url())
    assert f"相手方「{OLD}」の現在の名称は、「{NEW}」です。" in page.text
    assert sheet_fragment(page.context["entry"].version) == sheet
    assert f"現在の相手方名：{NEW}" in client.get(reverse("outsourcing_list")).text
    undo = reverse("undo_partner_rename", args=[contractor.pk])
    assert undo not in client.get(contractor.get_absolute_url()).text
    client.force_login(office)
    assert undo in client.get(contractor.get_absolute_url()).text
    restored = successions.undo_partner_rename(contractor, reason=REASON, lock=contractor.lock, actor=office)
    assert (restored.name, restored.former_names, finds(client, NEW, record)) == (OLD, [], False)
    assert ["取り消されました" in text for text in notices(clerk)] == [False, True]
    with refused(StaleEdit):
        successions.undo_partner_rename(contractor, reason=REASON, lock=contractor.lock, actor=office)
    with refused(DomainError, "取り消す名称の変更がありません"):
        successions.undo_partner_rename(restored, reason=REASON, lock=restored.lock, actor=office)


def test_a_name_that_another_partner_has_taken_is_not_restored(ward, client):
    _, contractor, _, _, office = ward
    contractor = rename(contractor, NEW, office)
    partner(OLD)
    client.force_login(office)
    answer = client.post(reverse("undo_partner_rename", args=[contractor.pk]), {"reason": REASON, "lock": 1})
    assert (answer.status_code, "既にあります" in answer.text) == (422, True)


def test_a_sheet_from_before_its_partner_was_registered_follows_too_and_an_import_notifies(ward, client):
    *_, office = ward
    record = the_record(made.decided(OUTSOURCING, partner_name="各見本運輸"))
    clerk, row = person(Role.CLERK, record.proposal.department), partner("各 見本運輸")
    partners.assign(row, {"name": "株式会社見本物流"}, on=DAY)
    partners.save_partners([row], actor=office, action="edit_partner", reason="")
    client.force_login(clerk)
    assert (record.partner, finds(client, "見本物流", record), len(notices(clerk))) == (None, True, 1)
    assert "現在の名称は、「株式会社見本物流」" in client.get(record.get_absolute_url()).text


@pytest.mark.both_engines
def test_a_record_is_found_under_every_successor_until_the_succession_is_undone(ward, client):
    record, contractor, _, clerk, office = ward
    second, third = partner("見本データ株式会社"), partner("見本ホールディングス株式会社")
    client.force_login(office)
    step = reverse("succeed_partner", args=[contractor.pk])
    assert step in client.get(contractor.get_absolute_url()).text
    assert client.post(step, {"successor": second.pk, "on": "R6.4.1", "reason": "吸収合併"}).status_code == 303
    successions.succeed_partner(second, successor=third, on=DAY, reason=REASON, actor=office)
    rename(third, NEW, office)
    assert all(finds(client, name, record) for name in (OLD, second.name, third.name, NEW))
    assert f"相手方「{second}」の承継先は、「{NEW}」です" in client.get(record.get_absolute_url()).text
    assert record.get_absolute_url() in client.get(third.get_absolute_url()).text
    later = the_record(made.decided(OUTSOURCING, partner_name=NEW))
    assert record in client.get(later.partner.get_absolute_url()).context["rows"]
    with refused(ValidationError, "選択できません"):
        successions.succeed_partner(third, successor=contractor, on=DAY, reason=REASON, actor=office)
    with refused(DomainError, "先に「合併・承継の取消し」を行ってください"):
        successions.succeed_partner(contractor, successor=third, on=DAY, reason=REASON, actor=office)
    assert client.post(reverse("undo_partner_succession", args=[contractor.pk]), {"reason": REASON}).status_code == 303
    assert [finds(client, name, record) for name in (OLD, second.name, NEW)] == [True, False, False]
    assert (Partner.objects.get(pk=contractor.pk).succeeded_on, len(notices(clerk))) == (None, 4)


def test_a_renamed_business_is_found_on_either_side_and_the_departments_are_told(ward, client):
    record, _, business, clerk, office = ward
    values = {"providing_number": "0701-02", "providing_activity_name": business.name, "period_to": "2099-03-31"}
    use = the_record(made.reported(providing_department=business.department, **values))
    user, stranger = person(Role.CLERK, use.proposal.department), person(Role.CLERK)
    change = submitted_change_of(business, name="車両課税に関する業務")
    client.force_login(clerk)
    assert not finds(client, "車両課税", record)
    change = register_activity(change, on=DAY, actor=office)
    assert finds(client, "車両課税", record)
    assert finds(client, "軽自動車税に関する", record)
    assert finds(client, "車両課税", use, OUT_OF_PURPOSE.list_page)
    for row in (record, use):
        assert "の現在の名称は、「車両課税に関する業務」です。" in client.get(row.get_absolute_url()).text
    register_activity(submitted_change_of(change, purpose="別の目的"), on=date(2025, 4, 1), actor=office)
    assert [sum("の名称が" in text for text in notices(one)) for one in (clerk, user, stranger)] == [1, 1, 0]


def test_whoever_was_told_of_a_new_name_is_told_of_its_undo(ward):
    _, _, business, _, office = ward
    values = {"providing_number": "0701-02", "providing_activity_name": business.name, "period_to": "2099-03-31"}
    user = person(Role.CLERK, made.reported(providing_department=business.department, **values).department)
    change = register_activity(submitted_change_of(business, name="車両課税に関する業務"), on=DAY, actor=office)
    undo_registration(change, reason=REASON, actor=office)
    assert "名称の変更が取り消されました" in notices(user)[-1]


def test_a_records_page_gives_the_partners_new_address(ward, client):
    record, contractor, _, clerk, office = ward
    record.store_as(SYSTEM, action="edit_record", partner_address="練馬区豊玉北1-1")
    partners.edit_partner(contractor, values={"address": "練馬区光が丘2-2"}, lock=contractor.lock, on=DAY, actor=office)
    client.force_login(clerk)
    assert f"「{OLD}」の住所は「練馬区光が丘2-2」です。" in client.get(record.get_absolute_url()).text
