"""What follows from an answer is not asked: the sheet that it calls for, the 種別, the proposal's title."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.services import name_ward
from nerima_privacy.bench.timing import statements
from registry.activities.consistency.queries import of_departments
from registry.records.interview.question_definitions import page_url
from registry.records.models import Proposal
from registry.records.proposals.services import drafting, steps
from registry.records.register.services.record_ends import end_record
from registry.records.review.services.checks import answer_check
from registry.records.sheets.kinds import KINDS, LINKAGE, OUTSOURCING, kind_of
from registry.records.states import Route
from tests.ending import end_transaction
from tests.home.dashboards import groups
from tests.organization.factories import person
from tests.organization.test_features import switch_off
from tests.records import factories as made
from tests.records.test_interview import answer_all, clerk_of, send, start
from tests.records.test_interview_answers import answer
from tests.registry.factories import registered_activity
from tests.writes import rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
CALLS = [
    ("outsourcing", {"handover": "line"}, "linkage"),
    ("linkage", {"cloud": "yes"}, "outsourcing"),
    ("provision", {"connects": "yes"}, "linkage"),
]
ITEMS = {"items": "氏名", "volume": "約9人"}


def test_the_answer_of_a_provision_adds_the_linkage_and_nothing_is_asked_twice(client):
    last, keys = answer_all(client, start(client, "provision"), connects="yes", items="氏名、所得")
    source, added = last.context["proposal"].records()
    assert (kind_of(added), added.partner_name, added.activity) == (LINKAGE, source.partner_name, source.activity)
    assert (last.context["obstacle"], last.context["checks"].left_out) == (None, [])
    assert [key for key in keys if keys.count(key) > 1 and key != "period"] == []
    assert added.provided_items == "氏名、所得"


def test_the_sheet_is_named_when_it_comes_and_when_it_is_spare_and_stays_removed(client):
    record = made.the_record(made.draft(OUTSOURCING))
    clerk = clerk_of(client, record.proposal.department)

    def said(handover):
        send(client, record, **ITEMS, handover=handover)
        return client.get(page_url(record)).text

    assert "電算結合記録票にも反映します" in said("line")
    with rolled_back():
        assert "電算結合記録票は残っています" in said("paper")
    drafting.remove_record(record.proposal.records()[1], actor=clerk)
    said("line")
    assert record.proposal.records() == [record]


def test_a_proposal_takes_the_subject_unless_a_person_titled_it_otherwise(client):
    record = start(client, "outsourcing").context["asked"].record
    for subject in ("通知書の印刷委託", "通知書の印刷・封入委託"):
        made.edited(type(record).objects.get(), subject=subject)
        assert Proposal.objects.get().title == subject
    proposal = Proposal.objects.get()
    drafting.edit_proposal(
        proposal, title="見本の件名", filing_reason="", lock=proposal.lock, actor=proposal.written_by
    )
    made.edited(type(record).objects.get(), subject="別の委託")
    assert Proposal.objects.get().title == "見本の件名"


def test_a_title_that_was_typed_at_the_start_stays_when_the_contract_gets_its_own(client):
    record = start(client, "outsourcing", "linkage", title="アプリの導入について").context["asked"].record
    made.edited(record, subject="アプリ運用保守委託")
    assert Proposal.objects.get().title == "アプリの導入について"


def test_so_does_a_change():
    record = made.the_record(made.decided(OUTSOURCING))
    proposal = made.change_of(record)
    proposal.store_as(SYSTEM, action="edit_proposal", title=f"{record.subject}（変更）")
    made.edited(made.the_record(proposal), subject="窓口業務委託")
    assert Proposal.objects.get(pk=proposal.pk).title == "窓口業務委託（変更）"


def calling(code="outsourcing", **choice):
    """A draft whose answer calls for a sheet, and what another sheet of its business and partner says."""
    department = made.section("収納課")
    version = registered_activity(department, name="収納の業務", number_as_printed="1303-02")
    pair = {"department": department, "activity_number": "1303-02", "activity_name": version.name}
    pair |= {"partner_name": "見本株式会社"}
    period = {} if code == "linkage" else {"period_from": "", "period_to": "", "continues_from": "令和5年4月3日"}
    proposal = made.draft(KINDS[code], **made.UNDER_THE_ACT.get(code, {}) | period | pair)
    answer(made.the_record(proposal), **choice or {"handover": "line"})
    return proposal, pair


def accept(proposal):
    return made.accepted_under_the_act(Proposal.objects.get(pk=proposal.pk), Route.NOTIFICATION)


def missing(day=None):
    found = of_departments(None, day or timezone.localdate(), SYSTEM)
    return [one.row for one in found if one.rule.code.startswith("missing-")]


def test_a_sheet_that_is_left_out_is_named_to_the_office(client):
    proposal, _ = calling()
    answer_check(proposal, rule="F13", reason="別に提出するため", lock=0, actor=person(Role.CLERK, proposal.department))
    steps.approve_proposal(steps.request_approval(proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate())
    client.force_login(person(Role.OFFICE))
    page = client.get(reverse("accept_proposal", args=[proposal.pk]))
    note = html.fromstring(page.text).get_element_by_id("left-out")
    assert all(words in note.text_content() for words in ("電算結合記録票", "別に提出するため"))


@pytest.mark.both_engines
@pytest.mark.parametrize(("first", "choice", "called"), CALLS)
def test_and_is_a_task_until_it_is_filed(client, first, choice, called):
    proposal, pair = calling(first, **choice)
    assert missing() == []
    record, clerk = made.the_record(accept(proposal)), clerk_of(client, proposal.department)
    assert [task.url for group in groups(clerk, only="misfits") for task in group.rows] == [record.get_absolute_url()]
    page = html.fromstring(client.get(record.get_absolute_url()).text)
    (url,) = page.xpath("//a[contains(., 'の手続を始める')]/@href")
    form = client.get(url).context["form"]
    assert (form["kind"].value(), form["partner_name"].value()) == ([called], "見本株式会社")
    assert form["activity"].value() == str(record.activity.versions.get().pk)
    made.draft(KINDS[called], **pair | {"partner_name": "別の会社"})
    assert missing() == [record]
    later = made.draft(KINDS[called], **pair | {"partner_name": "見本（株）"})
    assert missing() == []
    steps.withdraw_proposal(later, reason="中止のため", actor=clerk)
    assert missing() == [record]


@pytest.mark.both_engines
def test_what_was_rightly_left_out_is_no_task():
    proposal, _ = calling()
    with rolled_back():
        clerk = person(Role.CLERK, proposal.department)
        answer_check(proposal, rule="F13", reason="閲覧のみのため", lock=0, actor=clerk)
        record = made.the_record(accept(proposal))
        accept(made.change_of(record, continues_from="令和6年4月1日"))
        assert missing() == []
    with rolled_back():
        answer(made.the_record(proposal), handover="paper")
        made.edited(made.the_record(proposal), media="クラウド")
        accept(proposal)
        assert missing() == []
    accept(proposal)
    name_ward("練馬区", actor=SYSTEM)
    switch_off("linkage")
    assert missing() == []


@pytest.mark.both_engines
def test_a_sheet_that_was_filed_with_it_counts_until_it_ends(client):
    proposal, pair = calling()
    linkage = made.add_sheet(proposal, LINKAGE, partner_name="別の会社")
    record, today = accept(proposal).records()[0], timezone.localdate()
    assert missing() == []
    clerk = person(Role.CLERK, pair["department"])
    accept(end_record(linkage, ends_on=today, title="終了", reason="停止のため", actor=clerk))
    assert (missing(), missing(today + timedelta(days=1))) == ([], [record])


def test_an_answer_that_has_its_sheet_costs_the_home_no_query(client):
    proposal, pair = calling(handover="paper")
    made.add_sheet(proposal, LINKAGE, partner_name=pair["partner_name"])
    clerk_of(client, proposal.department)

    def queries(handover):
        with rolled_back():
            answer(proposal.records()[0], handover=handover)
            accept(proposal)
            end_transaction()
            of_departments(None, timezone.localdate(), SYSTEM)  # which rules have rows is kept from now on
            return statements(lambda: of_departments(None, timezone.localdate(), SYSTEM))

    assert queries("line") == queries("paper")
