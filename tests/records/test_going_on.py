"""A record is extended from its page, also after it ran out, and a change that meets a condition keeps its 諮問."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.filings.change_choices import record_choices
from registry.records.papers import packet
from registry.records.proposals.late_filings import late_filing
from registry.records.proposals.services import settling, steps
from registry.records.proposals.services.undoing import undo_acceptance
from registry.records.register.services.consents import withdraw_consent
from registry.records.register.services.endings import let_run_out
from registry.records.register.services.record_ends import end_record
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, kind_of
from registry.records.states import Route
from tests.councils.factories import internal_meeting
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.registers import SOON
from tests.records.test_exact_undos import file_change
from tests.records.test_filings import CATEGORIES, clerk_of, press
from tests.records.test_one_change import accept, printed, running
from tests.records.test_partner_renames import open_review
from tests.visiting import words_of

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
TODAY = timezone.localdate()
OVER, NEW_END = TODAY - timedelta(days=10), TODAY + timedelta(days=80)
CREATE = "変更の案件を作成"


def last_day_field(kind):
    return "linked_until" if kind is LINKAGE else "period_to"


def until(kind, last_day, **values):
    period = {} if kind is LINKAGE else {"period_from": "令和5年6月1日", "continues_from": ""}
    clause = {} if kind is OUT_OF_PURPOSE else {"continuing_clause": ""}
    return running(kind, **period | clause | {last_day_field(kind): PartialDate.of(last_day)} | values)


def extension_links(clerk, record):
    return clerk.open(record.get_absolute_url()).root.xpath("//a[contains(., '期間の延長')]/@href")


def offered_at_home(record):
    clerk = person(Role.CLERK, record.proposal.department)
    return [url for _, choices in record_choices(clerk) for url, _ in choices]


@pytest.mark.parametrize(
    ("code", "last_day"),
    [
        ("out-of-purpose", OVER),
        ("linkage", SOON),
        *(pytest.param(code, OVER, marks=pytest.mark.sweep) for code in KINDS if code != "out-of-purpose"),
    ],
    ids=str,
)
def test_each_kind_is_extended_from_its_page_and_after_its_end_only_if_it_never_stopped(code, last_day):
    kind = KINDS[code]
    record = until(kind, last_day)
    clerk = clerk_of(record.proposal)
    (url,) = extension_links(clerk, record)
    assert (url in offered_at_home(record)) == (last_day == OVER)
    page = press(clerk, clerk.open(url), CREATE, reason="期限の延期", **{last_day_field(kind): str(NEW_END)})
    if last_day == OVER:
        assert (page.status, record.replaced_by.exists()) == (422, False)
        page = press(clerk, page, CREATE, never_stopped="on")
        assert "途切れずに続いている" in page.response.text
    (change,) = accept(record.replaced_by.get().proposal)
    assert (change.valid_from, change.last_day) == (last_day + timedelta(days=1), NEW_END)
    assert (late_filing(change.proposal, [change]) is not None) == (last_day == OVER)
    assert list(kind.model.objects.as_of(NEW_END)) == [change]
    assert kind is LINKAGE or "令和5年6月1日" in printed(change)


@pytest.mark.parametrize("how", ["end", "consent", "answer"])
def test_what_was_ended_is_not_extended(how):
    record = until(OUT_OF_PURPOSE, OVER if how == "answer" else SOON)
    if how == "end":
        accept(end_record(record, title="終了", ends_on=OVER, reason="事業の終了", actor=SYSTEM))
    elif how == "consent":
        provider = person(Role.CLERK, record.providing_department)
        withdraw_consent(record, ends_on=TODAY, reason="目的の達成", actor=provider)
    else:
        let_run_out(record, "", SYSTEM, "answer_ending")
    clerk = clerk_of(record.proposal)
    url = reverse("revise_record", args=[kind_of(record), record.pk]) + "?continuing=1"
    assert (extension_links(clerk, record), url in offered_at_home(record)) == ([], False)
    page = clerk.open(url)
    if how == "answer":
        page = press(clerk, page, CREATE, reason="延期", period_to=str(NEW_END), never_stopped="on")
    assert ("終了" in words_of(page.root.find(".//main")), "questions" in page.response.text) == (True, how == "answer")
    assert not record.replaced_by.filter(ends_on=None).exists()


def decided_with_a_condition(first_day):
    internal_meeting()
    draft = made.draft(OUTSOURCING, continues_from=PartialDate.of(first_day), items="氏名、生年月日")
    proposal = steps.approve_proposal(steps.request_approval(draft, actor=SYSTEM), actor=SYSTEM, on=TODAY)
    settling.accept_proposal(proposal, routes=dict.fromkeys(proposal.records(), Route.CONSULTATION), actor=SYSTEM)
    decision = {"council_date": TODAY, "consultation_number": "2", "conditions": "生年月日を渡さないこと。"}
    return made.the_record(settling.decide_proposal(proposal, **decision, actor=SYSTEM))


def test_a_change_before_the_first_day_keeps_the_consultation_if_the_office_confirms_it():
    first_day = TODAY + timedelta(days=3)
    record = decided_with_a_condition(first_day)
    own_tasks = tasks(person(Role.CLERK, record.proposal.department), "misfits")
    assert [task.day for task in own_tasks if "条件" in task.detail] == [first_day - timedelta(days=1)]
    change = file_change(record, "items", first_day, items="氏名", **CATEGORIES)
    office, page = open_review(change)
    assert "承認済みの範囲" not in page.response.text
    (box,) = page.root.xpath("//input[starts-with(@name, 'keeps_consultation')]/@name")
    (route,) = set(page.root.xpath("//input[starts-with(@name, 'route_')]/@name"))
    assert "生年月日を渡さないこと。" in page.response.text
    assert press(office, page, "受理", **{box: "on", route: "consultation"}).status == 422
    assert press(office, page, "受理", **{box: "on", route: "report"}).status == 200
    change = made.the_record(change.proposal)
    assert list(OUTSOURCING.model.objects.as_of(first_day)) == [change]
    assert all(words in printed(change) for words in ("諮問第2号", format_date(TODAY)))
    compared = words_of(html.fromstring(packet._record(change, TODAY, "", marks_changes=True).fragment))
    assert ("受理済みの記録票の内容からの変更箇所" in compared, "効力のある" in compared) == (True, False)

    undo_acceptance(change.proposal, reason="誤りのため", actor=SYSTEM)
    press(office, office.open(page.url), "受理")
    assert made.the_record(change.proposal).consultation_number == ""


def test_a_change_after_the_first_day_keeps_no_consultation():
    record = decided_with_a_condition(TODAY + timedelta(days=3))
    _, page = open_review(file_change(record, "items", SOON, items="氏名", **CATEGORIES))
    assert page.root.xpath("//input[starts-with(@name, 'keeps_consultation')]") == []
