"""運用状況の速さ: the figures of a year among many records and years, against the same counts in raw SQL."""

from collections.abc import Iterator

from django.db import connection

from nerima_core.common import fiscal_year
from nerima_privacy.bench.requests import FIRST_YEAR, YEARS
from nerima_privacy.bench.rows import BenchWard
from nerima_privacy.bench.timing import Line, counted, statements, timed
from nerima_privacy.reports.annual import annual_report

YEAR = FIRST_YEAR + YEARS - 1  # the newest of the years that the bench fills
WHOLE = 2021  # the demo ward's own year, with something in every table from the beginning
ROUNDS = 15
TO_RAW = 3.0
MOST = 20
_REGISTERS = (
    "registry_activityversion", "file_register_personalfileversion", "records_outsourcingversion",
    "records_linkageversion",
)  # fmt: skip
_STOCK = "SELECT count(*) FROM {} WHERE valid_from <= %s AND (valid_to IS NULL OR valid_to > %s)"
# What else the report counts: of a fiscal year, or of its first and last day.
_OF_A_YEAR = (
    """
    SELECT r.kind, o.kind, r.is_resident, count(*), count(DISTINCT r.requester_id)
    FROM disclosures_disclosurerequest r JOIN disclosures_outcome o ON o.case_id = r.id
    WHERE r.fiscal_year = %s GROUP BY r.kind, o.kind, r.is_resident
    """,
    """
    SELECT o.kind, r.received_on, o.decided_on, count(*)
    FROM disclosures_disclosurerequest r JOIN disclosures_outcome o ON o.case_id = r.id
    WHERE r.fiscal_year = %s GROUP BY o.kind, r.received_on, o.decided_on
    """,
    """
    SELECT r.use_id IS NULL, sum(r.persons) FROM records_surveyrow r JOIN records_survey s ON s.id = r.survey_id
    WHERE s.fiscal_year = %s AND r.in_scope AND NOT r.by_consent GROUP BY r.use_id IS NULL
    """,
)
_BETWEEN_DAYS = (
    "SELECT count(*) FROM disclosures_appeal WHERE filed_on BETWEEN %s AND %s",
    "SELECT level, printed_name, reviewed_on FROM assessments_assessment WHERE reviewed_on BETWEEN %s AND %s",
)
_INCIDENTS = (
    "SELECT kind_id, summary, cause FROM incidents_incident WHERE occurred_on BETWEEN %s AND %s",
    """
    SELECT d.incident_id, d.name FROM incidents_incidentdepartment d JOIN incidents_incident i ON i.id = d.incident_id
    WHERE i.occurred_on BETWEEN %s AND %s AND NOT d.is_removed
    """,
    """
    SELECT q.incident_id, q.value, q.unit, q.of_what, q.certainty FROM incidents_quantity q
    JOIN incidents_incident i ON i.id = q.incident_id WHERE i.occurred_on BETWEEN %s AND %s AND NOT q.is_removed
    """,
)


def report_lines(ward: BenchWard) -> Iterator[Line]:
    """The data of one year, as `bin/manage annual_report` gives it."""
    rounds = min(ROUNDS, ward.most_rounds)
    yield timed("運用状況の1年度／同じ数の素のSQL", lambda: annual_report(YEAR), _raw, target=TO_RAW, rounds=rounds)


def report_statements() -> int:
    """Statements of that, with few rows and again with many."""
    return statements(lambda: annual_report(WHOLE))


def report_statement_line(few: int, many: int) -> Line:
    """With all rows (value) and with the demo ward's own (floor)."""
    return counted("運用状況の1年度", many, few, most=MOST)


def _raw() -> None:
    """Every number and text of the report as its rows give it; nothing is put together."""
    first, last = fiscal_year.first_day(YEAR), fiscal_year.last_day(YEAR)
    asked = [
        *((_STOCK.format(table), [last, last]) for table in _REGISTERS),
        *((text, [YEAR]) for text in _OF_A_YEAR),
        *((text, [first, last]) for text in _BETWEEN_DAYS),
        *((text, [first.isoformat(), f"{last.isoformat()}~"]) for text in _INCIDENTS),
    ]
    with connection.cursor() as cursor:
        for text, values in asked:
            cursor.execute(text, values)
            cursor.fetchall()
