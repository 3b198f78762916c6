"""書き出す表: which tables and columns leave, and what each of them is, told by the models."""

from collections.abc import Iterator
from typing import Any

from django.apps import apps
from django.db.models import Field

from nerima_core.common.schema_version import project_labels

# What is no record of the ward: label → what the reader of the archive is told.
LEFT_OUT = {
    "audits.IndexedChange": "履歴を検索するための索引（履歴から再作成できます）",
    "exchange.ImportReading": "取り込む前の読み取りの結果（ファイルから再作成できます）",
    "exchange.ImportSheetPart": "取り込む前のシートの表示（ファイルから再作成できます）",
    "exchange.ImportRow": "取り込む前の確認の表（ファイルから再作成できます）",
    "history.CaseKey": "開示等請求、苦情などの暗号の鍵",
    "history.RecheckResult": "台帳から毎晩作成する点検の結果",
    "records.EditBuffer": "以前の版の一時保存",
    "search.SearchDocument": "検索のための文書（台帳から再作成できます）",
    "signin.FormBuffer": "入力画面の一時保存",
    "signin.Session": "ログイン中の端末",
    "signin.SharedNote": "期限付きの一時データ（使用済みの確認コード、ホームに表示済みの事項など）",
}
SECRET_COLUMNS = frozenset({"password"})
SCHEMA_HEADINGS = ["表", "列", "列の名称", "型", "主キー", "空欄は値なし", "参照先の表", "参照先の列", "値の意味"]
# Columns whose models have no Japanese name for them.
_NAMES = {
    "id": "番号",
    "only": "単一行の識別子",
    "history_id": "履歴の番号",
    "history_date": "操作の日時",
    "history_change_reason": "理由",
    "history_type": "変更の種類",
}
_CHANGES = {"+": "追加", "~": "変更", "-": "削除"}


def leaving() -> list[Any]:
    """The models whose rows leave, their histories among them, in the order of their tables' names."""
    ours = project_labels()
    models = [model for model in apps.get_models(include_auto_created=True) if model._meta.app_label in ours]
    return sorted((m for m in models if m._meta.label not in LEFT_OUT), key=lambda model: model._meta.db_table)


def columns(model: Any) -> list[Field]:
    """The columns that leave."""
    return [field for field in model._meta.concrete_fields if field.name not in SECRET_COLUMNS]


def name_of(model: Any) -> str:
    """「業務登録」, 「業務登録の履歴」."""
    tracked = getattr(model, "instance_type", None)
    return f"{tracked._meta.verbose_name}の履歴" if tracked else str(model._meta.verbose_name)


def schema() -> Iterator[list[str]]:
    """A row for each column of each table, under SCHEMA_HEADINGS."""
    for model in leaving():
        for field in columns(model):
            target = field.target_field if field.is_relation else None
            kind = target or field
            yield [
                model._meta.db_table,
                field.column,
                _NAMES.get(field.name, str(field.verbose_name)),
                str(kind.description) % vars(kind),
                "○" if field.primary_key else "",
                "○" if field.null else "",
                target.model._meta.db_table if target else "",
                target.column if target else "",
                "\n".join(f"{code}＝{words}" for code, words in _codes(model, field).items()),
            ]


def _codes(model: Any, field: Field) -> dict[Any, Any]:
    """What the codes in a column mean."""
    if field.name == "history_type":
        return _CHANGES
    listed = getattr(getattr(model, "instance_type", model), "CODE_LISTS", {})
    return dict(field.flatchoices) or dict(listed.get(field.name, {}))
