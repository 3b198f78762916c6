"""Summarizes the audit trail rows that the system wrote, in one line per day."""

from collections import Counter, defaultdict
from dataclasses import dataclass
from datetime import date

from django.db.models import QuerySet
from django.http import QueryDict
from django.utils import timezone

from nerima_core.common.views import query_string_with
from nerima_core.history.write_context import SYSTEM
from oversight.audits.models import IndexedChange
from oversight.audits.trail.searching import COUNTED, count_in_words

_DAYS = 10


@dataclass(frozen=True)
class SystemDay:
    day: date
    words: str
    url: str


@dataclass(frozen=True)
class SystemRows:
    count: str
    usual: str
    days: list[SystemDay]
    url: str  # lists the system's rows of all days


def system_rows(query: QueryDict, rows: QuerySet[IndexedChange]) -> SystemRows | None:
    """Summarize by day the rows that have no actor, or return None if there are none.

    As in the result list, only the newest `COUNTED` rows are counted. At most `_DAYS` days are listed.
    """
    newest = rows.filter(actor=None).order_by("-sequence").values_list("written_at", "action_label")[: COUNTED + 1]
    zone = timezone.get_current_timezone()
    by_day: dict[date, Counter[str]] = defaultdict(Counter)
    for written_at, label in newest:
        by_day[written_at.astimezone(zone).date()][label] += 1
    if not by_day:
        return None
    labels = sum(by_day.values(), Counter())
    asked = {"who": SYSTEM.acting_as().name, "actor": "", "older": "", "newer": ""}
    days = []
    for day, of_day in list(by_day.items())[:_DAYS]:
        is_cut = labels.total() > COUNTED and day == min(by_day)
        words = f"{_most_common_label(of_day)} {min(of_day.total(), COUNTED):,}件{'以上' if is_cut else ''}"
        days.append(SystemDay(day, words, query_string_with(query, **asked, since=day, until=day)))
    return SystemRows(
        count_in_words(labels.total()), _most_common_label(labels), days, query_string_with(query, **asked)
    )


def _most_common_label(labels: Counter[str]) -> str:
    return labels.most_common(1)[0][0] + ("など" if len(labels) > 1 else "")
