"""開示等請求のしぼりこみ: the states, years and numbers that the lists are asked for, and the order by urgency."""

from django.db.models import Case, DateField, F, QuerySet, Value, When

from disclosures.cases.numbers import Number
from disclosures.models import RequestStatus
from disclosures.models.requests import APPEALED, STATES

KEPT_ENOUGH = "kept"  # closed, and its retention period is over
FILTER_STATES = [*STATES, (KEPT_ENOUGH, "保存年限経過")]


def by_urgency(rows: QuerySet) -> QuerySet:
    """What must be decided first on top, then what waits for a 補正, then what is decided, the newest first."""
    place = {RequestStatus.OPEN: 0, RequestStatus.DECIDED: 1, APPEALED: 1}
    cases = [When(state=status, then=Value(number)) for status, number in place.items()]
    runs_until = Case(When(state=RequestStatus.OPEN, then=F("due_on")), output_field=DateField())
    ordered = rows.alias(place=Case(*cases, default=Value(2)), runs_until=runs_until)
    return ordered.order_by("place", F("runs_until").asc(nulls_last=True), "-fiscal_year", "-serial")


def of_number(rows: QuerySet, number: Number, path: str = "") -> QuerySet:
    """The rows with the year and the serial, as far as `number` has them; `path` leads to their request."""
    parts = {f"{path}fiscal_year": number.fiscal_year, f"{path}serial": number.serial}
    return rows.filter(**{name: value for name, value in parts.items() if value is not None})
