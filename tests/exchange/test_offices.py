"""室 and 出先 come in as departments, and a new city is offered none of the first ward's words."""

import json
from contextlib import suppress
from io import StringIO

import pytest
from django.core.management import call_command
from django.urls import reverse

from nerima_core.exchange.cells import UnknownValueError
from nerima_core.exchange.rosters import role_of
from nerima_core.organization.models import Department, Role
from tests.exchange.conftest import table
from tests.organization.factories import DepartmentFactory, person

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("header", "rows"),
    [
        (
            ["室", "課", "出先機関"],
            [["公室", "見本課", "見本園"], ["", "", "見本支所"], ["", "見本室", ""]],
        ),
        (
            ["段階", "上位の組織", "名称"],
            [
                ["室", "区長", "公室"], ["課", "公室", "見本課"], ["出先", "見本課", "見本園"],
                ["出先機関", "公室", "見本支所"], ["室", "見本課", "見本室"],
            ],
        ),
    ],
    ids=["chart", "table"],
)  # fmt: skip
def test_a_room_and_a_branch_are_sections_and_a_room_above_sections_is_a_division(header, rows, tmp_path):
    DepartmentFactory(name="収納課")
    (tmp_path / "組織.csv").write_bytes(table(*rows, header=header))
    for new in (5, 0):
        out = StringIO()
        with suppress(SystemExit):
            call_command("import_register", "departments", str(tmp_path / "組織.csv"), stdout=out)
        report = json.loads(out.getvalue())
        assert (report["errors"], report["new"]) == ([], new)
    under = Department.objects.sections().filter(parent__name="公室", parent__kind="division")
    assert {row.name for row in under} == {"見本課", "見本園", "見本支所", "見本室"}


def test_a_new_city_is_offered_nothing_of_the_first_ward(client, monkeypatch):
    DepartmentFactory(name="収納課")
    client.force_login(person(Role.ADMIN))
    url = reverse("create_master", args=["municipality"])
    forms = [str(client.get(url).context["form"])]
    monkeypatch.setattr("getpass.getpass", lambda prompt: "mihon-no-nagai-aikotoba")
    call_command("create_admin", "kanri", "管理者", "--municipality=見本市", "--department=収納課", stdout=StringIO())
    forms.append(str(client.get(url, follow=True).context["form"]))
    with pytest.raises(UnknownValueError) as refusal:
        role_of("理事", None)
    for offered in (*forms, str(refusal.value), str(list(refusal.value.choices))):
        assert "個人情報保護担当課" in offered
        assert not any(word in offered for word in ("練馬", "情報公開課", "情報政策課", "および個人情報", "9999-99"))
