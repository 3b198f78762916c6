"""Whoever has to answer a request of the secretariat gets a notice."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.agenda.services.agenda import add_block, add_item, give_number, remove_agenda_item
from councils.follow_ups.services import create_followup, edit_followup
from councils.meetings.notifications import notify_secretariat
from councils.meetings.services.outcomes import record_outcome, settle_items, undo_outcome
from councils.minutes.services.minutes import begin_minutes, return_minutes, send_minutes
from councils.models import BlockKind, FollowUp, FollowUpKind, Result
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from tests.councils.sittings import adjourned, consulted, presented_by, sitting, told
from tests.organization.factories import person
from tests.records.factories import accepted, section

pytestmark = pytest.mark.django_db


def notified():
    found = list(Notice.objects.values_list("user", "url"))
    Notice.objects.all().delete()
    return found


def test_a_review_goes_to_the_rest_of_the_secretariat_else_to_the_office_and_its_answer_comes_back(client):
    meeting = sitting(members=0)
    told(meeting)
    minutes = begin_minutes(meeting, actor=SYSTEM)
    url, sender, office = minutes.get_absolute_url(), person(Role.SECRETARIAT), person(Role.OFFICE)
    notified()
    client.force_login(sender)
    page = client.get(client.post(reverse("send_minutes", args=[minutes.pk]))["Location"])
    assert f"{office.name}にお知らせを送りました" in page.text
    assert notified() == [(office.pk, url)]
    return_minutes(minutes, reason="発言の確認のため", actor=office)
    assert notified() == [(sender.pk, url)]
    colleague = person(Role.SECRETARIAT)
    notified()
    send_minutes(minutes, actor=sender)
    assert notified() == [(colleague.pk, url)]


def test_a_follow_up_goes_to_its_department_once_and_to_the_one_that_takes_it_over():
    first, second, secretary = section("収納課"), section("税務課"), person(Role.SECRETARIAT)
    clerks = [person(Role.CLERK, department) for department in (first, second)]
    notified()
    given = {"kind": FollowUp._meta.get_field("kind").choices[0][0], "task": "確認" * 100, "actor": secretary}
    row = create_followup(sitting(members=0), department=first, **given)
    assert notified() == [(clerks[0].pk, row.get_absolute_url())]
    for department in (first, second):
        row = edit_followup(row, department=department, passage="", due_on=None, lock=row.lock, **given)
    assert notified() == [(clerks[1].pk, row.get_absolute_url())]


def test_whoever_presented_an_item_hears_its_result_and_an_undo_but_reads_a_closed_ones_on_the_page(client):
    staff = {"収納課": Role.CLERK, "税務課": Role.OFFICE, "保育課": Role.CLERK}
    departments = [section(name) for name in staff]
    clerks = list(map(person, staff.values(), departments))
    meeting, secretary = sitting(), person(Role.SECRETARIAT)
    block = add_block(meeting, kind=BlockKind.CONSULTATION, actor=SYSTEM)
    asked = add_item(block, title="防犯カメラについて", departments=departments[:2], actor=SYSTEM)
    give_number(asked, actor=SYSTEM)
    report = close(presented_by(told(meeting), departments[0]))
    notified()
    given = {"method": "none", "actor": secretary}
    settle_items(meeting, [asked], result=Result.APPROVED, opinion="周知に努めること。", **given)
    (outcome,) = settle_items(meeting, [report], result=Result.REPORTED, opinion="処分を見直すこと。", **given)
    url = Notice.objects.latest("pk").url
    adjourned(meeting)
    client.force_login(clerks[0])
    assert "処分を見直すこと。" in client.get(url, follow=True).text
    undo_outcome(outcome, reason="誤りのため", actor=secretary)
    heard = [
        [notice.text.partition("の議題")[2] for notice in Notice.objects.filter(user=one).order_by("pk")]
        for one in clerks
    ]
    approval = "「防犯カメラについて」の結果は、「原案どおり承認」です。付帯意見：周知に努めること。"
    reported = [
        "（非公開）の結果が記録されました。結果と付帯意見は、閉会後に会議のページで確認してください。",
        "（非公開）の結果が取り消されました。",
    ]
    assert heard == [[approval, *reported], [approval], []]


@pytest.mark.parametrize(("days_ago", "expected"), [(0, ["に追加されました。", "から削除されました。"]), (1, [])])
def test_a_department_hears_that_its_item_is_on_or_off_the_agenda_unless_the_meeting_is_past(days_ago, expected):
    department, secretary = section("収納課"), person(Role.SECRETARIAT)
    clerk = person(Role.CLERK, department)
    meeting = sitting(members=0, held_on=timezone.localdate() - timedelta(days_ago))
    block = add_block(meeting, kind=BlockKind.REPORT, actor=SYSTEM)
    notified()
    item = add_item(block, title="処分について", departments=[department], actor=secretary)
    remove_agenda_item(item, reason="延期のため", actor=secretary)
    assert [notice.text.partition("次第")[2] for notice in Notice.objects.filter(user=clerk).order_by("pk")] == expected
    assert "処分" not in mailed()


def close(item):
    return item.store_as(SYSTEM, action="edit_agenda_item", is_public=False, closed_ground="人事")


def mailed():
    return "".join(notice.mail_text for notice in Notice.objects.all())


def test_the_opinion_and_the_conditions_on_a_proposal_that_was_heard_in_closed_session_are_in_no_mail():
    meeting, proposal = sitting(), accepted()
    person(Role.CLERK, proposal.department)
    item = close(consulted(meeting, proposal))
    words = {"opinion": "処分を見直すこと。", "conditions": "処分を報告すること。"}
    record_outcome(item, result=Result.CONDITIONAL, actor=person(Role.SECRETARIAT), **words)
    assert [word in mailed() for word in ("意見が付されました", "条件が付されて", "処分")] == [True, True, False]


def test_the_title_of_a_closed_item_and_what_it_asks_of_a_department_are_in_no_mail():
    meeting, secretary = sitting(), person(Role.SECRETARIAT)
    department = section("収納課")
    person(Role.CLERK, department)
    item = close(told(meeting, "職員の処分について"))
    create_followup(
        meeting, kind=FollowUpKind.REQUEST, task="処分の報告", item=item, department=department, actor=secretary
    )
    notify_secretariat(item, "が、次第に追加されました。", person(Role.OFFICE))
    assert [word in mailed() for word in ("回答してください", "追加されました", "処分")] == [True, True, False]
