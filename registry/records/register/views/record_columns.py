"""The columns of the lists of records, and the fields that they read."""

from collections.abc import Callable
from dataclasses import replace
from datetime import date, timedelta
from functools import partial
from typing import Any, cast

from django.db.models import Case, CharField, Field, TextField, Value, When
from django.db.models.functions import Cast, Coalesce, Concat, Left, NullIf
from django.utils import timezone
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString

from nerima_core.common.fields import StartTransform
from nerima_core.common.templatetags.ui import chip, state_chip
from nerima_core.common.templatetags.wording import wareki_dense
from nerima_core.common.wareki import PartialDate
from nerima_core.organization.department_names import full_name_of
from nerima_core.web.columns import Column, ColumnKind, extra_column
from nerima_core.web.routes import link_to
from registry.records.importing.record_keys import subject_of
from registry.records.interview import answer_columns
from registry.records.models import RecordVersion
from registry.records.models.parts import GROUND_CODES
from registry.records.proposals import late_filings
from registry.records.register.current_names import renamed_activity, renamed_partner
from registry.records.register.hits import state_of
from registry.records.register.last_days import last_day_of_period
from registry.records.register.responsible_departments import holder_name, holder_on, provider_name
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION, RecordKind

_DAY = cast(Field, StartTransform.output_field)
_NAMED = 40  # characters of the work description (委託内容) used in place of a missing subject (件名)


def _council(record: Any) -> str:
    number = record.consultation_number
    parts = [wareki_dense(record.council_date), number and f"諮問第{number}号", record.is_migrated and "（移行）"]
    if record.reported_on and not record.council_date:
        parts.insert(0, f"{wareki_dense(record.reported_on)} 報告")
    return " ".join(filter(None, parts))


def overriding_last_day(record: RecordVersion, written: PartialDate) -> date | None:
    """Return the day on which the record ends or its partner is replaced, or None if the `written` last day applies."""
    over: date | None = getattr(record, "turn_ends", None)
    clause: str = getattr(record, "continuing_clause", "")
    if over and (clause or over <= (written.end or date.max)):
        return over - timedelta(days=1)
    return None


def _period(record: Any, began: PartialDate | None = None) -> str:
    """Return the record's period as text, cut short if the record was ended or its partner replaced."""
    if last_day := overriding_last_day(record, record.period_to):
        first = began or record.period_from or record.continues_from
        return f"{wareki_dense(first)}〜{wareki_dense(last_day)}"
    if record.continues_from:
        return f"{wareki_dense(began or record.continues_from)}から"
    goes_on = "（継続）" if getattr(record, "continuing_clause", "") else ""
    return f"{wareki_dense(began or record.period_from)}〜{wareki_dense(record.period_to)}{goes_on}"


def shown_period(record: RecordVersion) -> str:
    """Return a record's period as text for lists, counted from its original start or marked as renewed or amended.

    An amendment's own start, such as 「R9.2.15から」, would otherwise read as the start of the contract.
    """
    if began := getattr(record, "period_began", None):
        return _period(record, began)
    if getattr(record, "is_renewal", False):
        return _period(record) + "（更新）"
    is_later_part = record.is_change and getattr(record, "continues_from", None)
    return _period(record) + ("（変更後）" if is_later_part else "")


def _first_day(kind: RecordKind) -> Coalesce:
    """Return an expression for the first day of a record's period, which may precede an amended version's start."""
    began = NullIf("linked_on__start" if kind is LINKAGE else "period_began__start", Value(""))
    of_change = Case(When(replaces__isnull=False, valid_from__isnull=False, then=began), output_field=_DAY)
    return Coalesce(of_change, Cast("valid_from", CharField()), output_field=_DAY)


def first_day_of_period(kind: RecordKind) -> Coalesce | Cast:
    """Return an expression for the day by which 期間 is sorted. Only one of the two start fields is ever filled."""
    if kind is LINKAGE:
        return Cast("linked_on__start", _DAY)
    own = Concat("period_from__start", "continues_from__start")
    return Coalesce(NullIf("period_began__start", Value("")), own, output_field=_DAY)


def _route(record: Any) -> str:
    return record.get_route_display() + (f" 類型{record.criterion_type}" if record.criterion_type else "")


def _route_and_number(record: Any) -> str:
    return record.get_route_display() + (f" 第{record.consultation_number}号" if record.consultation_number else "")


def _activity_column(label: str, link: Any = False) -> Column:
    return Column(label, str, link=link, expression="activity_name")


def _department(label: str, field: str = "department_name") -> Column:
    return Column(label, field, kind=ColumnKind.CHOICE, has_few_values=True)


_NUMBER = Column(
    "業務登録番号", lambda record: record.activity and record.activity.number, "num", expression="activity__number"
)
_PERIOD = Column(
    "期間", shown_period, "num", export_value=lambda record: _period(record, record.period_began),
    expression=first_day_of_period(OUTSOURCING), unknown=(None,),
)  # fmt: skip
_ROUTE = Column("手続区分", _route, expression="route", export_label="経路")
COLUMNS = {
    LINKAGE.code: [
        _activity_column("業務の名称", link_to(LINKAGE.view_page)),
        _NUMBER,
        _department("所管課名"),
        Column("相手方", "partner_name"),
        Column("結合年月日", "linked_on", "num", unknown=(None,)),
        Column("審議会", _council, "num", expression="council_date"),
    ],
    OUT_OF_PURPOSE.code: [
        _activity_column("利用する業務", link_to(OUT_OF_PURPOSE.view_page)),
        _department("利用する課"),
        Column("提供する業務", "providing_activity_name"),
        _department("提供する課", "providing_department_name"),
        _PERIOD,
        _ROUTE,
    ],
    OUTSOURCING.code: [
        Column(
            "件名", lambda record: subject_of(record) or str(record), link=link_to(OUTSOURCING.view_page),
            kind=ColumnKind.TEXT,
            expression=Coalesce(NullIf("subject", Value("")), Left("work", _NAMED), output_field=CharField()),
        ),
        _activity_column("業務の名称"),
        _NUMBER,
        _department("所管課名"),
        Column("委託先", "partner_name"),
        _PERIOD,
        Column("手続区分", _route_and_number, "nowrap", expression="route", export_label="経路"),
    ],
    PROVISION.code: [
        _activity_column("提供する業務", link_to(PROVISION.view_page)),
        _NUMBER,
        _department("提供する課"),
        Column("提供先", "partner_name"),
        _PERIOD,
        _ROUTE,
    ],
}  # fmt: skip


def columns_on(kind: RecordKind, day: date) -> list[Column]:
    """Return the list columns of `kind`, showing the departments responsible on `day` instead of the printed names.

    The rows must be annotated by `with_holders`.
    """
    present = {
        "department_name": ("holder_name", holder_name),
        "providing_department_name": ("provider_name", provider_name),
    }
    columns = []
    for column in COLUMNS[kind.code]:
        if column.value in present:
            annotation, expression = present[column.value]
            columns.append(replace(column, value=annotation, expression=partial(expression, day)))
        else:
            columns.append(column)
    return columns


# The optional columns' fields, by group. Each record kind offers those that it has.
_ASKED = {
    "内容": ("purpose", "work", "linkage_form", "ground_law", "foreign_country", "volume", "consultation_number"),
    "個人情報": ("items", "provided_items", "received_items", "media", "protection"),
    "契約": (
        "contract_number", "contract_method", "contract_from", "contract_to", "contract_renewal", "clauses_signed_on",
        "return_certificate_on", "arrangement",
    ),
}  # fmt: skip

# The fields that every record has a value for, whether or not it was entered. Any other blank means "none".
_UNKNOWN_IF_BLANK = (
    "volume", "contract_method", "contract_from", "contract_to", "contract_renewal", "clauses_signed_on"
)  # fmt: skip
# Neither alone says when a contract ends, so the page names the source of each. URLs and files keep the old name.
_SOURCED_LABELS = {"期間の末日": "記録票の末日", "契約期間の末日": "契約内容に登録した末日"}


def _extra(kind: RecordKind) -> list[Column]:
    columns = [
        extra_column("現在の所管課", lambda: full_name_of(holder_on(timezone.localdate())), ColumnKind.CHOICE),
        extra_column("開始年度", _first_day(kind), ColumnKind.YEAR),
        extra_column("期間の末日", partial(last_day_of_period, kind), ColumnKind.DATE),
        *answer_columns.columns(kind),
    ]
    if kind.has_grounds:
        columns.append(_grounds_column())
    for group, names in _ASKED.items():
        own = [name for name in names if hasattr(kind.model, name)]
        for name in own:
            unknown = (None,) if name in _UNKNOWN_IF_BLANK else ()
            columns.append(extra_column(kind.label_of(name), name, group=group, unknown=unknown))
    return [_with_sourced_label(column) for column in columns] if kind is OUTSOURCING else columns


def _with_sourced_label(column: Column) -> Column:
    label = _SOURCED_LABELS.get(column.name)
    return replace(column, label=label, export_label=column.name) if label else column


def _grounds_column() -> Column:
    ticked = NullIf(Cast("grounds", TextField()), Value("[]"), output_field=TextField())
    return Column(
        "根拠",
        _grounds,
        expression=ticked,
        kind=ColumnKind.CHOICE,
        choices=GROUND_CODES["grounds"],
        is_multiple=True,
        has_few_values=True,
        is_extra=True,
        group="内容",
    )


def _grounds(record: Any) -> str:
    return "、".join(str(GROUND_CODES["grounds"].get(code, code)) for code in record.grounds)


EXTRA = {code: _extra(kind) for code, kind in KINDS.items()}
_ALL = ["activity__number", "activity_name", "department_name", "status", "valid_from", "valid_to", "ends_on"]
_GROUNDS = ["criterion_type", "grounds", "applied_on"]
_DATED = [*_ALL, "continues_from", "period_from", "period_to", "period_began", "change_kind", "route", "replaces"]
FIELDS = {
    LINKAGE.code: [
        *_ALL,
        "partner_name",
        "linked_on",
        "changed_on",
        "replaces",
        "council_date",
        "consultation_number",
        "reported_on",
    ],
    OUT_OF_PURPOSE.code: [*_DATED, "providing_activity_name", "providing_department_name", *_GROUNDS],
    OUTSOURCING.code: [*_DATED, "subject", "work", "partner_name", "continuing_clause", "consultation_number"],
    PROVISION.code: [*_DATED, "partner_name", "continuing_clause", *_GROUNDS],
}


def notes_column(notes: Callable[[Any], list[str]]) -> Column:
    """Return the notes column (注意事項), which shows the texts from `notes(row)`. An export joins them with spaces.

    It is a separate column so that the other cells of an export keep the values of earlier releases.
    """

    def line(text: str) -> SafeString:
        return chip(text, "warn") if text == late_filings.MARK else format_html('<span class="two">{}</span>', text)

    def html(row: Any) -> SafeString:
        return format_html_join(" ", "{}", ([line(text)] for text in notes(row)))

    return Column("注意事項", lambda row: " ".join(notes(row)), html=html, kind=ColumnKind.TEXT)


def _notes(record: Any) -> list[str]:
    names = {
        "現在の業務名": renamed_activity(record),
        "現在の提供業務名": renamed_activity(record, "providing_activity"),
    }
    if hasattr(record, "partner_now"):
        names |= {"現在の相手方名": renamed_partner(record), "承継先": record.successor_name}
    if since := getattr(record, "partner_since", None):
        names["この相手方との結合"] = f"{wareki_dense(since)}から"
    marks = [late_filings.MARK] if late_filings.is_late(record, record.filed_on) else []
    return marks + [f"{label}：{name}" for label, name in names.items() if name]


NOTES = notes_column(_notes)


def state_on(day: date) -> Column:
    """Return the status column (状態) as of `day`, which adds the last day for a record that has ended."""

    def parts(record: Any) -> tuple[str, str, str]:
        code, words = state_of(record, day)
        return code, words, wareki_dense(record.last_day) if code == "ended" else ""

    def html(record: Any) -> SafeString:
        code, words, last_day = parts(record)
        shown = state_chip(code, words)
        return format_html('{} <span class="num">{}</span>', shown, last_day) if last_day else shown

    return Column("状態", lambda record: " ".join(parts(record)[1:]).strip(), "nowrap", html=html, kind=ColumnKind.TEXT)
