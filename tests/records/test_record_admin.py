"""案件と記録票 in the admin: the rows that the permission table shows, their sheets and trail; nothing to write."""

import pytest
from django.urls import reverse

from nerima_core.organization.models import Role
from registry.records.models import LinkageVersion
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING
from tests.client import Client
from tests.organization.factories import AssignmentFactory, person
from tests.printing.papers import text_of
from tests.records.factories import decided, draft, migrated, the_record
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
TABLES = {LINKAGE: "linkageversion", OUT_OF_PURPOSE: "outofpurposeuseversion"}
EVERY = {"state": "all"}


@pytest.fixture
def sign_in():
    """A browser in which this person is signed in."""

    def make(user):
        client = Client()
        client.force_login(user)
        return client

    return make


def listing(table):
    return reverse(f"admin:records_{table}_changelist")


def page(name, table, row):
    return reverse(f"admin:records_{table}_{name}", args=[row.pk])


def print_all(client, *records):
    sent = {"action": "print_sheets", "_selected_action": [record.pk for record in records]}
    return client.post(listing("linkageversion") + "?state=all", sent, follow=True)


@pytest.mark.parametrize("kind", TABLES)
def test_an_administrator_finds_no_draft_of_a_department(kind, sign_in):
    record, client = the_record(draft(kind)), sign_in(person(Role.ADMIN))
    assert list(client.get(listing(TABLES[kind]), EVERY).context["cl"].queryset) == []
    for name in ("change", "history"):
        assert client.get(page(name, TABLES[kind], record)).status_code == 302


class TestWithALinkageInForce:
    _rows, record = shared(lambda: the_record(decided()), scope="class")

    def test_an_administrator_finds_what_is_in_force_with_its_trail(self, sign_in, record):
        client = sign_in(person(Role.ADMIN))
        assert list(client.get(listing("linkageversion")).context["cl"].queryset) == [record]
        assert client.get(page("change", "linkageversion", record)).status_code == 200
        shown = client.get(page("history", "linkageversion", record)).content.decode()
        for text in ("審議会の決定の記入", "諮問番号", "システム"):
            assert text in shown
        assert "変更履歴がありません" not in shown

    def test_an_administrator_prints_what_is_in_force_and_no_draft(self, sign_in, record):
        in_force, hidden = record, the_record(draft(partner_name="まだ見えない相手方"))
        client = sign_in(person(Role.ADMIN))
        assert print_all(client, hidden)["Content-Type"] != "application/pdf"
        printed = text_of(print_all(client, in_force, hidden).content)
        assert in_force.partner_name in printed
        assert hidden.partner_name not in printed


def test_an_administrator_has_no_list_of_files(sign_in):
    client = sign_in(person(Role.ADMIN))
    assert client.get(listing("proposal")).status_code == 403
    assert listing("proposal") not in client.get(reverse("admin:index")).content.decode()


class TestWithADraft:
    _rows, proposal = shared(draft, scope="class")

    def test_the_office_finds_the_files_that_the_table_shows_it(self, sign_in, proposal):
        assert list(sign_in(person(Role.OFFICE)).get(listing("proposal")).context["cl"].queryset) == [proposal]

    def test_an_administrator_who_is_also_a_clerk_finds_the_drafts_of_the_own_department_only(self, sign_in, proposal):
        own, other = the_record(proposal), the_record(draft())
        user = person(Role.ADMIN)
        AssignmentFactory(user=user, department=own.proposal.department, role=Role.CLERK)
        client = sign_in(user)
        assert list(client.get(listing("linkageversion"), EVERY).context["cl"].queryset) == [own]
        assert print_all(client, own)["Content-Type"] == "application/pdf"
        assert print_all(client, other)["Content-Type"] != "application/pdf"

    def test_nobody_writes_a_record_here(self, sign_in, proposal):
        record, client = the_record(proposal), sign_in(person(Role.OFFICE))
        assert client.post(page("change", "linkageversion", record), {"purpose": "別の目的"}).status_code == 403
        assert client.post(page("delete", "linkageversion", record), {"post": "yes"}).status_code == 403
        assert LinkageVersion.objects.get().purpose == record.purpose


def test_contracts_of_one_activity_are_told_apart_and_found_by_what_the_list_shows(sign_in):
    first, second = (
        the_record(migrated(OUTSOURCING, subject=f"{name}の委託", partner_name=f"{name}社", continues_from=start))
        for name, start in (("甲", "令和2年4月1日"), ("乙", "令和3年4月1日"))
    )
    client, url = sign_in(person(Role.ADMIN)), listing("outsourcingversion")
    assert all(text in client.get(url).text for text in ("甲の委託", "乙社", "R3.4.1"))
    for text, rows in (("乙社", [second]), ("甲の委託", [first]), ("R2.6.1", [first]), ("丙社", [])):
        assert list(client.get(url, {"q": text}).context["cl"].queryset) == rows, text
    for partner, typed in (("見本ＡＢ社", "見本AB社 委託"), ("見本CD社", '"見本ＣＤ社"')):
        record = the_record(migrated(OUTSOURCING, subject="丁の委託", partner_name=partner))
        assert list(client.get(url, {"q": typed}).context["cl"].queryset) == [record]
    shown = client.get(page("change", "outsourcingversion", first)).text
    assert all(text in shown for text in ("外部委託記録票</h2>", "手続・効力", "令和2年4月1日"))
    assert not any(text in shown for text in ("保存回数", "2020年", page("change", "proposal", first.proposal)))


def test_reference_data_are_listed_in_wareki(sign_in):
    shown = sign_in(person(Role.ADMIN)).get(reverse("admin:printing_sheetlayout_changelist")).text
    assert ("R5.4.1" in shown, "2023年" in shown) == (True, False)
