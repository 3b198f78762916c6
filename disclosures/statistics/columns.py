"""The request list's columns on the decision, which give in SQL what `counting` counts for the yearly tables.

Like the tables, they read a request's first decisions and ignore later revisions. None holds personal data.
"""

from datetime import date
from functools import partial

from django.db.models import (
    Case,
    CharField,
    Count,
    Exists,
    F,
    IntegerField,
    OuterRef,
    Q,
    QuerySet,
    StringAgg,
    Subquery,
    Sum,
    Value,
    When,
)
from django.db.models.functions import Coalesce, Concat, Least
from django.db.models.lookups import Exact, GreaterThan, LessThanOrEqual

from disclosures.deadlines.notice_dates import date_if_sent_expression
from disclosures.models import (
    ENDINGS,
    Appeal,
    CountedBy,
    CountingPolicy,
    Outcome,
    OutcomeKind,
    RequestCorrection,
    Ruling,
)
from disclosures.statistics.counting import PRECEDENCE, SHOWN, WITHHELD
from disclosures.statistics.reading import counts_first_day, extension_dates, is_undecided
from disclosures.statistics.tables import PENDING
from disclosures.statistics.words import PENDING_WORDS
from nerima_core.common.expressions import DayNumber, FirstDayOfFiscalYear
from nerima_core.web.columns import Column, ColumnKind, extra_column

_RESULTS = {**dict(OutcomeKind.choices), PENDING: PENDING_WORDS}
# The deadline for the first part of a very large request is not stored, so only that for the rest is compared.
_TIMELINESS = {"kept": "期限内", "rest": "期限の特例の残りの期限内", "late": "期限後"}
_EXTENSIONS = {"none": "なし", "extended": "延長", "mass": "期限の特例"}
_APPEALS = {"none": "なし", PENDING: "審理中", **dict(Ruling.choices)}


def decision_columns(day: date) -> list[Column]:
    """Return the columns as of `day`."""
    column = partial(extra_column, group="決定")
    choice = ColumnKind.CHOICE
    return [
        column("決定の内容", partial(_results, day), choice, choices=_RESULTS, is_multiple=True),
        column("決定した日", lambda: Subquery(_last_decision(day).values("decided_on")[:1]), ColumnKind.DATE),
        column("決定までの日数", partial(_days_taken, day), ColumnKind.NUMBER),
        column("期限の順守", partial(_timeliness, day), choice, choices=_TIMELINESS),
        column("期限の延長", partial(_extension, day), choice, choices=_EXTENSIONS),
        column("審査請求", partial(_last_appeal, day), choice, choices=_APPEALS),
    ]


def _first_outcomes() -> QuerySet[Outcome]:
    return Outcome.objects.standing().filter(case=OuterRef("pk"), earlier=None).order_by()


def _last_decision(day: date) -> QuerySet[Outcome]:
    return _first_outcomes().filter(decided_on__lte=day).exclude(kind__in=ENDINGS).order_by("-decided_on")


def _results(day: date) -> Case:
    """Return the rows of 表2 in which a request counts, as the text of a JSON list."""

    def has(*kinds: str) -> GreaterThan:
        return GreaterThan(Count("pk", filter=Q(kind__in=kinds)), 0)

    def as_list(text: object) -> Concat:
        return Concat(Value('["'), text, Value('"]'), output_field=CharField())

    outcomes = _first_outcomes().filter(decided_on__lte=day).values("case")
    combined = Case(
        When(has(*SHOWN) & has(*WITHHELD), then=Value(OutcomeKind.PARTIAL.value)),
        *(When(has(kind), then=Value(kind.value)) for kind in PRECEDENCE),
    )
    result = Subquery(outcomes.annotate(text=combined).values("text"))
    each = Subquery(outcomes.annotate(text=StringAgg("kind", Value('","'))).values("text"), output_field=CharField())
    policies = CountingPolicy.objects.as_of(FirstDayOfFiscalYear(OuterRef("fiscal_year")))
    is_by_request = Exact(Subquery(policies.reverse().values("counted_by")[:1]), CountedBy.REQUEST.value)
    is_pending = is_undecided() | Exists(_first_outcomes().filter(decided_on__gt=day))
    is_decided = Exists(outcomes)
    return Case(
        When(is_pending & Q(is_by_request | ~is_decided), then=as_list(Value(PENDING))),
        When(~is_decided, then=Value("")),
        When(is_by_request, then=as_list(result)),
        When(is_pending, then=as_list(Concat(each, Value(f'","{PENDING}'), output_field=CharField()))),
        default=as_list(each),
        output_field=CharField(),
    )


def _days_taken(day: date) -> Subquery:
    """Return `counting.days_taken` for the last decision."""
    decided = DayNumber(OuterRef("decided_on"))
    corrections = (
        RequestCorrection.objects.standing()
        .alias(asked=date_if_sent_expression("asked_on"))
        .filter(case=OuterRef("case"), asked__lte=OuterRef("decided_on"))
        .order_by()
        .values("case")
        .annotate(days=Sum(Least(Coalesce(DayNumber("corrected_on"), decided), decided) - DayNumber("asked_on")))
    )
    first_day = Case(When(counts_first_day("case__"), then=1), default=0)
    left_out = Coalesce(Subquery(corrections.values("days")), 0)
    days = DayNumber("decided_on") - DayNumber("case__received_on") + first_day - left_out
    return Subquery(_last_decision(day).annotate(days=days).values("days")[:1], output_field=IntegerField())


def _timeliness(day: date) -> Subquery:
    result = Case(
        When(case__due_on=None, then=Value("")),
        When(decided_on__gt=F("case__due_on"), then=Value("late")),
        When(case__mass_notified_on__isnull=False, then=Value("rest")),
        default=Value("kept"),
    )
    return Subquery(_last_decision(day).annotate(result=result).values("result")[:1], output_field=CharField())


def _extension(day: date) -> Case:
    extended_on, mass_notified_on = extension_dates()
    return Case(
        When(LessThanOrEqual(mass_notified_on, day), then=Value("mass")),
        When(LessThanOrEqual(extended_on, day), then=Value("extended")),
        default=Value("none"),
    )


def _last_appeal(day: date) -> Coalesce:
    appeals = Appeal.objects.standing().filter(case=OuterRef("pk"), filed_on__lte=day).order_by("-filed_on", "-pk")
    result = Case(When(ruled_on__lte=day, then="ruling"), default=Value(PENDING), output_field=CharField())
    return Coalesce(Subquery(appeals.annotate(result=result).values("result")[:1]), Value("none"))
