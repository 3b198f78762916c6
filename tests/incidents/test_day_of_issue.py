"""A report that has already left gets its true day. A typed 発出日 is printed or refused, never moved silently."""

from datetime import timedelta

import pytest
from django.urls import reverse

from incidents.models import Measure, Statement, StatementKind
from incidents.statements.composition import DONE
from incidents.statements.paper_kind import STATEMENTS
from nerima_core.dispatches.models import Approval
from nerima_core.dispatches.previews import dated_preview
from nerima_core.dispatches.services.approvals import ApprovalState
from nerima_core.history.write_context import SYSTEM
from tests.dispatches import desk as approval
from tests.incidents.pages import boxes
from tests.incidents.test_case_page import TODAY, _people, leak, opened, press
from tests.incidents.test_statements import complete, drafted, texts
from tests.upgrade.finishing import words
from tests.wards import shared

pytestmark = pytest.mark.django_db
EARLIER = TODAY - timedelta(days=2)

_rows, people = shared(_people)


def with_a_measure_done_today():
    incident = leak()
    Measure(incident=incident, text="宛先を2人で確認する。", done_on=TODAY).save_as(SYSTEM, action="edit_measures")
    return incident


def test_a_report_that_has_left_begins_with_its_day_and_tells_nothing_later(people):
    approval.choose()
    office, _ = people
    incident = with_a_measure_done_today()
    (url,) = opened(office, incident).xpath("//a[.='既に報告した']/@href")
    served = boxes(office, url) | {"means": "form"}
    assert "までの日に" in office.post(url, served | {"sent_on": TODAY + timedelta(days=1)}).text
    assert "より前には" in office.post(url, served | {"sent_on": TODAY - timedelta(days=9)}).text
    assert office.post(url, served | {"sent_on": EARLIER}).status_code == 303
    assert "送付した内容として保管します" in words(opened(office, incident))
    press(office, incident, "送付済みとして登録")

    report = Statement.objects.get()
    incident.refresh_from_db()
    assert [report.paper_day, report.issued_on, report.sent_on, incident.reported_on.start] == [EARLIER] * 4
    assert DONE not in texts(report)["measures"]
    assert approval.dispatch_of(report).approval == Approval.REQUESTED


def test_a_draft_of_today_is_composed_anew_for_its_true_day_and_cannot_be_backdated_in_the_editor(people):
    approval.choose()
    office, _ = people
    incident = with_a_measure_done_today()
    press(office, incident, "保存して決裁依頼", number="第1号", text_finder="受信者")
    report = Statement.objects.get()
    assert DONE in texts(report)["measures"]
    editor = reverse("complete_statement", args=[incident.pk, report.pk])
    backdated = boxes(office, editor) | {"paper_day": EARLIER}
    assert "過去の日付にはできません" in office.post(editor, backdated).text

    url = reverse("issue_statement", args=[incident.pk, report.pk], query={"issuing": "left"})
    assert office.post(url, boxes(office, url) | {"sent_on": EARLIER, "means": "form"}).status_code == 303
    assert Statement.objects.get().issued_on is None
    press(office, incident, "送付済みとして登録")
    report = Statement.objects.get()
    assert (report.paper_day, report.sent_on) == (EARLIER, EARLIER)
    assert DONE not in texts(report)["measures"]


def test_no_day_of_issue_is_taken_from_a_post(people):
    approval.choose()
    office, head = people
    incident = leak()
    press(office, incident, "保存して決裁依頼", number="第1号", paper_day=EARLIER, text_finder="受信者")
    press(head, incident, "決裁")
    report = Statement.objects.get()
    url = reverse("issue_statement", args=[incident.pk, report.pk])
    assert office.post(url, {"issuing": "print", "issued_on": EARLIER, "lock": report.lock}).status_code == 303
    assert Statement.objects.get().issued_on == TODAY


@pytest.mark.parametrize(("kind", "law"), [(StatementKind.PROMPT, "act"), (StatementKind.PRESS_RELEASE, "")])
def test_an_older_draft_is_previewed_with_the_date_that_it_will_get(people, kind, law):
    paper = complete(drafted(leak(), kind, law, EARLIER))
    shown = dated_preview(ApprovalState.of(STATEMENTS, paper), TODAY).page
    assert f"{TODAY.month}月{TODAY.day}日" in shown
    assert f"{EARLIER.month}月{EARLIER.day}日" not in shown
