"""The columns of 変更履歴 on the page; its files have those of `audits.trail.searching`."""

from django.db.models import Case, Value, When
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.text import Truncator

from audits.models import IndexedChange
from audits.trail import registers
from audits.trail.searching import change_lines
from history.actions import typed_reason
from web.columns import DATE, Column, Kind, extra_column


def _second_line(text: str) -> str:
    return format_html('<span class="two">{}</span>', text)


def _reason(row: IndexedChange) -> str:
    reason = typed_reason(row.action, row.action_label, row.reason)
    return reason and _second_line(Truncator(reason).chars(80))


def _summary(row: IndexedChange) -> SafeString:
    return render_to_string("audits/_change_summary.html", {"row": row})


def _url(row: IndexedChange) -> str:
    return reverse("recorded_changes", args=[row.register, row.record], query={"change": row.sequence})


def _register() -> Case:
    return Case(*(When(register__in=registers.models_of(key), then=Value(key)) for key in registers.REGISTERS))


COLUMNS = [
    Column("日時", "written_at", DATE),
    Column(
        "操作者", "actor_name", link=lambda row: row.actor and f"?actor={row.actor}", kind=Kind.CHOICE,
        below=lambda row: _second_line(row.actor_department), heading={"class": "w-st"},
    ),
    Column("操作", "action_label", below=_reason, kind=Kind.CHOICE, heading={"class": "w-dept"}),
    Column(
        "対象", "subject_label", link=_url,
        below=lambda row: _second_line(row.register_label), is_main=True, expression="subject",
        heading={"class": "w-dept"},
    ),
    Column("変更の内容", change_lines, html=_summary, expression=False),
    extra_column("所属", "actor_department", Kind.CHOICE),
    extra_column("台帳", _register, Kind.CHOICE, choices={key: one.label for key, one in registers.REGISTERS.items()}),
    Column("理由", "reason", is_extra=True),
]  # fmt: skip
