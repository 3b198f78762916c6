"""The admin as a way in: its index, and each list's filter, dates and links."""

import re
from datetime import date

import pytest
from django.contrib import admin
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from lxml import html

from councils.models import AgendaItem, Meeting
from incidents.models import Incident
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Succession
from registry.activities.models import ActivityVersion
from registry.file_register.models import FileCount, PersonalFileVersion
from registry.records.models import LinkageVersion, OutOfPurposeUseVersion, OutsourcingVersion, ProvisionVersion
from tests.client import Client
from tests.e2e.drafts import person
from tests.file_register.factories import counted, file_draft, published, registered_file
from tests.organization.factories import DepartmentFactory
from tests.registry.factories import registered_activity
from tests.wards import standing_ward

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("_ward")]

RECORDS = [OutsourcingVersion, LinkageVersion, OutOfPurposeUseVersion, ProvisionVersion]
MAIN = [ActivityVersion, PersonalFileVersion, *RECORDS, Meeting, Incident]
LONG_DATE = re.compile(r"(令和|平成|昭和|\d\d)(元|\d+)年\d+月|\d{4}[-/]\d+[-/]\d+")


@pytest.fixture(scope="module")
def _ward(django_db_setup, django_db_blocker):
    with standing_ward("nerima", django_db_blocker):
        yield


def signed_in(username="kokai-tanto"):
    client = Client()
    client.force_login(person(username))
    return client


def list_url(model):
    return reverse(f"admin:{model._meta.app_label}_{model._meta.model_name}_changelist")


def listed(client, model, **query):
    return list(client.get(list_url(model), query).context["cl"].queryset)


def test_the_index_begins_with_the_registers_and_names_each_table_once():
    links = html.fromstring(signed_in().get("/admin/").text).xpath("//main//tbody//th/a/@href")
    assert links[: len(MAIN)] == [list_url(model) for model in MAIN]
    assert sorted(links) == sorted(list_url(model) for model in admin.site._registry)


@pytest.mark.sweep
@pytest.mark.parametrize("username", ["kokai-tanto", "kanri"])
def test_every_list_has_short_dates_and_links_that_open(username):
    published(counted(registered_file(), "1,000人"))
    client = signed_in(username)
    urls = [table["admin_url"] for app in client.get("/admin/").context["app_list"] for table in app["models"]]
    assert list_url(LinkageVersion) in urls
    for url in urls:
        rows = html.fromstring(client.get(url).text).xpath("//table[@id='result_list']/tbody/tr")
        cells = [cell.text_content() for row in rows for cell in row]
        assert [text for text in cells if LONG_DATE.match(text)] == [], url
        if not rows:
            continue
        links = {link.text: link.get("href") for link in rows[0].xpath("*[@class='field-row_links']/a")}
        assert "履歴" in links, url
        assert "職員画面" in links or username == "kanri", url
        for label in links.keys() & {"履歴", "職員画面"}:
            assert client.get(links[label]).status_code == 200, (url, label)


def test_a_row_links_to_what_its_own_page_prints_and_more_rows_cost_no_query():
    client = signed_in()
    registered_file()
    for model in MAIN:
        for row in html.fromstring(client.get(list_url(model)).text).xpath("//table[@id='result_list']/tbody/tr")[:3]:
            (own_page,) = row.xpath("th/a/@href")
            papers = [url for _, url in client.get(own_page).context["print_links"]]
            if len(papers) > 1:
                papers = [own_page]
            assert row.xpath("td/a[starts-with(., 'PDF')]/@href") == papers, own_page
    counts = []
    for _ in range(2):
        registered_activity()
        with CaptureQueriesContext(connection) as queries:
            client.get(list_url(ActivityVersion))
        counts.append(len(queries))
    assert counts[0] == counts[1] <= 11


@pytest.mark.postgresql_sweep
def test_every_list_of_a_departments_rows_filters_by_it():
    client = signed_in()
    newcomer = DepartmentFactory()
    for model, table in admin.site._registry.items():
        if model in MAIN or table.department_path or (hasattr(model, "owned_by") and model is not Department):
            response = client.get(list_url(model), {"section": newcomer.pk})
            assert list(response.context["cl"].queryset) == [], model
            assert f'value="{newcomer.pk}" selected' in response.text, model
    record = LinkageVersion.objects.first()
    assert record in listed(client, LinkageVersion, section=record.owner.pk, state="all")
    item = AgendaItem.objects.filter(proposal__isnull=False).first()
    assert listed(client, Meeting, section=item.proposal.owner.pk).count(item.meeting) == 1


def test_a_department_finds_its_predecessors_rows_and_an_unknown_one_is_refused():
    client = signed_in()
    version = registered_activity()
    successor = DepartmentFactory()
    Succession(before=version.department, after=successor, on=date(2024, 4, 1)).save_as(
        SYSTEM, action="reorganize", reason="改称"
    )
    assert listed(client, ActivityVersion, section=successor.pk) == [version]
    refused = client.get(list_url(ActivityVersion), {"section": "収納"}, follow=True)
    assert "指定された課が見つかりません" in refused.text


def test_an_administrator_finds_no_count_of_a_draft():
    draft = counted(file_draft(), "1,000人")
    count = FileCount.objects.filter(file=draft.file).last()
    assert count in listed(signed_in(), FileCount)
    assert count not in listed(signed_in("kanri"), FileCount)
