"""Registers the custom field definitions as a table under master data (マスタ管理)."""

from nerima_core.administration.master_data.registry import Group, Master, register
from nerima_core.web.columns import Column
from registry.activities.custom_fields.definition_form import CustomFieldForm
from registry.activities.models import CustomField
from registry.activities.models.custom_fields import OptionsField

_OPTIONS = Column("選択肢", lambda field: OptionsField.in_words(field.options))

register(
    Master(
        "custom-fields",
        CustomField,
        Group.REGISTERS,
        "保存期間など、台帳に追加する独自の項目です。入力画面、一覧、出力および取込みに加わります。",
        ["label", "register", "kind", _OPTIONS, "is_required", "is_public", "is_retired"],
        form=CustomFieldForm,
        note="名称を変更しても、使用を終了しても、入力済みの値は残ります。登録済みの様式は、登録した時の名称で印刷します。",
    ),
)
