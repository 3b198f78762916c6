"""A register's admin opens on the versions in force, numbers and filters them, and links them to each other."""

from datetime import date

import pytest
from django.urls import reverse
from lxml import html

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activities.services import register_activity
from registry.records.interview import answer_columns
from registry.records.models.grounds import SensitiveData
from registry.records.sheets.kinds import KINDS, OUTSOURCING, PROVISION
from tests.exported import read_table
from tests.organization.factories import person
from tests.records.factories import migrated, the_record
from tests.registry.factories import change_of, registered_activity, submitted_change_of
from tests.wards import shared

pytestmark = pytest.mark.django_db
ACTIVITIES, CONTRACTS = "/admin/registry/activityversion/", "/admin/records/outsourcingversion/"


def three_versions():
    first = registered_activity(on=date(2022, 4, 1), name="初めの名称")
    second = register_activity(submitted_change_of(first, name="今の名称"), on=date(2024, 5, 1), actor=SYSTEM)
    return first, second, change_of(second, name="下書きの名称")


_versions, versions = shared(three_versions)


def rows(client, url, **query):
    page = html.fromstring(client.get(url, query).text)
    return [(row[1].text_content(), row[2].text_content()) for row in page.xpath("//*[@id='result_list']/tbody/tr")]


def test_the_list_opens_on_the_versions_in_force_and_filters_by_date(client, office, versions):
    first, second, draft = ("初めの名称", "第1版"), ("今の名称", "第2版"), ("下書きの名称", "―")
    for query, wanted in [
        ({}, [second]),
        ({"_facets": "True"}, [second]),
        ({"state": "past"}, [first]),
        ({"state": "all"}, [first, second, draft]),
        ({"as_of": "R6.4.30"}, [first]),
        ({"q": "R6.4.30"}, [first]),
        ({"as_of": "R6.4.30", "state": "coming"}, [second]),
        ({"state": "all", "year": "2022"}, [first]),
    ]:
        assert set(rows(client, ACTIVITIES, **query)) == set(wanted), query
    for query in ({"as_of": "R6.2.30"}, {"state": "x"}, {"year": "0"}):
        assert 'class="error"' in client.get(ACTIVITIES, query, follow=True).text, query


def test_an_export_has_the_newest_version_of_each_listed_entry(client, office, versions):
    content = client.get(ACTIVITIES, {"as_of": "R6.4.30", "export": "csv-utf8"}).content
    assert (len(read_table("a.csv", content).rows), "今の名称" in content.decode()) == (1, True)


def test_a_history_leads_to_the_other_versions_that_the_user_may_see(client, versions):
    first, second, draft = (reverse("admin:registry_activityversion_history", args=[one.pk]) for one in versions)
    registered_activity()
    for role, wanted in ((Role.OFFICE, [draft, first]), (Role.ADMIN, [first])):
        client.force_login(person(role))
        assert html.fromstring(client.get(second).text).xpath("//ul[@class='versions']//a/@href") == wanted


@pytest.mark.parametrize("kind", KINDS.values(), ids=KINDS)
def test_each_answer_that_is_a_choice_has_a_filter(client, office, kind):
    unknown = the_record(migrated(kind))
    known = the_record(migrated(kind))
    known.store_as(SYSTEM, action="load_demo", sensitive_data=SensitiveData.NO)
    url = f"/admin/records/{kind.model._meta.model_name}/"
    labels = html.fromstring(client.get(url).text).xpath("//*[@id='changelist-filter']//label/text()")
    assert {f"{column.label}で絞り込む" for column in answer_columns.columns(kind)} <= set(labels)
    questions = [question for question in answer_columns.lasting_questions(kind) if question.key != "yearly"]
    question = questions[-1 if kind is PROVISION else 0]  # one that applies to a record without a last day
    for query, wanted in [
        ({"answer_sensitive_data": "0"}, {known}),
        ({"answer_sensitive_data": "unconfirmed"}, {unknown}),
        ({f"answer_{question.key}": "unconfirmed"}, {known, unknown}),
        ({f"answer_{question.key}": next(iter(question.choices))}, set()),
    ]:
        assert set(client.get(url, query).context["cl"].queryset) == wanted, query


def test_contracts_are_filtered_by_partner(client, office):
    own = the_record(migrated(OUTSOURCING, subject="甲の委託", partner_name="髙見本　印刷"))
    migrated(OUTSOURCING, subject="高見本印刷の後の委託", partner_name="架空社")
    assert list(client.get(CONTRACTS, {"partner": "高見本印刷"}).context["cl"].queryset) == [own]
