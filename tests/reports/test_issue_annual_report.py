"""運用状況の発行: when it may go out, and that it stays as it went out whatever the registers say later."""

from copy import deepcopy
from datetime import date, timedelta
from io import StringIO

import pytest
from django.core.exceptions import ValidationError
from django.core.management import call_command
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from disclosures.models import DisclosureRequest, RequestStatus
from incidents.cases.services.reporting import accept_incident, cancel_incident
from nerima_core.common import fiscal_year
from nerima_core.common.fields import parse_date_input
from nerima_core.files.issued_pdfs import content_of
from nerima_core.files.models import KeptPaper
from nerima_core.history.errors import DomainError, IssuedIsFrozen, StaleEdit
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from nerima_privacy.reports import sheets
from nerima_privacy.reports.annual import annual_report
from nerima_privacy.reports.corrections import NOTHING, corrections
from nerima_privacy.reports.models import AnnualReport
from nerima_privacy.reports.services.annual import DoesNotAddUp, edit_annual_report
from registry.activities.services import abolish_activity
from registry.filing.plan_changes.services import accept_plan_change, submit_plan_change
from registry.filing.timeline import Plan
from tests.disclosures.factories import received
from tests.incidents.factories import confirmed, edited, reported
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.printing.papers import text_of
from tests.registry.factories import registered_activity
from tests.reports.factories import TODAY, issued, layouts, table_issued
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
URL = f"/reports/{2024}/issue/"


_layouts, _ = shared(layouts)


def closed_without_outcome():
    """A request that is over though nothing came of it: 表1 and 表2 do not agree."""
    case = received(date(2024, 6, 3))
    case.status, case.closed_on = RequestStatus.CLOSED, date(2024, 7, 1)
    return case.save_as(SYSTEM, action="edit_reference", reason="試験のため")


def test_is_frozen_with_its_figures_its_words_and_the_wording_of_the_day():
    registered_activity(on=date(2024, 5, 1))
    table_issued()
    report = issued()
    assert (report.status, report.issued_on, report.printed["data"]["activities"]) == ("issued", TODAY, 1)
    assert report.history.latest().action == "issue_annual_report"
    report.remark = "あとから"
    with pytest.raises(IssuedIsFrozen):
        report.save_as(SYSTEM, action="edit_annual_report")


def test_report_and_table_are_kept_as_the_very_pdf_that_page_and_command_give(tmp_path):
    table_issued()
    issued()
    office, out = signed_in(Role.OFFICE), tmp_path / "report.pdf"
    table, report = (office.get(url).content for url in ("/incidents/years/2024.pdf", "/reports/2024.pdf"))
    call_command("annual_report", "2024", format="pdf", out=str(out), stdout=StringIO())
    assert [content_of(paper) for paper in KeptPaper.objects.order_by("pk")] == [table, report]
    assert out.read_bytes() == report


def test_is_marked_as_a_draft_until_it_is_issued():
    table_issued()
    assert "下書き" in text_of(sheets.printed(AnnualReport.objects.of_year(2024), TODAY, False))
    assert "下書き" not in sheets.unpaged(issued(), TODAY)


def test_waits_for_the_end_of_the_year_and_for_the_table_of_incidents():
    incident = reported(occurred_on="R6.5.1")
    with pytest.raises(DomainError, match="1番は、受付前です"):
        issued()
    cancel_incident(incident, reason="事故ではなかった", actor=SYSTEM)
    for day in (date(2025, 3, 31), TODAY + timedelta(days=1)):
        with pytest.raises(ValidationError) as refusal:
            issued(issued_on=day)
        assert "issued_on" in refusal.value.message_dict
    assert not AnnualReport.objects.exists()


def test_with_a_table_that_does_not_add_up_it_needs_a_reason_that_is_printed():
    closed_without_outcome()
    table_issued()
    with pytest.raises(DoesNotAddUp):
        issued()
    report = issued(remark="結果の記入もれがあり、調べている。")
    assert "結果の記入もれがあり、調べている。" in sheets.fragment(report, sheets.values(report))


def test_goes_out_once_and_its_words_are_edited_no_more():
    table_issued()
    issued()
    with pytest.raises(DomainError, match="は発行済みです"):
        issued()
    with pytest.raises(DomainError, match="は発行済みです"):
        edit_annual_report(2024, texts={}, lock=1, actor=SYSTEM)


def test_is_the_offices_alone_and_saved_from_the_page_that_is_up_to_date():
    table_issued()
    for role in set(Role) - {Role.OFFICE, Role.SYSTEM}:
        with pytest.raises(NotPermitted):
            issued(actor=person(role, DepartmentFactory()))
    with pytest.raises(StaleEdit):
        issued(lock=7)


def test_what_has_changed_since_is_listed_on_the_page():
    incident = reported(title="誤送付", occurred_on="R6.5.1", cause="確認が不十分であったため")
    incident = accept_incident(incident, actor=SYSTEM)
    table_issued()
    report, office = issued(), signed_in(Role.OFFICE)
    assert corrections(report) == []
    assert "発行した内容は、現在の記録と同じです。" in office.get(report.get_absolute_url()).content.decode()
    cancel_incident(incident, reason="事故ではなかった", actor=SYSTEM)
    registered_activity(on=date(2025, 3, 31))
    page = office.get(report.get_absolute_url())
    changed = {one.label: (one.before, one.after) for one in page.context["corrections"]}
    assert changed.pop("業務の登録数") == ("不明", "1件")
    ((label, (_, after)),) = changed.items()
    assert ("誤送付" in label or incident.kind.name in label, after) == (True, NOTHING)
    assert annual_report(2024)["checks"][-1] == {"rule": "発行した運用状況は、いまの記録と同じである", "holds": False}
    assert annual_report(2024)["incidents"] == report.printed["data"]["incidents"]


# What may happen to the registers after the issue, each on a day in the year, before or after it.
CHANGES = st.dictionaries(
    st.sampled_from(["registered", "abolished", "reported", "corrected", "received"]),
    st.dates(date(2023, 4, 2), date(2026, 3, 31)),
)


def issued_year():
    """A business, a case and a request; the report that counts them, as it is kept and as it is shown."""
    activity = registered_activity(on=date(2023, 4, 1))
    case = accept_incident(reported(occurred_on="R6.5.1", summary="名簿を紛失", cause="確認不足"), actor=SYSTEM)
    received(date(2024, 6, 3))
    table_issued()
    case.refresh_from_db()  # its account was confirmed for the table
    report = issued(remark="処理中の請求がある。")
    return activity, case, report.printed, sheets.fragment(report, sheets.values(report))


class TestAfterTheIssue:
    _rows, year = shared(issued_year, scope="class")

    def test_an_activity_that_is_struck_out_as_a_duplicate_is_a_correction(self, year):
        office = person(Role.OFFICE)
        plan = Plan(year[0], year[0].valid_from)
        asked = submit_plan_change(plan, on=None, chosen=[], is_duplicate=True, reason="重複のため", actor=office)
        accept_plan_change(asked, actor=office)
        assert "業務の登録数" in [difference.label for difference in corrections(AnnualReport.objects.get())]

    @settings(max_examples=12, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
    @given(days=CHANGES)
    def test_an_issued_report_stays_and_the_year_counted_later_differs_only_where_a_correction_says_so(
        self, year, days
    ):
        activity, case, frozen, shown = deepcopy(year)
        with rolled_back(days):
            change = {
                "registered": lambda day: registered_activity(on=day),
                "abolished": lambda day: abolish_activity(activity, on=day, reason="事業の終了のため", actor=SYSTEM),
                "reported": lambda day: reported(occurred_on=f"{day:%Y/%m/%d}"),
                "corrected": lambda day: confirmed(
                    edited(case, "2名分", occurred_on=parse_date_input(f"{day:%Y/%m/%d}")), state=""
                ),
                "received": received,
            }
            for what, day in days.items():
                change[what](day)
            now = AnnualReport.objects.get()
            assert (now.printed, sheets.fragment(now, sheets.values(now))) == (frozen, shown)
            first, last = fiscal_year.first_day(2024), fiscal_year.last_day(2024)
            by_the_end = {what for what, day in days.items() if day <= last}
            in_the_year = {what for what, day in days.items() if first <= day <= last}
            counts = {
                "業務の登録数": 1 + ("registered" in by_the_end) - ("abolished" in by_the_end),
                "請求件数": 1 + ("received" in in_the_year),
            }
            found = corrections(now)
            told = {one.label: one.after for one in found if one.label in counts}
            assert told == {name: f"{number}件" for name, number in counts.items() if number != 1}
            has_new_day = f"{days.get('corrected', date(2024, 5, 1)):%Y-%m}" != "2024-05"
            is_table_6_changed = has_new_day or "reported" in in_the_year
            assert bool(found) == (is_table_6_changed or bool(told))
            assert annual_report(2024)["checks"][-1]["holds"] == (not found)


def test_the_page_issues_it_and_keeps_what_was_typed_when_it_is_refused():
    office = signed_in(Role.OFFICE)
    closed_without_outcome()
    typed = boxes(office, URL) | {"issuing": "left", "issued_on": "R7.3.31", "remark": "調べている。"}
    refused = office.post(URL, typed)
    assert refused.status_code == 422
    assert "調べている。" in refused.content.decode()
    assert "年度の終了後" in refused.content.decode()
    table_issued(on=TODAY)
    done = office.post(URL, typed | {"issued_on": "R7.6.2"})
    assert (done.status_code, done.headers["Location"]) == (303, "/reports/?year=2024")
    assert DisclosureRequest.objects.count() == 1
    assert AnnualReport.objects.get().remark == "調べている。"
