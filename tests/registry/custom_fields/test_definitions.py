"""What マスタ管理 refuses of a definition, and what being public means for a file."""

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from nerima_core.common.tables.limits import MAX_COLUMNS
from nerima_core.exchange import registers
from nerima_core.history.bulk import create_all_as
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activities.models import CustomField
from registry.file_register.services.corrections import correct_personal_file
from tests.file_register import factories as files
from tests.organization.factories import person
from tests.printing.papers import fold, pages_of
from tests.registry.custom_fields.factories import custom_field, edit_field, send

pytestmark = pytest.mark.django_db


def test_a_definition_needs_a_label_of_its_own_and_fitting_choices(office):
    custom_field()
    page = reverse("create_master", args=["custom-fields"])
    right = {"register": "activity", "label": "保存期間", "kind": "single", "new_options": "5年\r\n\r\n10年"}

    for wrong, words in [
        ({"label": "業務名称"}, "既に「業務の名称」"),
        ({"label": "根拠　法令"}, "既に「根拠法令」"),
        ({"label": "※"}, "記号以外"),
        ({"new_options": ""}, "1つ以上"),
        ({"new_options": "5年\n５年"}, "重複"),
        ({"kind": "text"}, "選択肢は設定できません"),
    ]:
        assert words in send(office, page, **right | wrong).text, wrong
    assert send(office, page, **right).status_code == 303
    field = CustomField.objects.get(label="保存期間")
    assert "5年、10年" in office.get(reverse("view_master", args=["custom-fields", field.pk])).text


def test_only_a_public_value_is_part_of_a_files_entry(office):
    public = custom_field("file", is_public=True)
    internal = custom_field("file", "保管場所")
    version = files.registered_file(**{public.name: "旧見本条例"})
    entry = files.published(files.counted(version, "2,000人"))

    def correct(values):
        version.refresh_from_db()
        correct_personal_file(version, values=values, lock=version.lock, reason="誤記", actor=person(Role.OFFICE))
        entry.refresh_from_db()

    correct({internal.name: "地下書庫"})
    assert entry.version == version
    correct({public.name: "新見本条例"})
    assert entry.version.custom_values[public.name] == "旧見本条例"
    *sheet, annex = map(fold, pages_of(office.get(reverse("print_file_entry", args=[version.pk])).getvalue()))
    assert "新見本条例" in "".join(sheet)
    assert "地下書庫" not in "".join(sheet)
    assert "地下書庫" in annex
    assert "行政機関等" not in annex


def test_a_register_has_no_more_fields_than_an_import_can_carry(office):
    fields = [
        CustomField(register="file", label=f"見本{number}", kind="text", is_retired=True) for number in range(149)
    ]
    create_all_as(fields, SYSTEM, action="edit_reference")
    last = custom_field("file")
    assert len(registers.get("files").resource().columns) < MAX_COLUMNS
    page = reverse("create_master", args=["custom-fields"])
    assert "150個まで" in send(office, page, register="file", label="保存期間", kind="text").text
    with pytest.raises(ValidationError, match="150個まで"):
        custom_field("file", "保存期間")
    assert edit_field(office, last, label="根拠").status_code == 303
    assert custom_field("activity").pk
