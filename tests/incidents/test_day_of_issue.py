"""A report that has already left gets its true day. A typed 発出日 is printed or refused, never moved silently."""

from datetime import timedelta

import pytest
from django.urls import reverse
from lxml import html

from dispatches.models import Approval
from dispatches.previews import dated_preview
from dispatches.services.approvals import Standing
from incidents.models import Statement, StatementKind
from incidents.statements.paper_kind import STATEMENTS
from tests.dispatches import desk as approval
from tests.incidents.test_desk import TODAY, _people, leak, opened, press, send
from tests.incidents.test_statements import complete, drafted
from tests.upgrade.finishing import values_of
from tests.wards import shared

pytestmark = pytest.mark.django_db
EARLIER = TODAY - timedelta(days=2)

_rows, people = shared(_people)


def test_a_prompt_report_that_left_before_it_was_drafted_is_entered_with_its_true_day(people):
    approval.choose()
    office, _ = people
    incident = leak()
    press(office, incident, "保存して決裁依頼", number="第1号", text_finder="受信者")
    (url,) = opened(office, incident).xpath("//a[.='既に送付した書類を登録']/@href")
    page = html.fromstring(office.get(url).text)
    (button,) = page.xpath("//main//button[.='送付済みとして登録']")
    served = values_of(page.get_element_by_id("page-form"), button) | {"means": "form"}
    for day, words in (
        (TODAY + timedelta(days=1), "までの日に"),
        (TODAY - timedelta(days=9), "より前には送付できません"),
    ):
        assert words in office.post(url, served | {"sent_on": day}).text
    assert office.post(url, served | {"sent_on": EARLIER}).status_code == 303

    report = Statement.objects.get()
    incident.refresh_from_db()
    assert [report.paper_day, report.issued_on, report.sent_on, incident.reported_on.start] == [EARLIER] * 4
    assert approval.dispatch_of(report).approval == Approval.REQUESTED


def test_a_day_before_the_approval_is_refused_and_a_released_post_is_still_moved(people):
    approval.choose()
    office, head = people
    incident = leak()
    press(office, incident, "保存して決裁依頼", number="第1号", paper_day=EARLIER, text_finder="受信者")
    press(head, incident, "決裁")
    typed = {"issued_on": EARLIER, "sending": "now", "means": "mail"}
    refused = send(office, opened(office, incident), "発出して印刷", **typed, **{"issued_on-asked": "1"})
    assert (refused.status_code, "発出日は、決裁日" in refused.text) == (422, True)

    report = Statement.objects.get()
    url = reverse("issue_statement", args=[incident.pk, report.pk])
    assert office.post(url, typed | {"lock": report.lock}).status_code == 303
    assert Statement.objects.get().issued_on == TODAY


@pytest.mark.parametrize(("kind", "law"), [(StatementKind.PROMPT, "act"), (StatementKind.PRESS_RELEASE, "")])
def test_an_older_draft_is_previewed_with_the_date_that_it_will_get(people, kind, law):
    paper = complete(drafted(leak(), kind, law, EARLIER))
    shown = dated_preview(Standing.of(STATEMENTS, paper), TODAY).page
    assert f"{TODAY.month}月{TODAY.day}日" in shown
    assert f"{EARLIER.month}月{EARLIER.day}日" not in shown
