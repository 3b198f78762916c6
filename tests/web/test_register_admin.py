"""A register's admin prints, exports and leads to the import as its staff pages do."""

from datetime import date

import pytest
from django.contrib import admin
from django.urls import reverse

from incidents.statements.services import draft_statement, drop_statement
from nerima_core.common.tables.writer import csv_bytes
from nerima_core.exchange import registers
from nerima_core.exchange.exports import whole
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.sheets.kinds import KINDS
from tests.client import Client
from tests.councils.minutes import FIRST, published_minutes
from tests.councils.sittings import sitting
from tests.exported import read_table
from tests.file_register.factories import published, registered_file
from tests.incidents.factories import confirmed, known, reported
from tests.organization.factories import AssignmentFactory, person
from tests.printing.papers import fold, text_of
from tests.records.factories import migrated, the_record
from tests.registry.factories import activity_draft, change_of, registered_activity
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db


def statement(incident, kind):
    return draft_statement(incident, kind=kind, law="", paper_day=date(2024, 5, 20), actor=SYSTEM)


def one_of_each():
    seed_layouts(SYSTEM)
    file, incident = registered_file(), known()
    confirmed(incident)
    statement(incident, "incident-report")
    drop_statement(statement(incident, "incident-notice"), reason="不要になった", actor=SYSTEM)
    return {
        "activity": registered_activity(name="=見本の業務"),
        "file": file,
        "entry": published(file),
        "incident": incident,
        "minutes": published_minutes(sitting(members=1)),
        "records": [the_record(migrated(kind)) for kind in KINDS.values()],
    }


_rows, rows = shared(one_of_each)


def signed_in(role):
    client = Client()
    client.force_login(person(role))
    return client


def page(row, name="changelist"):
    return reverse(
        f"admin:{row._meta.app_label}_{row._meta.model_name}_{name}", args=[] if name == "changelist" else [row.pk]
    )


def printed(client, row, **more):
    return client.post(page(row), {"action": "print_sheets", "_selected_action": [row.pk]} | more, follow=True)


def exported(client, row, **query):
    return client.get(page(row), {"export": "csv-utf8"} | query)


@pytest.mark.sweep
def test_every_sheet_prints_from_the_list_and_from_the_detail_page(rows):
    office, activity, file = signed_in(Role.OFFICE), rows["activity"], rows["file"]
    cases = [
        (activity, "業務登録票"),
        (activity.activity, activity.name),
        (file, file.name),
        (rows["entry"], file.name),
        (rows["incident"], rows["incident"].statements.standing().get().title),
        (rows["minutes"], FIRST),
        (rows["minutes"].meeting, "次第"),
        *[(record, record.activity_name) for record in rows["records"]],
    ]
    for row, words in cases:
        detail = office.get(page(row, "change"))
        ((_, url),) = detail.context["print_links"]
        assert f'href="{url}"' in detail.text
        for response in (printed(office, row), office.get(url)):
            assert fold(words) in fold(text_of(response.content)), row


def test_a_character_without_a_shape_is_asked_about_and_the_answer_prints(rows):
    office, version = signed_in(Role.OFFICE), registered_activity(name="見本\ue000の業務")
    asked = printed(office, version, index=0)
    assert asked.status_code == 422
    again = office.post(page(version), dict(asked.context["keep"]) | {"missing": "geta"})
    assert "見本〓の業務" in fold(text_of(again.content))


def test_an_incident_without_a_paper_says_so_and_prints_count_towards_the_limit(rows, settings):
    office, bare = signed_in(Role.OFFICE), reported()
    assert "印刷できる様式や書類がありません" in printed(office, bare).text
    assert "印刷できる様式や書類がありません" in office.get(page(bare, "change")).text
    settings.REQUESTS_A_MINUTE = {"print": 0}
    assert (printed(office, bare).status_code, office.get(page(bare)).status_code) == (429, 200)


def test_every_register_is_exported_by_its_resource_and_leads_to_its_import(rows):
    user, client = person(Role.OFFICE), Client()
    AssignmentFactory(user=user, role=Role.ADMIN)
    client.force_login(user)
    tables = {model: table.register for model, table in admin.site._registry.items() if getattr(table, "register", "")}
    assert set(tables.values()) == set(registers.codes()) - {"yearly_figures", "attendance"}  # they have no admin
    for model, code in tables.items():
        resource = registers.get(code).resource
        columns, cells = whole(resource, resource().get_queryset())
        assert len(cells), code
        assert exported(client, model).content == csv_bytes(columns, cells, "utf-8-sig").content, code
        listing = client.get(page(model)).text
        assert f'href="{reverse("import_register", args=[code])}"' in listing
        assert 'href="?export=xlsx"' in listing


def test_an_export_follows_the_search_leaves_out_drafts_and_disarms_formulas(rows):
    office, version = signed_in(Role.OFFICE), rows["activity"]
    change_of(version, name="見本の業務の下書き")
    activity_draft(name="見本の業務の別の下書き")
    response = exported(office, version, q="見本の業務")
    assert len(read_table("a.csv", response.content).rows) == 1
    assert "'=見本の業務" in response.content.decode()
    assert "no-store" in response["Cache-Control"]
    assert office.get(page(version), {"export": "xlsx"}).content.startswith(b"PK")
    assert exported(office, version, nonsense="1").status_code == 302


def test_nobody_gets_here_what_the_staff_pages_refuse(rows):
    administrator, incident = signed_in(Role.ADMIN), rows["incident"]
    assert (exported(administrator, incident).status_code, printed(administrator, incident).status_code) == (403, 403)
    assert printed(administrator, activity_draft())["Content-Type"] != "application/pdf"
    assert exported(signed_in(Role.CLERK), rows["activity"]).status_code == 403
    assert reverse("import_register", args=["users"]) not in signed_in(Role.OFFICE).get(page(person(Role.CLERK))).text
