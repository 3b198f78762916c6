"""Maps the tracked models to the registers (台帳) by which staff know them."""

import json
from collections.abc import Iterable
from dataclasses import replace
from functools import cache
from typing import NamedTuple

from django.apps import apps
from django.conf import settings

from nerima_core.history.chain import tables
from nerima_core.history.links import Link
from nerima_core.history.verification import Fault

RETIRED = "廃止された台帳"


class Register(NamedTuple):
    """A register (台帳) in the audit trail search: its label and the models in it.

    `members` are model labels and app labels. A model's own entry takes precedence over its app's.
    """

    label: str
    members: tuple[str, ...]


def _records(*names: str) -> tuple[str, ...]:
    return tuple(f"records.{name}" for name in names)


_KINDS = ("outsourcing", "linkage", "outofpurposeuse", "provision")
_SHEET_PARTS = ("checklistanswer", "periodend", "supervisionentry", "supervisionfile")
REGISTERS = {
    "activities": Register("業務登録", ("registry",)),
    "personal-files": Register("個人情報ファイル", ("file_register",)),
    "proposals": Register("案件", ("records",)),
    "record-sheets": Register("記録票", _records(*_KINDS, *(f"{kind}version" for kind in _KINDS), *_SHEET_PARTS)),
    "misfits": Register("台帳の点検", ("registry.dismissal",)),
    "partners": Register("相手方", _records("partner")),
    "surveys": Register("状況調査", _records("survey", "surveypolicy", "surveyrow", "surveysheet")),
    "councils": Register("審議会", ("councils",)),
    "requests": Register("開示等請求", ("disclosures",)),
    "incidents": Register("事故", ("incidents",)),
    "complaints": Register("苦情", ("complaints",)),
    "dispatches": Register("決裁・発出", ("dispatches",)),
    "assessments": Register("特定個人情報保護評価", ("assessments",)),
    "audits": Register("監査", ("audits",)),
    "trainings": Register("研修", ("audits.training", "audits.trainingkind")),
    "safeguards": Register("安全管理措置", ("safeguards",)),
    "reports": Register("運用状況", ("reports",)),
    "commission": Register(
        "個人情報保護委員会対応", ("reports.commissionmatter", "reports.visiteddepartment", "reports.visitfinding")
    ),
    "disposal": Register("保存年限・廃棄", ("disposal", *_records("retentionperiod"))),
    "organization": Register("組織・利用者", ("organization", "signin")),
    "imports": Register("取込み", ("exchange",)),
    "files": Register("添付ファイル・発出書類", ("files",)),
    "settings": Register(
        "様式・設定",
        (
            "printing",
            "public",
            *_records("criterion", "leadtime", "precedent", "reminderday"),
        ),
    ),
}
_KEY_OF = {member: key for key, register in REGISTERS.items() for member in register.members}


def key_of(model: str) -> str | None:
    """Return the key of the register (台帳) under which the audit trail groups a model, or None if there is none.

    `model` is a label such as `records.linkageversion`.
    """
    return _KEY_OF.get(model) or _KEY_OF.get(model.partition(".")[0])


def label_of(model: str) -> str:
    """Return the label of the model's register, or `RETIRED` if it belongs to none."""
    key = key_of(model) if "." in model else None
    return REGISTERS[key].label if key else RETIRED


@cache
def tracked_models() -> dict[str, str]:
    """Return a dict from the label of every model with a history to its Japanese verbose name."""
    metas = [history.instance_type._meta for history in tables().values()]
    return {meta.label_lower: str(meta.verbose_name) for meta in metas}


@cache
def owners_of(model: str) -> set[str]:
    """Return the models in the same register to which `model` has a non-null foreign key."""
    fields = apps.get_model(model)._meta.concrete_fields if model in tracked_models() else ()
    linked = {field.related_model._meta.label_lower for field in fields if field.many_to_one and not field.null}
    return {other for other in linked if key_of(other) == key_of(model)}


def models_of(value: str) -> list[str]:
    """Return the model labels that a value of the `register` filter selects: a register's models, or a single model."""
    return [model for model in tracked_models() if key_of(model) == value] if value in REGISTERS else [value]


def filter_label(value: str) -> str:
    """Return the label for a value of the `register` filter.

    For example 「記録票」 for a register, and 「記録票（電算結合）」 for one of its models.
    """
    if value in REGISTERS:
        return REGISTERS[value].label
    register, name = label_of(value), tracked_models()[value]
    return register if register == name else f"{register}（{name}）"


def with_table_labels(faults: Iterable[Fault]) -> list[Fault]:
    """Return copies of the verification errors with each database table name replaced by its Japanese label."""
    labels = _table_labels()
    return [replace(fault, table=labels.get(fault.table, RETIRED)) for fault in faults]


def _table_labels() -> dict[str, str]:
    found = {Link._meta.db_table: "履歴の署名"}
    for table, history in tables().items():
        meta = history.instance_type._meta
        label = filter_label(meta.label_lower)
        found |= {meta.db_table: label, table: f"{label}の履歴"}
    return found


@cache
def released_names() -> dict[str, str]:
    """Return {model label: name} for the models whose name in exported files must stay as it was released."""
    return json.loads((settings.BASE_DIR / "fixtures" / "released-table-names.json").read_text(encoding="utf-8"))
