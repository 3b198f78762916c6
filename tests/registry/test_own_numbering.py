"""業務登録番号 in a municipality's own format."""

import json
from io import StringIO

import pytest
from django.core.exceptions import ValidationError
from django.core.management import call_command
from django.urls import reverse

from nerima_core.common import municipality
from nerima_core.common.business_number import BusinessNumberError, parse_as
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, Ward
from registry.activities.models import Activity
from tests.organization.factories import DepartmentFactory, person


def test_a_number_is_read_in_any_spelling_of_its_format():
    for number_format, text, number in [
        ("A-999", "ｂ－７", "B-007"),
        ("総999", "第総12号", "総012"),
        ("", "１２", "12"),
        ("", "（税 ３－１）", "税3-1"),
        ("", "第12号", "12"),
    ]:
        assert parse_as(text, number_format).number == number
    for number_format, text, advice in [
        ("A-999", "1309-14", "A-001 の形"),
        ("", "未定", "数字を含む"),
        ("", "第2期に関する業務", "数字を含む"),
        ("", "1" * 21, "20文字以内"),
    ]:
        with pytest.raises(BusinessNumberError, match=advice):
            parse_as(text, number_format)


@pytest.mark.django_db
@pytest.mark.both_engines
def test_free_numbers_are_imported_found_and_printed_and_keep_the_format_free(client, tmp_path):
    ward = Ward(name="札幌市", number_format="").save_as(SYSTEM, action="edit_organization")
    officer = person(Role.OFFICE, DepartmentFactory(name="収納課"))
    path = tmp_path / "own.csv"
    rows = ["業務登録番号,業務の名称,所管課,登録年月日", "12,見本講座に関する業務,収納課,H28.4.1"]
    path.write_text("\n".join([*rows, "総務-2016-0013,見本相談に関する業務,収納課,H29.4.1"]))
    municipality.remember(municipality.Municipality())  # a command begins knowing nothing

    call_command("import_register", "registry", str(path), "--format", "json", stdout=(out := StringIO()))

    assert json.loads(out.getvalue())["new"] == 2
    assert set(Activity.objects.values_list("number", flat=True)) == {"12", "総務-2016-0013"}
    client.force_login(officer)
    assert "見本相談" in client.get(reverse("search"), {"q": "総務-2016-0013"}).text
    activity = Activity.objects.get(number="総務-2016-0013")
    assert "総務-2016-0013" in client.get(reverse("view_activity", args=[activity.pk])).text
    ward.number_format = "9999-99"
    with pytest.raises(ValidationError, match="合わない業務登録番号が2件"):
        ward.full_clean()
