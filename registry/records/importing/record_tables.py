"""The import and export columns of the four kinds of record, with alternative headings used by other municipalities."""

from collections.abc import Sequence
from typing import Any

from django.db.models import TextField

from nerima_core.common.fields import PartialDateField
from nerima_core.common.row_fields import RowsField
from nerima_core.exchange.cells import Answer, Choice, Choices, Day, Name, Text
from nerima_core.exchange.columns import Column
from nerima_core.exchange.departments import HEADINGS
from nerima_core.exchange.versioned import ID
from registry.activities.kinds import ItemKind
from registry.records.importing import cells
from registry.records.importing.answer_cells import answer_columns_of
from registry.records.importing.record_resource import RecordResource
from registry.records.models import UseForm
from registry.records.models.grounds import NumberData, SensitiveData
from registry.records.models.parts import SUBCONTRACTS
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION, RecordKind

_HOLDING_DEPARTMENT, _HOLDING_BUSINESS = "目的外利用させる所管課", "目的外利用させる業務の名称"


def field_column(model: Any, name: str, label: str = "", *also: str, required: bool = False) -> Column:
    """Return the import column for a model field, with a widget that suits the field's type.

    `also` are alternative headings. If `label` is given, the field's verbose name is accepted as a heading too.
    """
    field = model._meta.get_field(name)
    own, note = str(field.verbose_name), ""
    widget: Text
    if isinstance(field, RowsField):
        widget = cells.Rows(field.columns)
        note = widget.note
    elif isinstance(field, PartialDateField):
        widget = cells.Date()
    elif field.choices:
        widget = Choice(dict(field.choices))
    else:
        widget = cells.NormalizedText() if isinstance(field, TextField) else Name()
    others = (own, *also) if label and label != own else also
    return Column(name, label or own, widget, required=required, note=note, also=others)


def _activity_columns(prefix: str = "", *, departments: Sequence[str] = (), names: Sequence[str] = ()) -> list[Column]:
    """Return the spreadsheet columns for a record's (記録票) ID, activity number, department and activity name.

    If the spreadsheet names two activities (業務), `prefix`, such as 目的外利用する, starts the headings to tell them
    apart. `departments` and `names` are alternative headings for the department and the activity name.
    """

    def column(attribute: str, heading: str, widget: Text, *also: str, **options: Any) -> Column:
        return Column(attribute, prefix + heading, widget, also=(heading, *also) if prefix else also, **options)

    return [
        Column("id", ID, note="このシステムの番号。出力した記録票を訂正するときに使用します。新しい記録票は空欄"),
        column(
            "activity_number", "業務登録番号", cells.ActivityNumberCell("business"), "業務番号", "事務登録番号",
            "事務番号",
            note="同じ名称の業務があるときに記入します。番号があれば、業務の名称は省略できます。",
        ),
        column(
            "department", "所管課", cells.RecordDepartment("department"), f"{prefix}所管課名", *HEADINGS,
            *departments, required=True, counterpart=_HOLDING_DEPARTMENT if prefix else "",
        ),
        column(
            "business", "業務の名称", cells.ActivityNameCell("business", "department"), "業務名", "業務名称",
            "事務の名称",
            "事務名", "個人情報取扱事務の名称", *names, required=True,
            counterpart=_HOLDING_BUSINESS if prefix else "",
            note="登録されている業務の名称。以前の名称でも構いません。",
        ),
    ]  # fmt: skip


def _partner(kind: RecordKind, label: str, *also: str) -> list[Column]:
    note = "相手方の台帳にないときは、台帳にも登録します。"
    also = (*also, f"{label}の名称", f"{label}名", "相手方", "相手方の名称")
    return [
        Column("partner_name", label, cells.PartnerName(), required=True, note=note, also=also),
        Column(
            "partner_address",
            f"{label}の住所",
            cells.PartnerAddress(),
            also=("相手方の住所", f"{label}の所在地", f"{label}住所", "住所", "所在地"),
        ),
    ]


def _period(verb: str, *starts: str, label: str = "開始年月日") -> list[Column]:
    """Return the start and end date columns. `verb` (委託, 結合, 利用 or 提供) is used to form alternative headings."""
    return [
        Column(
            "start",
            label,
            cells.Start(),
            required=True,
            note="例：R3.4.1、平成12年4月。「R3.4.1～R4.3.31」のように期間でも記入できます。",
            also=(
                *starts, "開始日", "開始時期", "開始年月", "始期", "期間", f"{verb}開始日", f"{verb}開始年月日",
                f"{verb}開始年月", "実施予定年月",
                f"{verb}期間", f"{verb}の期間", f"{verb}期間の初日", "開始", "自",
            ),
        ),
        Column(
            "end",
            "終了年月日",
            cells.End(),
            note="有効期間の末日。継続しているときは空欄",
            also=("終了日", "終了", "至", "終期", f"{verb}終了日", f"{verb}終了年月日", f"{verb}期間の末日"),
        ),
    ]  # fmt: skip


def _grounds(kind: RecordKind) -> list[Column]:
    kinds = Choices({one.value: one.short for one in ItemKind}, {str(one.label): one.value for one in ItemKind})
    return [
        Column("kinds", "記録の種別", kinds, note="例：戸籍等事項、心身健康", also=("管理個人情報の記録の種別",)),
        field_column(kind.model, "kinds_other"),
        Column(
            "grounds",
            "根拠",
            cells.Grounds((*kind.act_grounds, *kind.other_grounds)),
            note="様式の選択肢、または条項（例：法第69条第2項第2号）。個別の法令名は「根拠法令等」に記入します。",
            also=(f"{kind.short}の根拠",),
        ),
        field_column(kind.model, "ground_law", "", "根拠法令", "法令等の名称"),
        field_column(kind.model, "ground_reason", "", "相当の理由"),
        Column("criterion_article", "承認基準の番号", cells.SmallNumber()),
        Column("criterion_type", "類型", cells.SmallNumber()),
        field_column(kind.model, "applied_on"),
        Column(
            "use_forms",
            "形態",
            Choices(dict(UseForm.choices)),
            note="例：文書、電算処理",
            also=(f"{kind.short}の形態",),
        ),
        field_column(kind.model, "use_forms_other"),
    ]


def _category(name: str, label: str, choices: Any, yes: str, no: str, *also: str) -> Column:
    words = dict.fromkeys(Answer.YES, yes) | dict.fromkeys(Answer.NO, no) | dict.fromkeys(("未確認", "不明"), "")
    return Column(
        name, label, Choice(dict(choices), words), note="例：有、無。空欄は未確認", also=(f"{label}の有無", *also)
    )


def _number_data() -> Column:
    yes, no = NumberData.SPECIFIC.value, NumberData.NONE.value
    return _category("number_data", "特定個人情報", NumberData.choices, yes, no, "個人番号の有無", "マイナンバーの有無")


def _sensitive_data() -> Column:
    yes, no = SensitiveData.values
    return _category("sensitive_data", "要配慮個人情報", SensitiveData.choices, yes, no, "要配慮", "要配慮の有無")


def _field_columns(kind: RecordKind, *names: str) -> list[Column]:
    return [field_column(kind.model, name) for name in names]


def _trailing_columns(kind: RecordKind) -> list[Column]:
    return [
        field_column(kind.model, "ground_documents"),
        field_column(kind.model, "distinction"),
        field_column(kind.model, "responsible", "", "管理責任者", "責任者"),
        field_column(
            kind.model, "council_date", "審議会年月日", "審議会開催日", "審議会承認日", "審議年月日", "答申日"
        ),
        Column("consultation_number", "諮問番号", cells.ConsultationNumber(), note="例：第21号", also=("諮問No",)),
        Column(
            "registered_on",
            "登録年月日",
            Day(),
            note="これまでの台帳に登録した日。空欄のときは開始年月日と同じです。",
            also=("登録日", "届出年月日", "届出日", "提出日"),
        ),
        Column("is_migrated", "移行", Answer("移行", "", empty=False), ignored=True, note="出力専用の列"),
    ]


def _resource(name: str, kind: RecordKind, *columns: Column) -> type[RecordResource]:
    """Create the RecordResource subclass for `kind` with the given columns.

    The kinds share most columns but not their order, which class inheritance could not express.
    """
    members = {
        "kind": kind,
        "model": kind.model,
        "__module__": __name__,
        **{column.attribute: column for column in columns},
    }
    # Released columns keep their positions, so a field that is declared later comes last.
    answers = {column.attribute: column for column in answer_columns_of(kind)}
    for declared in kind.fields:
        if declared.column == "" and declared.name not in members | answers:
            members[declared.name] = field_column(kind.model, declared.name)
    members |= answers
    return type(RecordResource)(name, (RecordResource,), members)  # type: ignore[no-any-return,misc]


OutsourcingResource = _resource(
    "OutsourcingResource",
    OUTSOURCING,
    *_activity_columns(departments=["委託課"]),
    field_column(OUTSOURCING.model, "subject", "", "委託件名", "契約件名", "委託業務名", "委託名", "契約名"),
    field_column(OUTSOURCING.model, "work", "委託の内容", "委託業務の内容", "業務内容", "内容", required=True),
    field_column(OUTSOURCING.model, "purpose", "委託理由", "委託の理由", "委託の目的", "委託目的"),
    *_partner(OUTSOURCING, "委託先", "受託者", "受託者名", "受託事業者", "委託事業者", "委託業者", "契約の相手方"),
    *_period("委託", "契約期間"),
    field_column(OUTSOURCING.model, "continuing_clause"),
    field_column(OUTSOURCING.model, "items", "", "取り扱う個人情報の項目", "個人情報の項目", "記録項目"),
    field_column(OUTSOURCING.model, "protection", "", "保護措置", "個人情報の保護措置"),
    # The heading is not 再委託, because other municipalities use that for a yes/no column.
    Column("subcontracts", "再委託先と業務", cells.Rows(SUBCONTRACTS), note=cells.Rows(SUBCONTRACTS).note),
    *_field_columns(
        OUTSOURCING, "media", "volume", "onward_partners", "flow_steps", "contract_number", "contract_from",
        "contract_to", "contract_renewal", "contract_method", "clauses_signed_on", "return_certificate_on",
    ),
    *_trailing_columns(OUTSOURCING),
    Column(
        "last_inspected_on",
        "前回の実地検査日",
        Day(),
        note="次回の期限は、この日の1年後です。空欄のときは、移行した日の1年後です。",
        also=("前回実地検査日", "最終実地検査日", "実地検査日", "実地検査年月日", "立入調査日"),  # released
    ),
    _number_data(),
    _sensitive_data(),
)  # fmt: skip
LinkageResource = _resource(
    "LinkageResource",
    LINKAGE,
    *_activity_columns(),
    field_column(
        LINKAGE.model, "purpose", "電算結合の目的", "結合の目的", "結合目的", "事業目的", "概要", "内容", required=True
    ),
    *_partner(LINKAGE, "電算結合の相手方", "結合先", "結合の相手方", "接続先"),
    *_period("結合", "開始年月日", "結合日", label="結合年月日"),
    field_column(LINKAGE.model, "continuing_clause"),
    field_column(LINKAGE.model, "provided_items", "提供する項目", "提供する個人情報", "送信する項目"),
    field_column(LINKAGE.model, "received_items", "提供を受ける項目", "受信する項目"),
    *_field_columns(
        LINKAGE, "linkage_form", "volume", "onward_partners", "flow_steps", "changed_on", "change_council_date"
    ),
    Column("change_consultation_number", "変更の諮問番号", cells.ConsultationNumber()),
    *_trailing_columns(LINKAGE),
    _number_data(),
    _sensitive_data(),
)
OutOfPurposeUseResource = _resource(
    "OutOfPurposeUseResource",
    OUT_OF_PURPOSE,
    *_activity_columns(
        "目的外利用する",
        departments=["利用する課", "利用課", "利用する所属", "利用所属", "利用部署", "利用先",
                     "申請課", "申請所属", "依頼課", "依頼元", "申請元", "利用申請課"],
        names=["目的外利用する業務", "利用する業務", "利用業務", "利用する業務の名称", "利用する事務", "利用事務",
               "利用先の業務"],
    ),
    field_column(
        OUT_OF_PURPOSE.model, "purpose", "目的外利用の目的", "目的外利用する業務の目的", "利用目的", "利用の目的",
        "目的外利用の理由", "内容", required=True,
    ),
    Column("providing_number", "目的外利用させる業務登録番号", cells.ActivityNumberCell("providing_business")),
    Column(
        "providing_department",
        _HOLDING_DEPARTMENT,
        cells.RecordDepartment("providing_department"),
        note="空欄のときは、目的外利用させる業務の所管課です。",
        also=("目的外利用させる所管課名", "提供する課", "提供課", "保有課", "提供元の課", "保有する課", "保有所属",
              "保有部署", "データ保有課", "データ所管課", "情報保有課"),
    ),
    Column(
        "providing_business",
        _HOLDING_BUSINESS,
        cells.ActivityNameCell("providing_business", "providing_department"),
        required=True,
        also=("目的外利用させる業務", "提供する業務", "提供する業務の名称", "提供元の業務", "提供元", "保有する業務",
              "保有業務", "保有する業務の名称", "保有する事務", "保有事務"),
    ),
    *_period("利用", "目的外利用の期間", "目的外利用期間"),
    *_grounds(OUT_OF_PURPOSE),
    *_trailing_columns(OUT_OF_PURPOSE),
    _number_data(),
    _sensitive_data(),
)  # fmt: skip
ProvisionResource = _resource(
    "ProvisionResource",
    PROVISION,
    *_activity_columns(departments=["提供する課", "提供課"], names=["提供する業務"]),
    field_column(
        PROVISION.model, "purpose", "外部提供の目的", "提供の目的", "提供目的", "提供の理由", "利用目的", "内容",
        required=True,
    ),
    *_partner(PROVISION, "提供先", "外部提供先", "外部提供の相手方"),
    *_period("提供", "提供年月日", "外部提供の期間"),
    field_column(PROVISION.model, "continuing_clause"),
    field_column(PROVISION.model, "items", "", "提供する項目", "提供する個人情報", "提供項目"),
    field_column(PROVISION.model, "demanded_measures", "", "保護措置"),
    *_grounds(PROVISION),
    *_field_columns(PROVISION, "volume", "onward_partners", "flow_steps"),
    *_trailing_columns(PROVISION),
    _number_data(),
    *_field_columns(PROVISION, "foreign_country", "foreign_basis", "foreign_information"),
    _sensitive_data(),
)  # fmt: skip
