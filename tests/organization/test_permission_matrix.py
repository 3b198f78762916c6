"""権限表: the command and the page say what the table says, and the docs name every role."""

from io import StringIO

import pytest
from django.conf import settings
from django.core.management import call_command
from django.urls import reverse
from lxml import html

from nerima_core.organization import permission_matrix
from nerima_core.organization.permissions import PARTS, RULES
from nerima_core.organization.roles import Role
from tests.organization.factories import person


def test_the_command_prints_every_rule_also_from_a_package(settings):
    settings.IS_INSTALLED = True
    output = StringIO()
    call_command("permission_matrix", stdout=output)
    text = output.getvalue()
    assert [action for action in RULES if f"| `{action}` |" not in text] == []
    assert "| 役割の一覧 | `role_list` |  |  |  |  |  |  | ● |  |  |" in text


@pytest.mark.django_db
def test_the_page_shows_one_part_of_the_table(client):
    client.force_login(person(Role.CLERK))
    url = reverse("permission_table")
    assert url in client.get(reverse("manual")).text
    page = html.fromstring(client.get(url, {"part": "audits"}).text)
    assert len(page.xpath("//tbody/tr")) == len(PARTS["audits"])
    cells = zip(page.xpath("//thead//th"), page.xpath("//tr[th='役割の一覧']/*"), strict=True)
    assert [heading.text for heading, cell in cells if cell.text == "●"] == ["監査"]
    assert client.get(url, {"part": "none"}).status_code == 404


def test_the_docs_name_every_role():
    text = (settings.BASE_DIR / "docs" / "permissions.md").read_text()
    assert [role for role in permission_matrix.SHORT if f"| {role.label} |" not in text] == []
