"""測定の順: few rows, then many, then every line."""

from collections.abc import Iterator

from django.conf import settings
from django.test import override_settings

from nerima_privacy.bench import (
    answers,
    case_page,
    councils,
    first_homes,
    growth,
    imports,
    incidents,
    list_files,
    mixed_lists,
    pages,
    prints,
    redaction,
    redaction_engine,
    register_changes,
    reports,
    requests,
    roles,
    rows,
    safeguards,
    saves,
    searches,
    site,
    trail,
)  # fmt: skip
from nerima_privacy.bench.database import settle, words_indexed_afterwards
from nerima_privacy.bench.timing import Line

HOST = "testserver"  # what Django's test client calls the server


def lines(row_count: int, most_rounds: int) -> Iterator[Line]:
    """Every line of the bench, on the empty database that the default connection is on."""
    # Requests are still counted, but one visitor makes more in a minute than a person may.
    limits = {sort: limit and 1_000_000 for sort, limit in settings.REQUESTS_A_MINUTE.items()}
    with override_settings(ROOT_URLCONF="nerima_privacy.bench.peers", ALLOWED_HOSTS=[HOST], REQUESTS_A_MINUTE=limits):
        ward = rows.load(most_rounds)
        few, few_in_save = pages.page_statements(ward), saves.save_statements(ward)
        few_in_search = searches.search_statements(ward)
        few_of_incidents, few_of_requests = incidents.incident_statements(ward), requests.request_statements(ward)
        few_of_a_report = reports.report_statements()
        yield from _grow(ward, row_count)
        many_in_search = searches.search_statements(ward)
        many, many_in_save = pages.page_statements(ward), saves.save_statements(ward)
        yield from prints.print_lines(ward)
        yield from prints.kept_lines(ward)
        yield prints.batch_line(ward)
        yield prints.records_line(ward)
        yield prints.first_print_line(ward)
        yield answers.answer_line(ward, HOST)
        yield from pages.list_lines(ward)
        yield from pages.filtered_lines(ward)
        yield from list_files.measure_list_files(ward)
        yield from register_changes.change_lines(ward)
        yield from mixed_lists.mixed_list_lines(ward)
        yield from roles.role_lines(ward)
        yield from first_homes.measure_first_homes(ward)
        yield from searches.search_lines(ward)
        yield from pages.paper_preview_lines(ward)
        yield saves.save_line(ward)
        yield saves.save_page_line(ward)
        yield from imports.import_lines(ward, row_count)
        yield from councils.council_lines(ward)
        yield from incidents.incident_lines(ward)
        yield from requests.request_lines(ward)
        yield from reports.report_lines(ward)
        yield from redaction.flatten_lines(ward)
        yield from redaction_engine.burn_lines(ward)
        yield from redaction_engine.reading_lines(ward)
        yield from trail.trail_lines(ward)
        yield from pages.list_statement_lines(ward)
        yield from pages.page_statement_lines(few, many)
        yield from incidents.incident_statement_lines(few_of_incidents, incidents.incident_statements(ward))
        yield requests.request_statement_line(few_of_requests, requests.request_statements(ward))
        yield from case_page.case_page_lines(ward)
        yield reports.report_statement_line(few_of_a_report, reports.report_statements())
        yield searches.search_statement_line(few_in_search, many_in_search)
        yield saves.save_statement_line(few_in_save, many_in_save)
        yield from safeguards.board_lines(ward, row_count)
        if row_count <= growth.FEW:  # beyond, it would take longer than all the rest: `--site` measures it
            yield from site.site_lines(is_whole=most_rounds > 1)


def site_lines(row_count: int, most_rounds: int) -> Iterator[Line]:
    """Those of the public site alone."""
    rows.load(most_rounds)
    rows.add(row_count)
    yield from site.site_lines()


def _grow(ward: rows.BenchWard, row_count: int) -> Iterator[Line]:
    """Fill the registers; beyond 500 rows in two steps, which are compared."""
    _fill(0, min(row_count, growth.FEW))
    if row_count > growth.FEW:
        few = growth.sample(ward, growth.FEW, of_run=row_count)
        _fill(growth.FEW, row_count)
        yield from growth.growth_lines(few, growth.sample(ward, row_count, of_run=row_count))


def _fill(first: int, count: int) -> None:
    with words_indexed_afterwards():
        for register in (rows, incidents, requests):
            register.add(count, first)
    settle()
