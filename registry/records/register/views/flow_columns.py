"""The columns of a list that shows several kinds of records together: 情報の流れ and a partner's page."""

import json
import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any

from django.db.models import Case, CharField, Expression, F, QuerySet, TextField, Value, When
from django.db.models.functions import Cast, Coalesce, Concat, Left, NullIf
from django.db.models.lookups import Contains
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.text import Truncator

from nerima_core.common.templatetags.ui import chip
from nerima_core.common.templatetags.wording import wareki_dense
from nerima_core.web.columns import UNKNOWN_LABEL, Column, ColumnKind, extra_column
from registry.records.interview import answer_columns
from registry.records.models.parts import GROUND_CODES
from registry.records.register.companies import behind_fields, company_url, partner_url, role_of
from registry.records.register.current_names import with_current_names
from registry.records.register.flows import KIND_OF_MODEL, other_side
from registry.records.register.responsible_departments import holder_name
from registry.records.register.views import record_columns
from registry.records.review.checks.words import NO_ITEMS
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, RecordKind, kind_of

type Row = Any  # a version of any kind of record, with the annotations of `with_cells`

PERIOD = "期間"
_TEXT = TextField()
_ITEM = re.compile(r"(?:[（(][^）)\n]*[）)]|[^、，,\n])+")  # a comma in brackets does not end an item
_NUMBERING = re.compile(r"^\d{1,2}[.．\s]?(?![\d歳年月日か])")  # of 「1氏名、2住所」, but not of 「3歳児健診」
_ITEMS_SHOWN = 2
_ITEM_WIDTH = 16
_WORK_WIDTH = 40
_ANSWERS = ("sensitive_data", "number_data", "system_name", "cloud", "storage")
_ITEM_FIELDS = ("items", "provided_items", "received_items")
_FIELDS = (
    "activity_name", "partner", "partner_name", "providing_activity_name", "kinds", "kinds_other", "foreign_country",
    *_ITEM_FIELDS,
)  # fmt: skip


def with_cells(rows: QuerySet, day: date, shown: set[str]) -> QuerySet:
    """Load only what the cells read of the records. `shown` names the displayed columns."""
    kind = KIND_OF_MODEL[rows.model]
    fields = [name for name in _FIELDS if hasattr(kind.model, name)] + behind_fields(kind)
    labels = {key: answer_columns.column(kind, key).name for key in _ANSWERS}
    wanted = [key for key, label in labels.items() if label in shown or key == "system_name"]
    answers = {f"answer_{key}": answer_columns.expression(kind, key) for key in wanted}
    if PERIOD in shown:
        rows = with_current_names(rows, kind, day)
        fields += [
            *record_columns.FIELDS[kind.code],
            *(["linked_until", "continuing_clause"] if kind is LINKAGE else []),
        ]
        fields.remove("activity__number")
    return rows.only(*fields).annotate(
        title=_title(kind),
        holder_name=holder_name(day),
        other_name=other_side(kind, day),
        volume_text=answer_columns.volume(kind),
        **answers,
    )


def flow_columns(kinds: Mapping[str, RecordKind], day: date) -> list[Column]:
    """Return all the columns, in the order of a file, for a `Union` whose parts have these kinds."""

    def each(expression: Callable[..., object], **arguments: object) -> dict[str, object]:
        return {part: partial(expression, kind, **arguments) for part, kind in kinds.items()}

    def answer(key: str, short: str = "") -> Column:
        column = answer_columns.column(LINKAGE, key)
        if short:
            column = replace(column, label=short, export_label=column.label, expression_label=column.label)
        text = partial(_answer_text, key, column.choices)
        return replace(
            column, value=text, html=partial(_marked, text), expression=each(answer_columns.expression, key=key)
        )

    return [
        Column(
            "種類", lambda row: kind_of(row).short, "nowrap", expression=each(lambda kind: Value(kind.code)),
            choices={kind.code: kind.short for kind in kinds.values()}, has_only_choices=True,
        ),
        Column(
            "件名・システム", "title", link=True, below=_below_title, is_main=True, expression=each(_title),
            kind=ColumnKind.TEXT,
        ),
        Column("業務の名称", "activity_name", expression="activity_name"),
        Column(
            "所管課名", "holder_name", html=_short_holder, expression=partial(holder_name, day), kind=ColumnKind.CHOICE,
            has_few_values=True,
        ),
        Column(
            "相手方", "other_name", link=partner_url, below=_below_partner,
            expression=each(other_side, day=day), kind=ColumnKind.CHOICE,
        ),
        Column("再委託先・経由・最終提供先", _behind_text, expression=each(_behind), kind=ColumnKind.LONG_TEXT),
        Column("個人情報の項目", _items_text, html=_short_items, expression=each(_items), kind=ColumnKind.LONG_TEXT),
        answer("sensitive_data", "要配慮"),
        answer("number_data", "マイナンバー"),
        Column("件数・人数", _volume, "r volume", html=partial(_marked, _volume)),  # free text, which has no order
        answer("system_name"),
        answer("cloud"),
        replace(answer("storage"), below=lambda row: second_line(_country(row))),
        Column(
            PERIOD, _period, "num", expression=each(record_columns.first_day_of_period), kind=ColumnKind.DATE,
            unknown=(None,),
        ),
    ]  # fmt: skip


def further_columns(kinds: Mapping[str, RecordKind]) -> list[Column]:
    """Return the columns that neither the page nor a file shows unless they are asked for."""
    subcontracted = Case(When(subcontracts=[], then=Value("0")), default=Value("1"))
    not_asked = Value(answer_columns.NOT_ASKED)
    return [
        extra_column("業務登録番号", "activity__number"),
        extra_column(
            "再委託",
            {part: subcontracted if kind is OUTSOURCING else not_asked for part, kind in kinds.items()},
            choices={"1": "あり", "0": "記載なし", answer_columns.NOT_ASKED: answer_columns.NOT_ASKED_LABEL},
            has_only_choices=True,
        ),
    ]


def with_second_lines(column: Column) -> Column:
    """Return the column for a PDF, whose cell also has what the page shows below the value."""
    below = {"件名・システム": _system_and_activity, "相手方": _text_below_partner, "保存先": _country}.get(column.name)
    if below is None:
        return column
    return replace(column, export_value=lambda row: "\n".join(filter(None, [column.text(row), below(row)])))


def second_line(text: str) -> SafeString:
    return format_html('<span class="two">{}</span>', text) if text else SafeString()


def _title(kind: RecordKind) -> Expression:
    names = [F(name) for name in ("subject", "system_name") if hasattr(kind.model, name)]
    work = [Left("work", _WORK_WIDTH)] if kind is OUTSOURCING else []
    filled = [NullIf(source, Value(""), output_field=CharField()) for source in (*names, *work, F("activity_name"))]
    return Coalesce(*filled, Value("（業務の記入なし）"))


def _below_title(row: Row) -> SafeString:
    return second_line(_system_and_activity(row))


def _system_and_activity(row: Row) -> str:
    system = row.answer_system_name if row.answer_system_name != answer_columns.NOT_ASKED_LABEL else ""
    return "／".join(name for name in (system, row.activity_name) if name and name != row.title)


def _country(row: Row) -> str:
    """Return the recipient's country, which only a provision (外部提供) records."""
    return getattr(row, "foreign_country", "")


def _short_holder(row: Row) -> SafeString:
    """Show the department without its division, which is in the tooltip and in files."""
    return format_html(
        '<span class="nowrap" title="{}">{}</span>', row.holder_name, row.holder_name.split("\u3000")[-1]
    )


def _behind_rows(row: Row) -> Iterator[Mapping[str, str]]:
    return (company for name in behind_fields(kind_of(row)) for company in getattr(row, name))


def _below_partner(row: Row) -> SafeString:
    if kind_of(row) is OUT_OF_PURPOSE:
        return second_line(row.providing_activity_name)
    links = ((role_of(company).label, company_url(company["name"]), company["name"]) for company in _behind_rows(row))
    return format_html_join("", '<span class="two">{}：<a href="{}">{}</a></span>', links)


def _text_below_partner(row: Row) -> str:
    if kind_of(row) is OUT_OF_PURPOSE:
        return row.providing_activity_name
    return "\n".join(f"{role_of(company).label}：{company['name']}" for company in _behind_rows(row))


def _behind_text(row: Row) -> str:
    lines = (
        (role_of(company).label, company["name"], company.get("work") or company.get("note"))
        for company in _behind_rows(row)
    )
    return "\n".join(f"{role}：{name}" + (f"（{note}）" if note else "") for role, name, note in lines)


def _behind(kind: RecordKind) -> Expression:
    stored = (NullIf(Cast(name, _TEXT), Value("[]"), output_field=_TEXT) for name in behind_fields(kind))
    return Concat(*stored, Value(""), Value(""), output_field=_TEXT)


def _items(kind: RecordKind) -> Expression:
    if kind is not OUT_OF_PURPOSE:
        return Concat(*(name for name in _ITEM_FIELDS if hasattr(kind.model, name)), Value(""), output_field=_TEXT)
    ticked = (
        Case(When(Contains(Cast("kinds", _TEXT), json.dumps(code)), then=Value(f"{label}、")), default=Value(""))
        for code, label in GROUND_CODES["kinds"].items()
    )
    return Concat(*ticked, "kinds_other", output_field=_TEXT)


def _item_lists(row: Row) -> dict[str, str]:
    """Return the record's items by direction. The key is "" where the kind has only one."""
    if kind_of(row) is LINKAGE:
        both = {"提供する：": row.provided_items, "提供を受ける：": row.received_items}
        return {way: items for way, items in both.items() if items.strip() not in NO_ITEMS}
    if kind_of(row) is OUT_OF_PURPOSE:
        ticked = [str(label) for code, label in GROUND_CODES["kinds"].items() if code in row.kinds]
        return {"": "、".join(filter(None, [*ticked, row.kinds_other]))}
    return {"": row.items}


def _items_text(row: Row) -> str:
    return "\n".join(way + items for way, items in _item_lists(row).items())


def _short_items(row: Row) -> SafeString:
    found = (_NUMBERING.sub("", item.strip()) for items in _item_lists(row).values() for item in _ITEM.findall(items))
    items = list(dict.fromkeys(filter(None, found)))
    first = Truncator("、".join(items[:_ITEMS_SHOWN])).chars(_ITEM_WIDTH)
    more = len(items[_ITEMS_SHOWN:])
    return format_html("{}{}", first, second_line(f"ほか{more}項目" if more else ""))


def _answer_text(key: str, choices: Mapping[object, str], row: Row) -> str:
    value = getattr(row, f"answer_{key}")
    return str(choices.get(None if value == "" else value, value))


def _volume(row: Row) -> str:
    return row.volume_text or UNKNOWN_LABEL


def _marked(text: Callable[[Row], str], row: Row) -> SafeString:
    """Show an answer so that those that call for attention stand out."""
    words = text(row)
    if words == UNKNOWN_LABEL:
        return chip(words)
    if words in ("あり", "国外"):
        return format_html("<strong>{}</strong>", words)
    is_faint = words in ("なし", answer_columns.NOT_ASKED_LABEL)
    return format_html('<span class="muted nowrap">{}</span>' if is_faint else "{}", words)


def _period(row: Row) -> str:
    if kind_of(row) is not LINKAGE:
        return record_columns.shown_period(row)
    first = wareki_dense(row.partner_since or row.linked_on or row.valid_from)
    written = None if row.continuing_clause else row.linked_until
    last = record_columns.overriding_last_day(row, row.linked_until) or written
    return f"{first}〜{wareki_dense(last)}" if last else f"{first}から"
