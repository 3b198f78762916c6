"""The annual report names what its table of incidents (表6) leaves out, and is issued and corrected with that table."""

from copy import deepcopy
from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from incidents.cases.reopened_duties import outdated_yearly_tables
from incidents.cases.services.reporting import cancel_incident
from incidents.models import Channel, YearlyTable
from nerima_core.dispatches.errors import NotApproved
from nerima_core.dispatches.models import Dispatch
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.web.steps import current_step
from nerima_privacy.reports import errata, sheets, trends
from nerima_privacy.reports.corrections import corrections
from nerima_privacy.reports.models import AnnualReport
from nerima_privacy.reports.pictures import pictures
from tests.client import Client
from tests.disclosures.redaction.records import press
from tests.dispatches import desk
from tests.incidents.factories import IncidentKindFactory, confirmed, known
from tests.incidents.pages import signed_in
from tests.public.factories import public_policy, ward
from tests.registry.factories import registered_activity
from tests.reports.factories import TODAY, carried, issued, layouts, table_issued
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db
REPORT = "/reports/?year=2024"
LEFT_OUT = "このほかの事故（ランサムウェア1件、不正アクセス1件）"


def _office():
    ward()
    layouts()
    public_policy(publishes_reports=True)
    IncidentKindFactory(name="誤送付")
    return signed_in(Role.OFFICE)


_rows, office = shared(_office)


def slip(day="R6.5.10", summary="通知を誤送付しました。"):
    incident = known(day, cause="確認不足")
    confirmed(incident, summary=summary, state="")
    return incident


def attack():
    return known("R6.7.1", kind=IncidentKindFactory(name="不正アクセス", is_attack=True), summary="秘密の手口")


def test_every_output_says_which_kinds_are_left_out_and_counts_the_same_incidents(office):
    slip()
    attack()
    known("R6.8.1", channel=Channel.RANSOMWARE)
    issued()
    public = ("public_report", "public_incident_year", "public_report_pictures")
    pages = [Client().get(reverse(name, args=[2024])).text for name in public]
    pages += [office.get(url).context["fragment"] for url in (REPORT, f"{reverse('incident_year')}?year=2024")]
    assert [(LEFT_OUT in page, "秘密の手口" in page) for page in pages] == [(True, False)] * 5
    (kinds,) = [chart for chart in pictures(2024, TODAY) if chart.code == "kind"]
    (trend,) = [line for line in trends.lines([2024]) if line.code == "incidents"]
    assert (LEFT_OUT in kinds.remark, kinds.lines[0].cells[0].number, trend.numbers) == (True, 1, [1])


def test_what_an_earlier_release_issued_gains_no_sentence_and_needs_no_correction(office):
    attack()
    table = table_issued()
    table.store_as(SYSTEM, action="load_demo", printed={k: v for k, v in table.printed.items() if k != "left_out"})
    assert outdated_yearly_tables(YearlyTable.objects.all()) == []
    report = issued()
    assert "不正アクセス1件" in sheets.fragment(report, sheets.values(report))
    del report.printed["sheet"]["left_out"]
    assert "不正アクセス" not in sheets.fragment(report, sheets.values(report))
    assert corrections(report) == []


@pytest.mark.parametrize(("typed", "is_remarked"), [(2, False), (99, True)])
def test_more_reports_to_the_commission_than_incidents_are_remarked_and_may_be_issued(office, typed, is_remarked):
    slip()
    attack()
    carried(leak_reports=typed)
    found = [check.detail for check in office.get(REPORT).context["checks"] if "漏えい等報告" in check.words]
    assert found == ["漏えい等報告 99件、事故 2件"] * is_remarked
    assert issued().issued_on == TODAY


@pytest.mark.parametrize("count", [0, 1])
def test_one_approval_covers_the_unpublished_table_and_both_go_out_together(count):
    for _ in range(count):
        slip()
    staff, today = desk.office(), timezone.localdate()
    office = desk.browser(staff.clerk)
    desk.choose()
    button = current_step(office.get(REPORT).context["steps"]).button
    office.post(button.url, button.fields)
    assert (button.label, YearlyTable.objects.exists()) == ("決裁依頼", False)
    with refused(NotApproved):
        issued(on=today)
    draft = office.get(REPORT).context["fragment"]
    assert ("未確定）" in draft, "ミスの件数は不明" in draft) == (False, False)
    desk.read_and_approve(Dispatch.objects.get(), on=today, actor=staff.head)
    report, table = issued(on=today), YearlyTable.objects.get()
    assert (table.issued_on, len(table.printed["rows"])) == (today, count)
    assert report.printed["sheet"]["incidents"]["rows"] == table.printed["rows"]


def test_one_form_corrects_the_table_and_the_report_for_a_late_incident_and_again_if_it_is_cancelled(office):
    slip("R6.9.1")
    report = issued()
    frozen = deepcopy(report.printed)
    late = slip("R6.4.1", summary="名簿を紛失しました。")
    attack()
    registered_activity(on=date(2024, 6, 1))

    def correct():
        page = office.get(current_step(office.get(REPORT).context["steps"]).button.url)
        press(office, page, "訂正して公表", reason="内部の理由", public_reason="後に判明したため")
        assert outdated_yearly_tables(YearlyTable.objects.all()) == []
        assert errata.outdated(corrections(report), errata.in_effect(report)) == []
        (other,) = errata.unpublished(corrections(report), errata.in_effect(report))
        assert other.label == "業務の登録数"
        return [change.label for change in page.context["changes"]]

    assert correct() == ["1番", "掲載していない事故"]
    public = Client().get(reverse("public_report", args=[2024])).text
    assert [words in public for words in ("名簿を紛失", "不正アクセス1件", "後に判明", "内部の理由")] == [
        *[True] * 3,
        False,
    ]
    cancel_incident(late, reason="事故ではなかった", actor=SYSTEM)
    assert correct() == ["1番"]
    assert [row.place for row in errata.in_effect(report)] == ["掲載していない事故"]
    assert AnnualReport.objects.get().printed == frozen
