"""A partner's page shows every record by which the company holds the ward's data, and what is at stake in each."""

import io
from datetime import date
from zipfile import ZipFile

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from lxml import html
from openpyxl import load_workbook

from incidents.spreading.addressees import addressees
from incidents.spreading.forms import OpenSpreadForm
from nerima_core.common.wareki import parse
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.contracts.services import partners, successions
from registry.records.models import Partner
from registry.records.register.companies import company_url
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING, PROVISION
from tests.ending import end_transaction
from tests.incidents.factories import reported
from tests.incidents.pages import signed_in
from tests.organization.factories import person
from tests.records.factories import FOR_COUNCIL, decided, section, the_record
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.quick]

CLOUD, DAY = "見本クラウド株式会社", {"as_of": "R4.6.30"}
ENDED = {"continues_from": "", "period_from": "R4.4.1", "period_to": "R4.5.31"}
CONTACT = {"contact_section": "保安室", "contact_telephone": "03-0000-0001", "contact_email": "sos@mihon.example"}


def filed(kind, department, **values):
    return the_record(decided(kind, department=section(department), **values))


def build():
    behind = [
        {"name": "見本クラウド㈱", "work": "保管", "permitted_on": "R4.1.20"},
        {"name": "見本倉庫", "work": "配送", "permitted_on": "R4.1.20"},
    ]
    final = [{"role": "final", "name": CLOUD, "note": ""}]
    return {
        "own": filed(
            OUTSOURCING, "健康課", subject="健診", partner_name=CLOUD, volume="約7,777人", sensitive_data="yes"
        ),
        "sub": filed(OUTSOURCING, "予防課", subject="接種", partner_name="見本データ株式会社", subcontracts=behind),
        "via": filed(LINKAGE, "母子課", onward_partners=[{"role": "via", "name": f"見本回線、{CLOUD}", "note": ""}]),
        "final": filed(PROVISION, "母子課", onward_partners=final, **FOR_COUNCIL),
        "ended": filed(OUTSOURCING, "収納課", subject="振替", partner_name=CLOUD, **ENDED),
        "other": filed(OUTSOURCING, "税務課", subject="印刷", partner_name="見本印刷株式会社"),
    }


_rows, records = shared(build)


def rows_of(client, url, *columns, **query):
    rows = client.get(url, DAY | query | {"format": "json"}, follow=True).json()["rows"]
    return [tuple(row[name] for name in columns) for row in rows]


@pytest.mark.both_engines
def test_the_table_has_every_role_and_the_ended_contract_until_its_certificate(records):
    office, url = signed_in(Role.OFFICE), records["own"].partner.get_absolute_url()
    assert rows_of(office, url, "役割", "状態", "要配慮個人情報", "件数・人数") == [
        ("委託先", "有効", "あり", "約7,777人"),
        ("再委託先", "有効", "未確認", "未確認"),
        ("経由", "有効", "未確認", "未確認"),
        ("最終提供先", "有効", "未確認", "未確認"),
        ("委託先", "終了（返還・廃棄の証明書なし）", "未確認", "未確認"),
    ]
    page = html.fromstring(office.get(url, DAY).text)
    assert [one.text_content().split()[-1] for one in page.xpath("//dd[@class='fig']")] == ["4課", "5件", "1件", "0件"]
    links = {one.text: one.get("href") for one in page.xpath("//dd[@class='d']/a")}
    found = {words: office.get(f"{url}{link}&format=json").json()["count"] for words, link in links.items()}
    assert found == {"うち終了した委託 1件": 1, "ほかに未確認 4件": 4, "ほかに未確認 5件": 5}
    book = load_workbook(io.BytesIO(office.get(url + page.xpath("//a[contains(., 'Excel出力')]/@href")[0]).content))
    assert (book.worksheets[0].max_row, "保存先" in next(book.worksheets[0].values)) == (6, True)
    records["ended"].store_as(SYSTEM, action="record_contract", return_certificate_on=parse("R4.7.1"))
    assert [len(rows_of(office, url, as_of=day)) for day in ("R4.6.30", "R4.7.1")] == [5, 4]


def test_a_name_opens_its_company_also_if_only_a_subcontractor_has_it_and_mergers_are_followed(records):
    office = signed_in(Role.OFFICE)
    only_behind, spelt = (reverse("view_partner_name", args=[name]) for name in ("見本倉庫", "見本クラウド（株）"))
    assert only_behind in office.get(reverse("flow_map"), DAY).text
    assert rows_of(office, only_behind, "役割", "件名・システム") == [("再委託先", "接種")]
    assert "相手方の台帳にない名称です" in office.get(only_behind).text
    odd = [office.get(reverse("view_partner_name", args=[name]), {"export": "xlsx"}) for name in ("'甲/乙'", "甲\0")]
    assert [response.status_code for response in odd] == [200, 404]
    assert len(rows_of(office, spelt)) == 5
    former, heir = records["other"].partner, records["own"].partner
    successions.succeed_partner(former, successor=heir, on=date(2022, 6, 1), reason="合併", actor=person(Role.OFFICE))
    assert [len(rows_of(office, one.get_absolute_url())) for one in (former, heir)] == [6, 6]


@pytest.mark.parametrize("name", ["..", "甲/../../乙", "甲/./乙"])
def test_a_name_that_a_browser_would_read_as_a_relative_path_gets_no_link(name):
    assert company_url(name) == ""


def test_only_the_office_and_the_departments_in_the_table_read_and_change_the_contact(records):
    partner, today = records["own"].partner, date(2022, 6, 30)
    stranger = person(Role.CLERK, records["other"].owner)
    with pytest.raises(DomainError):
        partners.edit_partner(partner, values=CONTACT, lock=partner.lock, on=today, actor=stranger)
    partners.edit_partner(partner, values=CONTACT, lock=partner.lock, on=today, actor=person(Role.OFFICE))
    urls = [
        reverse(name, args=[partner.pk]) for name in ("view_partner", "edit_partner", "admin:records_partner_change")
    ]
    readers = [
        (Role.OFFICE,),
        (Role.CLERK, records["sub"].owner),
        (Role.CLERK, records["other"].owner),
        (Role.AUDITOR,),
    ]
    clients = [signed_in(*reader) for reader in readers]
    seen = [[any(text in client.get(url).text for text in CONTACT.values()) for url in urls] for client in clients]
    assert seen == [[True, True, False], [True, True, False], [False] * 3, [False] * 3]
    in_admin = reverse("admin:records_partner_changelist")
    statuses = [clients[0].get(in_admin, query).status_code for query in ({}, {"contact_telephone__startswith": "03"})]
    assert statuses == [200, 400]
    partner = Partner.objects.get(pk=partner.pk)
    partners.edit_partner(partner, values={"note": "見本"}, lock=partner.lock, on=today, actor=stranger)
    assert Partner.objects.values(*CONTACT).get(pk=partner.pk) == CONTACT


def test_the_contact_is_in_neither_the_auditors_stored_values_nor_the_evidence_files(records):
    partner = Partner.objects.get(pk=records["own"].partner_id)
    partner.store_as(SYSTEM, action="edit_partner", **CONTACT)
    partner.store_as(SYSTEM, action="edit_partner", **dict.fromkeys(CONTACT, ""), note="連絡先を削除（見本）")
    end_transaction()
    auditor = signed_in(Role.AUDITOR)
    row = ["records.partner", partner.pk]
    texts = {"page": auditor.get(reverse("recorded_changes", args=row)).text}
    files = {
        "record": reverse("record_evidence", args=row),
        "search": reverse("change_evidence", query={"register": "records.partner"}),
    }
    for name, url in files.items():
        with ZipFile(io.BytesIO(auditor.get(url).content)) as archive:
            texts[name] = archive.read("chain.jsonl").decode()
            texts[f"{name} as CSV"] = archive.read("changes.csv").decode()
    assert all("連絡先を削除（見本）" in text for text in texts.values())
    assert [name for name, text in texts.items() if any(part in text for part in CONTACT.values())] == []


def test_an_incident_at_a_subcontractor_links_here_and_its_inquiry_offers_the_other_departments(records):
    contract, office = records["sub"], signed_in(Role.OFFICE)
    incident = reported(
        contract.owner, actor="subcontractor", actor_note="見本クラウド", outsourcing=contract.outsourcing
    )
    url = records["own"].partner.get_absolute_url()
    assert f'href="{url}"' in office.get(incident.get_absolute_url(), {"tab": "facts"}).text
    assert incident.get_absolute_url() in office.get(url).text
    assert incident.get_absolute_url() not in office.get(reverse("view_partner_name", args=["見本倉庫"])).text
    given = {"incident": incident, "user": person(Role.OFFICE)}
    offered = [key for key, _ in OpenSpreadForm(**given).fields["departments"].choices]
    form = OpenSpreadForm({"title": "照会", "text": "本文", "due_on": "R20.4.1", "departments": offered}, **given)
    assert form.is_valid()
    asked = addressees(form.arguments()["whom"], incident, date(2022, 6, 30))
    assert {one.department for one in asked} == {records[name].owner for name in ("own", "via", "ended")}


def test_neither_this_page_nor_the_flows_take_more_queries_with_more_rows(records):
    office = signed_in(Role.OFFICE)
    urls = [records["own"].partner.get_absolute_url(), reverse("flow_map")]

    def count(url, query):
        office.get(url, DAY | query)
        with CaptureQueriesContext(connection) as queries:
            assert office.get(url, DAY | query).status_code == 200
        return len(queries)

    asked = [(url, query) for url in urls for query in ({}, {"export": "xlsx"}, {"view": "picture"})]
    few = [count(*one) for one in asked]
    filed(
        OUTSOURCING,
        "介護課",
        subject="認定",
        partner_name=CLOUD,
        subcontracts=[{"name": "見本倉庫", "work": "配送", "permitted_on": "R4.1.20"}],
    )
    filed(LINKAGE, "学務課", partner_name="見本回線", onward_partners=[{"role": "via", "name": CLOUD, "note": ""}])
    assert [count(*one) for one in asked] == few
