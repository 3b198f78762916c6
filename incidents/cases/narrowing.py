"""事故のしぼりこみ: what the log is asked for, by words and by what a figure counts."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import date
from functools import partial
from typing import Any

from django.db.models import CharField, F, Func, Q, QuerySet, Value
from django.db.models.functions import Left
from django.http import QueryDict
from django.utils import timezone

from incidents import occurrence
from incidents.cases.reopened_duties import needing_duty_check
from incidents.cases.sharing import LONGEST
from incidents.duties.standing import duties_of_all, may_owe
from incidents.models import ActorKind, CauseCode, IncidentDepartment, IncidentKind, IncidentStatus, Statement
from incidents.search import KIND
from nerima_core.common import fiscal_year
from nerima_core.common.breach_rules import Law
from nerima_core.common.views import query_string_with
from nerima_core.organization.models import Department
from nerima_core.search.queries import matches
from nerima_core.search.words import understand

UNKNOWN = "unknown"  # no month, no cause
TO_REPORT, TO_FINISH = "report", "finish"  # what the first page counts
_TO_DO = {TO_REPORT: "判定・報告・通知が必要な事故", TO_FINISH: "終了していない事故"}
_MONTH = re.compile(r"(19|20)\d\d-(0[1-9]|1[0-2])")
_YEAR = re.compile(r"(19|20)\d\d")
_TOLD = re.compile(rf"(19|20)\d\d(-({'|'.join(Law.values)}))?")
_KEY = re.compile(r"[0-9]{1,9}")
_ONE_OF = "@"


def month_of(side: str) -> Func:
    """「2021-05」 of the first (`start`) or the last (`end`) day on which a case may have occurred."""
    return Left(F(f"occurred_on__{side}"), Value(7), output_field=CharField())


def with_months(rows: QuerySet) -> QuerySet:
    """The cases with `first_month` and `last_month`; they differ where no month is known."""
    return rows.annotate(first_month=month_of("start"), last_month=month_of("end"))


@dataclass(frozen=True)
class Part:
    """しぼりこみ: whether a text of the address is understood, what stays, and what the chip says."""

    fits: Callable[[str], bool]
    keep: Callable[[QuerySet, str], QuerySet]
    words: Callable[[str], str]


def _in_month(rows: QuerySet, month: str) -> QuerySet:
    rows = with_months(rows)
    if month == UNKNOWN:
        return rows.exclude(first_month=F("last_month"))
    return rows.filter(first_month=month, last_month=month)


def _of_cause(rows: QuerySet, cause: str) -> QuerySet:
    return rows.filter(cause_code=None if cause == UNKNOWN else int(cause))


def _is_department(text: str) -> bool:
    name, _, key = text.partition(_ONE_OF)
    return 0 < len(name) <= LONGEST and (not key or _is_key(key))


def _of_department(rows: QuerySet, text: str) -> QuerySet:
    name, is_one, key = text.partition(_ONE_OF)
    shares = IncidentDepartment.objects.filter(name=name, is_removed=False)
    if is_one:
        shares = shares.filter(department=int(key) if key else None)
    return rows.filter(pk__in=shares.values("incident"))


def bearer_words(name: str, department: Department | None) -> str:
    """「教育振興部 学務課」 of one of several that bear the name."""
    return department.full_name if department else f"{name}（課不明）"


def _department_words(text: str) -> str:
    name, is_one, key = text.partition(_ONE_OF)
    if not is_one:
        return name
    return bearer_words(name, Department.objects.select_related("parent").filter(pk=int(key or 0)).first())


def month_words(month: str) -> str:
    """「令和3年5月」; 「複数月・月不明」."""
    if month == UNKNOWN:
        return "複数月・月不明"
    return occurrence.format_month(date.fromisoformat(f"{month}-01"))


def _told_the_commission(rows: QuerySet, text: str) -> QuerySet:
    year, _, law = text.partition("-")
    return rows.filter(pk__in=Statement.objects.leak_reports_in(int(year), law).values("incident"))


def _with_words(rows: QuerySet, words: str) -> QuerySet:
    """As the search finds them; all documents of cases are for those who see the case, none for all staff."""
    return rows.filter(matches(KIND, words, identity="pk", registered=Q(pk__in=[])))


def _to_do(rows: QuerySet, text: str) -> QuerySet:
    """The cases that the first page of today counts."""
    if text == TO_FINISH:
        return rows.unfinished()
    cases = list(may_owe(rows).filter(needing_duty_check()))
    found = zip(cases, duties_of_all(cases, timezone.localdate()), strict=True)
    return rows.filter(pk__in=[case.pk for case, duties in found if duties.open_points])


def _named(label: str, model: Any, key: str) -> str:
    name = "未分類" if key == UNKNOWN else model.objects.filter(pk=key).values_list("name", flat=True).first()
    return f"{label}：{name or f'{key}番'}"


def _is_key(text: str) -> bool:
    return bool(_KEY.fullmatch(text))


PARTS = {
    "q": Part(lambda text: bool(understand(text)), _with_words, str),
    "kind": Part(_is_key, lambda rows, text: rows.filter(kind=int(text)), partial(_named, "種別", IncidentKind)),
    "cause": Part(lambda text: text == UNKNOWN or _is_key(text), _of_cause, partial(_named, "原因", CauseCode)),
    "year": Part(
        lambda text: bool(_YEAR.fullmatch(text)),
        lambda rows, text: rows.occurred_in(int(text)),
        lambda text: f"{fiscal_year.label(int(text))}に発生",
    ),
    "told": Part(
        lambda text: bool(_TOLD.fullmatch(text)),
        _told_the_commission,
        lambda text: f"{fiscal_year.label(int(text[:4]))}に個人情報保護委員会へ報告",
    ),
    "month": Part(lambda text: text == UNKNOWN or bool(_MONTH.fullmatch(text)), _in_month, month_words),
    "actor": Part(
        lambda text: text in ActorKind.values,
        lambda rows, text: rows.filter(actor=text),
        lambda text: str(ActorKind(text).label),
    ),
    "status": Part(
        lambda text: text in IncidentStatus.values,
        lambda rows, text: rows.filter(status=text),
        lambda text: str(IncidentStatus(text).label),
    ),
    "slips": Part(lambda text: text == "1", lambda rows, text: rows.slips(), lambda text: "不正アクセス等を除く"),
    "todo": Part(lambda text: text in _TO_DO, _to_do, _TO_DO.__getitem__),
    "department": Part(_is_department, _of_department, lambda text: f"所管：{_department_words(text)}"),
}


def asked(given: Mapping[str, str]) -> dict[str, str]:
    """The parts of an address that are understood."""
    return {name: given[name] for name, part in PARTS.items() if name in given and part.fits(given[name])}


def narrowed(rows: QuerySet, wanted: Mapping[str, str], by: date | None = None) -> QuerySet:
    """The cases of all parts of `wanted`, that had occurred `by` a day where one is named.

    A year is asked as the figures ask: without what was cancelled, unless just that is wanted.
    """
    for name, text in wanted.items():
        rows = PARTS[name].keep(rows, text)
    if by is not None:
        rows = rows.occurred_by(by)
    is_counted = "year" in wanted and wanted.get("status") != IncidentStatus.CANCELLED
    return rows.standing() if is_counted else rows


def chips(given: QueryDict, wanted: Mapping[str, str]) -> list[dict[str, Any]]:
    """What the list is narrowed by, but for the words, each with the address without it."""
    return [
        {"label": PARTS[name].words(text), "url": query_string_with(given, **{name: ""}), "pressed": True}
        for name, text in wanted.items()
        if name != "q"
    ]
