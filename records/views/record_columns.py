"""The columns of the lists of records, and the fields that they read."""

from collections.abc import Callable
from datetime import date
from typing import Any

from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString

from common.templatetags.ui import chip, state_chip
from common.templatetags.wording import wareki_dense
from records import late_filings
from records.hits import state_of
from records.identifying import subject_of
from records.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from records.present_names import renamed_business, renamed_partner
from web.columns import Column
from web.routes import link_to


def _council(record: Any) -> str:
    number = record.consultation_number
    parts = [wareki_dense(record.council_date), number and f"諮問第{number}号", record.is_migrated and "（移行）"]
    return " ".join(filter(None, parts))


def _period(record: Any) -> str:
    if record.continues_from:
        return f"{wareki_dense(record.continues_from)}から"
    goes_on = "（継続）" if getattr(record, "continuing_clause", "") else ""
    return f"{wareki_dense(record.period_from)}〜{wareki_dense(record.period_to)}{goes_on}"


def _route(record: Any) -> str:
    return record.get_route_display() + (f" 類型{record.criterion_type}" if record.criterion_type else "")


def _route_and_number(record: Any) -> str:
    return record.get_route_display() + (f" 第{record.consultation_number}号" if record.consultation_number else "")


_NUMBER = Column("業務登録番号", lambda record: record.activity and record.activity.number, "num")
_PERIOD = Column("期間", _period, "num")
COLUMNS = {
    LINKAGE.code: [
        Column("業務の名称", str, link=link_to(LINKAGE.view_page)),
        _NUMBER,
        Column("所管課名", "department_name"),
        Column("相手方", "partner_name"),
        Column("結合年月日", "linked_on", "num"),
        Column("審議会", _council, "num"),
    ],
    OUT_OF_PURPOSE.code: [
        Column("利用する業務", str, link=link_to(OUT_OF_PURPOSE.view_page)),
        Column("利用する課", "department_name"),
        Column("提供する業務", "providing_activity_name"),
        Column("提供する課", "providing_department_name"),
        _PERIOD,
        Column("経路", _route),
    ],
    OUTSOURCING.code: [
        Column("件名", lambda record: subject_of(record) or str(record), link=link_to(OUTSOURCING.view_page)),
        Column("業務の名称", str),
        _NUMBER,
        Column("所管課名", "department_name"),
        Column("委託先", "partner_name"),
        _PERIOD,
        Column("経路", _route_and_number, "nowrap"),
    ],
    PROVISION.code: [
        Column("提供する業務", str, link=link_to(PROVISION.view_page)),
        _NUMBER,
        Column("提供する課", "department_name"),
        Column("提供先", "partner_name"),
        _PERIOD,
        Column("経路", _route),
    ],
}
_ALL = ["activity__number", "activity_name", "department_name", "status", "valid_from", "valid_to", "ends_on"]
_GROUNDS = ["criterion_type", "grounds", "applied_on"]
_DATED = [*_ALL, "continues_from", "period_from", "period_to", "route"]
FIELDS = {
    LINKAGE.code: [*_ALL, "partner_name", "linked_on", "changed_on", "replaces", "council_date", "consultation_number"],
    OUT_OF_PURPOSE.code: [*_DATED, "providing_activity_name", "providing_department_name", *_GROUNDS],
    OUTSOURCING.code: [*_DATED, "subject", "work", "partner_name", "continuing_clause", "consultation_number"],
    PROVISION.code: [*_DATED, "partner_name", "continuing_clause", *_GROUNDS],
}


def notes_column(notes: Callable[[Any], list[str]]) -> Column:
    """注意事項, a line each. A column of its own, so that the other cells of a file keep their released values."""

    def line(text: str) -> SafeString:
        return chip(text, "warn") if text == late_filings.MARK else format_html('<span class="two">{}</span>', text)

    def html(row: Any) -> SafeString:
        return format_html_join(" ", "{}", ([line(text)] for text in notes(row)))

    return Column("注意事項", lambda row: " ".join(notes(row)), html=html)


def _notes(record: Any) -> list[str]:
    names = {
        "現在の業務名": renamed_business(record),
        "現在の提供業務名": renamed_business(record, "providing_activity"),
    }
    if hasattr(record, "partner_now"):
        names |= {"現在の相手方名": renamed_partner(record), "承継先": record.successor_name}
    marks = [late_filings.MARK] if late_filings.is_late(record, record.filed_on) else []
    return marks + [f"{label}：{name}" for label, name in names.items() if name]


NOTES = notes_column(_notes)


def state_on(day: date) -> Column:
    """状態 on `day`, with the last day of a record that is over."""

    def parts(record: Any) -> tuple[str, str, str]:
        code, words = state_of(record, day)
        return code, words, wareki_dense(record.last_day) if code == "ended" else ""

    def html(record: Any) -> SafeString:
        code, words, last_day = parts(record)
        shown = state_chip(code, words)
        return format_html('{} <span class="num">{}</span>', shown, last_day) if last_day else shown

    return Column("状態", lambda record: " ".join(parts(record)[1:]).strip(), "nowrap", html=html)
