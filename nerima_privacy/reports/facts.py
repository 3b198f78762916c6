"""年度の事実: what the registers say of a fiscal year, read once for the page, the sheet, the files and the data.

Stock is what was in force on March 31, by validity, never by the trail. None: nothing is registered that would say it.
`Facts.provenance` has the totals as the report states them, carried-over ones included.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from django.db.models import Count, Q
from django.utils import timezone

from disclosures.statistics.reading import figures_of
from disclosures.statistics.tables import Figures
from incidents.models import Statement, YearlyTable
from incidents.publication import left_out, yearly
from incidents.publication import sheets as yearly_table
from nerima_core.common import fiscal_year
from nerima_core.common.municipality import current, last_read
from nerima_core.common.request_cache import remember, request_cached
from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import Mode, approval_mode
from nerima_core.dispatches.services.locks import dispatch_for_draft
from nerima_core.history.result_cache import ResultCache
from nerima_core.organization import features
from nerima_privacy.reports.models import AnnualReport, ReportedRegister
from nerima_privacy.reports.provenance import Declarations, Provenance
from oversight.assessments import reading as assessments
from oversight.assessments.reading import Reviewed
from registry.activities.models import ActivityVersion
from registry.file_register.kinds import PublicRegister
from registry.file_register.models import PersonalFileVersion, PublicEntry
from registry.records.models import LinkageVersion, OutsourcingVersion
from registry.records.surveys import surveys
from registry.records.surveys.surveys import Totals

PAPER_KIND = "annual-report"
STOCKS: Mapping[str, Any] = {
    "activities": ActivityVersion,
    "files": PersonalFileVersion,
    "outsourcings": OutsourcingVersion,
    "linkages": LinkageVersion,
}
# Which published entries residents could read on a day; `public` adds its condition while it starts.
READABLE: list[Callable[[date], Q]] = []
_COUNTS: ResultCache[tuple[object, object]] = ResultCache()


@dataclass(frozen=True)
class Facts:
    """年度の事実; `reviews` are 第三者点検, `incidents` what 表6 says: as it was issued, else as the log is now.

    Details that do not add up to a carried-over total are left out: `requests` and `reviews` are None, and
    `incident_count` too.
    """

    year: int
    requests: Figures | None
    persons: Totals
    reviews: Sequence[Reviewed] | None
    table: YearlyTable
    incidents: Mapping[str, Any]
    provenance: Provenance

    @property
    def last_day(self) -> date:
        """基準日: March 31."""
        return fiscal_year.last_day(self.year)

    @property
    def stocks(self) -> dict[str, int | None]:
        """How many of each register were in force."""
        return {code: self.provenance.number(code) for code in STOCKS}

    @property
    def incident_count(self) -> int | None:
        """The rows of 表6; that a year had none, its issued 表6 or the office's word alone can say."""
        return None if self.provenance.differs("incidents") else self.provenance.number("incidents")

    @property
    def kinds_left_out(self) -> list[left_out.LeftOut]:
        """The incidents that 表6 leaves out; counted now if an earlier release issued it without saying so."""
        stated: list[left_out.LeftOut] | None = self.incidents.get(left_out.KEY)
        return yearly.left_out(self.year) if stated is None else stated

    @property
    def is_before_the_move(self) -> bool:
        """Whether the year, or its beginning, was not kept in this application."""
        return bool(self.provenance.carried) or current().began_after(fiscal_year.first_day(self.year))

    @property
    def awaits_table(self) -> bool:
        """Whether 表6 is yet to be published, which issuing the report then does."""
        # A year from before the move may have no case to print, and an empty 表6 would say that there was none.
        prints_no_case = not self.incident_count and self.is_before_the_move
        return self.table.issued_on is None and not prints_no_case and features.is_on("incidents")

    @property
    def _predates_files(self) -> bool:
        """A ファイル簿 may have been published elsewhere before the municipality began here."""
        return self.stocks["files"] != 0 and current().began_after(self.last_day)

    def leak_reports(self, law: str = "") -> int | None:
        """漏えい等報告: the cases of which the Commission was told; without a log of the year none is not known."""
        told = Statement.objects.leak_reports_in(self.year, law).order_by().values("incident").distinct().count()
        return told or (None if self.incident_count is None else 0)

    def with_figures_of_the_act(self) -> Provenance:
        """`provenance` with the published ファイル簿 and the cases reported to the Commission; two queries."""
        readable = [condition(self.last_day) for condition in READABLE]
        entries = PublicEntry.objects.as_of(self.last_day).filter(*readable, register=PublicRegister.ACT).count()
        published = entries or (None if self.provenance.differs("files") or self._predates_files else 0)
        counted = {**self.provenance.counted, "published_files": published, "leak_reports": self.leak_reports()}
        return replace(self.provenance, counted=counted)


def facts_of(year: int, *, as_recorded: bool = False, declarations: Declarations | None = None) -> Facts:
    """The facts of one fiscal year; the number of statements does not depend on what is registered.

    `as_recorded`: the incidents as the log is now, also where 表6 was issued.
    """
    declarations = declarations or Declarations()
    table = _yearly_table(year)
    reviews, asked, persons = _registers(year)
    incidents = yearly_table.as_it_stands(table) if as_recorded else yearly_table.values(table)
    # A year without a request may have a complaint about an earlier one.
    is_exhaustive = asked.appealed > 0 and "requests" in declarations.declared(year)
    counted = {
        "requests": asked.requests.total or None,
        "requesters": asked.requesters.total or None,
        "appeals": asked.appealed if asked.requests.total or is_exhaustive else None,
        **stocks(year - 1, year)[year],  # as the page's comparison with the year before reads them
        "out_of_purpose_persons": persons.out_of_purpose,
        "provision_persons": persons.provision,
        "reviews": None if reviews is None else len(reviews),
        "incidents": len(incidents["rows"]) or (0 if table.issued_on else None),
    }
    provenance = declarations.of(year, counted, has_issued_table=bool(table.issued_on))

    def has_details(*codes: str) -> bool:
        total = counted[codes[0]] if codes[0] in provenance.carried else provenance.number(codes[0])
        return total is not None and not any(map(provenance.differs, codes))

    return Facts(
        year=year,
        requests=asked if has_details("requests", "requesters") else None,
        persons=persons,
        reviews=(reviews or []) if has_details("reviews") else None,
        table=table,
        incidents=incidents,
        provenance=provenance,
    )


def facts_to_issue(year: int) -> Facts:
    """Return the facts as the report will state them once it is issued.

    Publishing 表6 makes the year's count of incidents final. A report that goes out with it must already say so, or
    the head would approve other words than are issued.
    """
    return _with_final_table(facts_of(year))


def draft_facts(year: int, declarations: Declarations | None = None) -> Facts:
    """Return `facts_to_issue`, except that an empty log means "unknown" until the office asks for approval."""
    facts = facts_of(year, declarations=declarations)
    final = _with_final_table(facts)
    if final is facts or facts.incidents["rows"]:
        return final
    if approval_mode() != Mode.IN_APPLICATION:
        return facts
    return final if dispatch_for_draft(kinds.get(PAPER_KIND), AnnualReport(fiscal_year=year)).approval else facts


def _with_final_table(facts: Facts) -> Facts:
    if timezone.localdate() <= facts.last_day or not facts.awaits_table:
        return facts
    known = facts.provenance
    counted = {**known.counted, "incidents": len(facts.incidents["rows"])}
    final = replace(known, counted=counted, trusted=known.trusted | {ReportedRegister.INCIDENTS})
    return replace(facts, provenance=final)


def reuse_counts(year: int) -> None:
    """Fill the request's cache with the year's counts, which are kept for all users until a register changes."""
    registers, held = _COUNTS.get((year, last_read()), lambda: (_registers(year), stocks(year - 1, year)))
    remember(_registers, registers, year)
    remember(stocks, held, year - 1, year)


@request_cached
def _yearly_table(year: int) -> YearlyTable:
    table: YearlyTable = YearlyTable.objects.of_year(year)
    return table


@request_cached
def _registers(year: int) -> tuple[list[Reviewed] | None, Figures, Totals]:
    """The page of an issued report counts its year twice: for its checks, and for 正誤."""
    reviews = assessments.reviewed_in(year) or ([] if assessments.has_reviews_by(fiscal_year.last_day(year)) else None)
    return reviews, figures_of(year, even_empty=True)[year], surveys.totals(year)


@request_cached
def stocks(*years: int) -> dict[int, dict[str, int | None]]:
    """How many of each register were in force at the end of these years; None where nothing had begun by then.

    One statement a register.
    """
    found: dict[int, dict[str, int | None]] = {year: {} for year in years}
    days = {year: fiscal_year.last_day(year) for year in years}
    last = max(days.values())
    # What had begun less what was over: plain comparisons, all in the index of the periods.
    begun = {
        f"begun_{year}": Count("valid_from", filter=Q(valid_from__lte=day)) if day < last else Count("*")
        for year, day in days.items()
    }
    over = {f"over_{year}": Count("valid_to", filter=Q(valid_to__lte=day)) for year, day in days.items()}
    for name, model in STOCKS.items():
        row = model.objects.filter(valid_from__lte=last).aggregate(**begun, **over)
        for year in years:
            number = row[f"begun_{year}"]
            found[year][name] = number - row[f"over_{year}"] if number else None
    return found
