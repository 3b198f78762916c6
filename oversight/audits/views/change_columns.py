"""Defines the columns by which the change history list (変更履歴) can be filtered, counted and sorted for export.

The exported files themselves have other columns.
"""

from django.db.models import Case, Value, When

from nerima_core.web.columns import DATE, Column, ColumnKind
from oversight.audits.trail import registers


def _register() -> Case:
    return Case(*(When(register__in=registers.models_of(key), then=Value(key)) for key in registers.REGISTERS))


COLUMNS = [
    Column("日時", "written_at", DATE),
    Column("操作者", "actor_name", kind=ColumnKind.CHOICE),
    Column("操作", "action_label", kind=ColumnKind.CHOICE),
    Column("対象", "subject_label", is_main=True, expression="subject"),
    Column("所属", "actor_department", kind=ColumnKind.CHOICE),
    Column(
        "台帳",
        "about",
        expression=_register,
        kind=ColumnKind.CHOICE,
        choices={key: register.label for key, register in registers.REGISTERS.items()},
    ),
    Column("理由", "reason"),
]
