"""The office decides with the reason, the approval and the changed words before it; a later day is announced."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, Ward
from nerima_core.organization.services import name_ward
from registry.activities import services as activities
from registry.file_register.services.drafting import edit_personal_file
from registry.file_register.services.steps import abolish_personal_file, revise_personal_file
from registry.filing.procedure import transitions
from registry.records.proposals.services import steps
from registry.records.register.services.record_ends import end_record
from registry.records.sheets.kinds import OUTSOURCING
from registry.records.states import Route
from tests.file_register.factories import changed_file, registered_file
from tests.organization.factories import person
from tests.records import factories as made
from tests.registry.factories import registered_activity, submitted_activity, submitted_change_of

pytestmark = pytest.mark.usefixtures("layouts")
OLD, NEW = "氏名、住所、生年月日、本籍、続柄", "氏名、住所、生年月日、続柄、電話番号"


@pytest.fixture
def office(sign_in):
    return sign_in(person(Role.OFFICE))


def read(client, url):
    return html.fromstring(client.get(url).text)


def facts(page):
    labels = page.xpath("//*[@class='signature']/span")
    signed = {label.text: label.tail.strip() for label in labels}
    return signed | {one.text_content(): one.getnext().text_content().strip() for one in page.xpath("//main//dt")}


def scheduled(client, url):
    notes = read(client, url).xpath("//*[@data-scheduled]")
    return "".join(one.text_content() for one in notes), [url for one in notes for url in one.xpath(".//a/@href")]


@pytest.mark.parametrize(
    ("register", "revise", "edit"),
    [
        (registered_activity, activities.revise_activity, activities.edit_activity),
        (registered_file, revise_personal_file, edit_personal_file),
    ],
    ids=["activity", "file"],
)
def test_the_page_of_registration_has_the_reason_the_approval_and_the_words(office, department, register, revise, edit):
    name_ward("練馬区", actor=SYSTEM)
    Ward.objects.get().store_as(SYSTEM, action="edit_master", reason="見本", head_approves_filings=True)
    clerk, head = person(Role.CLERK, department), person(Role.HEAD, department)
    draft = revise(register(department, items=OLD), reason="連絡先を追加するため", actor=clerk)
    draft = edit(draft, values={"items": NEW}, lock=draft.lock, actor=clerk)
    transitions.approve(transitions.submit(draft, actor=clerk, to="awaiting_head"), actor=head)
    url = reverse(transitions.action(draft, "register"), args=[draft.pk])
    page = read(office, url)
    said = facts(page)
    assert (said["変更の理由"], str(clerk) in said["提出者"]) == ("連絡先を追加するため", True)
    assert str(head) in said["課長の承認"]
    assert (page.xpath("//td//del/text()"), page.xpath("//td//b[@class='chg']/text()")) == (["本籍"], ["電話番号"])
    transitions.submit(transitions.send_back(draft, reason="確認のため", actor=person(Role.OFFICE)), actor=clerk)
    assert facts(read(office, url))["課長の承認"].startswith("なし")


def test_so_has_the_page_of_acceptance(office):
    proposal = made.change_of(made.the_record(made.decided(OUTSOURCING)), items=NEW, continues_from="令和6年4月1日")
    clerk, head = (person(role, proposal.department) for role in (Role.CLERK, Role.HEAD))
    steps.approve_proposal(steps.request_approval(proposal, actor=clerk), actor=head, on=timezone.localdate())
    said = facts(read(office, reverse("accept_proposal", args=[proposal.pk])))
    assert (said["変更の理由"], str(clerk) in said["提出者"]) == ("相手方の変更", True)
    assert str(head) in said["課長の承認"]


def test_a_later_start_is_proposed_as_the_first_day(office, department):
    later = timezone.localdate() + timedelta(days=40)
    version = submitted_activity(department, started_on=format_date(later))
    assert office.get(reverse("register_activity", args=[version.pk])).context["form"].initial["on"] == later


def test_an_activity_and_a_file_say_what_changes_or_ends_on_a_later_day(office, department):
    later = timezone.localdate() + timedelta(days=40)
    activity, file = registered_activity(department, items=OLD), registered_file(department, items=OLD)
    assert [scheduled(office, transitions.page_of(one)) for one in (activity, file)] == [("", [])] * 2
    activity = activities.register_activity(submitted_change_of(activity, items=NEW), on=later, actor=SYSTEM)
    file = changed_file(file, later, items=NEW)
    for version, abolish in ((activity, activities.abolish_activity), (file, abolish_personal_file)):
        url = transitions.page_of(version)
        words, (link,) = scheduled(office, url)
        assert f"{format_date(later)}から、記録項目が変わります" in words
        assert NEW in office.get(url + link).text
        words, (back,) = scheduled(office, url + link)
        assert ("から効力が生じます" in words, OLD in office.get(url + back).text) == (True, True)
        abolish(version, on=later + timedelta(days=9), reason="終了のため", actor=SYSTEM)
        assert f"{format_date(later + timedelta(days=9))}から効力を失います" in scheduled(office, url)[0]


def test_so_does_a_record(office):
    later = timezone.localdate() + timedelta(days=40)
    record = made.the_record(made.decided(OUTSOURCING))
    proposal, url = made.change_of(record, items=NEW, continues_from=format_date(later)), record.get_absolute_url()
    assert scheduled(office, url) == ("", [])
    change = made.the_record(made.accepted_under_the_act(proposal, Route.NOTIFICATION))
    words, links = scheduled(office, url)
    assert f"{format_date(later)}から、{OUTSOURCING.label_of('items')}が変わります" in words
    assert (links, scheduled(office, links[0])[1]) == ([change.get_absolute_url()], [url])
    last, clerk = later + timedelta(days=9), person(Role.CLERK, proposal.department)
    end = end_record(change, ends_on=last, title="終了", reason="終了のため", actor=clerk)
    assert "終了" not in scheduled(office, url)[0]
    made.accepted_under_the_act(end, Route.NOTIFICATION)
    assert f"{format_date(last)}までです" in scheduled(office, url)[0]
