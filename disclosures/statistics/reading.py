"""統計のもと: what the tables of fiscal years count, in six statements however many requests and years there are."""

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping, Sequence
from typing import Any, NamedTuple

from django.db.models import Count, Exists, Expression, OuterRef, Q
from django.db.models.functions import Coalesce

from disclosures.deadlines.notice_dates import date_if_sent_expression
from disclosures.deadlines.terms import Correction
from disclosures.kinds import RequestKind
from disclosures.models import (
    Appeal,
    CountedBy,
    CountingPolicy,
    DayBand,
    DisclosureRequest,
    Outcome,
    OutcomeKind,
    RequestCorrection,
    RequestStatus,
    TermPolicy,
)
from disclosures.statistics.counting import Case, Decided
from disclosures.statistics.tables import Figures, figures
from disclosures.statistics.words import appeal_words
from nerima_core.common import fiscal_year, regime
from nerima_core.history.periods import in_force


class Basis(NamedTuple):
    """数えるもの: the requests of a fiscal year in the order of their receipt, the ward's bands and CountedBy."""

    cases: Sequence[Case]
    bands: Sequence[DayBand]
    counted_by: str


def figures_of(*years: int, even_empty: bool = False) -> dict[int, Figures]:
    """The tables of these fiscal years, by year; unless `even_empty`, a year without a request has none."""
    appeals = _appeals(years)
    return {
        year: figures(
            year, basis.cases, bands=basis.bands, counted_by=basis.counted_by, appeals=list(appeals[year].items())
        )
        for year, basis in bases_of(*years, even_empty=even_empty).items()
    }


def bases_of(*years: int, even_empty: bool = False) -> dict[int, Basis]:
    """What the tables of these years count, and how; nothing of a year without a request, unless `even_empty`."""
    cases = _cases(years)
    bands, policies = list(DayBand.objects.all()), list(CountingPolicy.objects.all())
    found = {}
    for year in years if even_empty else cases:
        day = fiscal_year.first_day(year)
        held = [policy.counted_by for policy in policies if in_force(policy, day)]
        held_bands = [band for band in bands if in_force(band, day)]
        found[year] = Basis(cases.get(year, []), held_bands, held[-1] if held else CountedBy.OUTCOME)
    return found


def requests_by_year() -> dict[int, int]:
    """請求の件数 of each fiscal year that has any, the oldest first; one statement."""
    rows = DisclosureRequest.objects.order_by("fiscal_year").values_list("fiscal_year")
    return dict(rows.annotate(number=Count("pk")))


def is_undecided() -> Q:
    """Return the condition that a request is pending (処理中). One that is open only for a revision is not."""
    revised = Outcome.objects.standing().filter(case=OuterRef("pk"), leaves_rest=False).exclude(awaits="")
    return Q(status=RequestStatus.OPEN) & ~Exists(revised)


def counts_first_day(path: str = "") -> Exists:
    """Return the condition that the day of receipt counts as day one. `path` is the lookup prefix to the request."""
    policies = TermPolicy.objects.as_of(OuterRef(f"{path}received_on"))
    return Exists(policies.filter(kind=OuterRef(f"{path}kind"), counts_first_day=True))


def extension_dates() -> tuple[Expression, Expression]:
    """Return the days on which a request's extension and its special extension (期限の特例) were notified."""
    return date_if_sent_expression("extended_on", earlier_extensions=[]), date_if_sent_expression("mass_notified_on")


def _cases(years: Collection[int]) -> dict[int, list[Case]]:
    """The requests of each year in the order of their receipt, with their first decisions and no further one."""
    decided = _of_each(Outcome.objects.filter(earlier=None), years, Decided, "kind", "decided_on")
    asked = date_if_sent_expression("asked_on")
    corrections = _of_each(RequestCorrection.objects.all(), years, Correction, asked, "corrected_on")
    rows = DisclosureRequest.objects.filter(fiscal_year__in=years).order_by("received_on", "serial")
    rows = rows.annotate(is_open=is_undecided())
    found = defaultdict(list)
    for year, pk, is_open, extended_on, mass_notified_on, *facts in rows.values_list(
        "fiscal_year", "pk", "is_open", *extension_dates(),
        "kind", "requester", "is_resident", "received_on", counts_first_day(),
    ):  # fmt: skip
        is_extended = bool(extended_on or mass_notified_on)
        found[year].append(Case(*facts, is_open, is_extended, decided.get(pk, ()), corrections.get(pk, ()), pk))
    return dict(found)


def _of_each(rows: Any, years: Collection[int], shape: Any, *fields: object) -> Mapping[int, Sequence[Any]]:
    """The standing rows of each request, as `shape` of these fields."""
    rows = rows.standing().filter(case__fiscal_year__in=years)
    found = defaultdict(list)
    for case, *values in rows.order_by().values_list("case_id", *fields):
        found[case].append(shape(*values))
    return found


def appealed_in(year: int) -> list[int]:
    """The requests about whose outcomes a 審査請求 was filed in the year, of whatever year they are."""
    days = (fiscal_year.first_day(year), fiscal_year.last_day(year))
    return list(Appeal.objects.standing().filter(filed_on__range=days).values_list("case", flat=True))


def _appeals(years: Collection[int]) -> Mapping[int, Mapping[str, int]]:
    """審査請求 filed in each year, by what they were about; the words are those of the request's own regime."""
    days = (fiscal_year.first_day(min(years)), fiscal_year.last_day(max(years)))
    rows = Appeal.objects.standing().filter(filed_on__range=days)
    facts = rows.values_list(
        "filed_on", "case__received_on", "case__kind", Coalesce("filed_against__kind", "outcome__kind")
    )
    found: Mapping[int, Counter[str]] = defaultdict(Counter)
    for filed_on, received_on, kind, outcome in sorted(facts, key=lambda row: RequestKind.values.index(row[2])):
        words = (
            appeal_words(OutcomeKind(outcome), RequestKind(kind), regime.on(received_on).regime)
            if outcome
            else "不作為"
        )
        found[fiscal_year.of(filed_on)][words] += 1
    return found
