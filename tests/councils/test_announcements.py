"""A meeting is announced on the public site after a preview, and the page follows the meeting."""

from datetime import time, timedelta
from io import BytesIO
from zipfile import ZipFile

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from councils.agenda.services.agenda import edit_agenda_item
from councils.meetings.services.attendance import call_members
from councils.meetings.services.convening import convene_meeting
from councils.meetings.services.meeting_undos import undo_cancellation
from councils.meetings.services.meetings import EDITABLE, cancel_meeting, edit_meeting
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.public.site import changes
from tests.councils.factories import AppointmentFactory, TermFactory, meeting_of
from tests.councils.sittings import told
from tests.ending import end_transaction
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.public.factories import listed_export, site_zip, ward
from tests.seeds import seed_layouts
from tests.visiting import Visitor
from tests.wards import shared

pytestmark = pytest.mark.django_db
OPEN, SECRET = "監査の結果について", "ＤＶ被害者の住所の漏えいについて"


def planned():
    seed_layouts(SYSTEM)
    ward()
    day = timezone.localdate() + timedelta(days=20)
    meeting = meeting_of(TermFactory(), held_on=day, starts_at=time(10), place="本庁舎５階")
    told(meeting, OPEN)
    told(meeting, SECRET)
    return meeting


_rows, meeting = shared(planned)


def announce(meeting, **typed):
    """Open the preview and press its button."""
    end_transaction()
    visitor = Visitor(person(Role.SECRETARIAT))
    page = visitor.open(reverse("announce_meeting", args=[meeting.pk]))
    (token,) = page.root.xpath("//form[@id='page-form']//input[@name='page_token']/@value")
    return visitor.client.post(page.url, {"page_token": token, **typed})


def public(meeting):
    return Client().get(reverse("public_meeting", args=[meeting.token]))


def edit(meeting, **values):
    meeting.refresh_from_db()
    values = {name: getattr(meeting, name) for name in EDITABLE} | values
    edit_meeting(meeting, values=values, lock=meeting.lock, actor=SYSTEM)


def edit_item(meeting, stored_title, **values):
    item = meeting.items.get(title=stored_title)
    values = {"title": item.title, "is_public": True, "departments": [], "outside_body": ""} | values
    edit_agenda_item(item, lock=item.lock, actor=SYSTEM, **values)


def close_item(meeting, title=SECRET):
    edit_item(meeting, title, is_public=False, closed_ground="個人の事案")


@pytest.mark.quick
def test_residents_find_the_day_the_place_and_the_open_items_only_while_it_is_announced(meeting, client):
    close_item(meeting)
    url = reverse("public_meeting", args=[meeting.token])
    lists = [reverse("public_front"), reverse("public_minutes_list")]
    assert (public(meeting).status_code, [url in client.get(page).text for page in lists]) == (404, [False, False])
    assert announce(meeting).status_code == 303
    text = public(meeting).text
    assert all(words in text for words in (format_date(meeting.held_on, "weekday"), "午前10時", "本庁舎５階", OPEN))
    assert ("非公開の議題" in text, SECRET in text, "個人の事案" in text) == (True, False, False)
    assert [url in client.get(page).text for page in lists] == [True, True]
    client.force_login(person(Role.SECRETARIAT))
    client.post(reverse("withdraw_announcement", args=[meeting.pk]), {"reason": "誤って掲載したため"})
    assert (public(meeting).status_code, [url in client.get(page).text for page in lists]) == (404, [False, False])


@pytest.mark.parametrize(("title", "finding"), [("高橋花子様の苦情", "高橋花子様"), (f"{SECRET}の続報", SECRET)])
def test_a_name_or_a_closed_title_needs_a_reason(meeting, title, finding):
    close_item(meeting)
    told(meeting, title)
    refused = announce(meeting)
    assert (refused.status_code, f"{finding}（" in refused.text, public(meeting).status_code) == (422, True, 404)
    assert announce(meeting, reason="公表済みのため").status_code == 303


def test_closing_an_item_or_the_meeting_takes_its_title_off_at_once(meeting):
    told(meeting, f"{SECRET}の続報")
    announce(meeting)
    close_item(meeting)
    assert (SECRET in public(meeting).text, OPEN in public(meeting).text) == (False, True)
    edit(meeting, is_public=False, closed_ground="個人の事案")
    assert (OPEN in public(meeting).text, "非公開で開催" in public(meeting).text) == (False, True)


def test_words_that_nobody_previewed_wait_for_the_next_press(meeting, client):
    announce(meeting)
    told(meeting, "追加の報告について")
    edit_item(meeting, OPEN, title="点検の結果について")
    edit(meeting, place="高橋花子様の自宅")
    new = ("追加の報告", "点検の結果", "高橋花子")
    assert [words for words in (*new, OPEN) if words in public(meeting).text] == []
    assert "本庁舎" not in public(meeting).context["contents"].place
    client.force_login(person(Role.SECRETARIAT))
    assert "開催案内を更新" in client.get(reverse("view_agenda", args=[meeting.pk])).text
    announce(meeting, reason="本人の了解があるため")
    assert all(words in public(meeting).text for words in new)


def test_a_move_and_a_cancellation_reach_the_page_and_are_urgent_for_an_exported_site(meeting, settings, tmp_path):
    settings.VAR_DIR = tmp_path
    announce(meeting)
    export, day = listed_export(), meeting.held_on + timedelta(days=7)
    edit(meeting, held_on=day, place="西庁舎９階")
    assert all(words in public(meeting).text for words in (format_date(day, "weekday"), "西庁舎９階"))
    end_transaction()
    assert [change.is_urgent for change in changes.changes_since(export, timezone.localdate()).values()] == [True]
    cancel_meeting(meeting, reason="会長の入院のため", actor=SYSTEM)
    end_transaction()
    with ZipFile(BytesIO(site_zip())) as site:
        text = site.read(f"council/meetings/{meeting.token}/index.html").decode()
        assert "（中止）" in site.read("index.html").decode()
    assert ("中止しました" in text, "入院" in text, OPEN in text) == (True, False, False)
    undo_cancellation(meeting, reason="誤り", actor=SYSTEM)
    assert ("中止" in public(meeting).text, OPEN in public(meeting).text) == (False, True)


def test_a_meeting_whose_day_has_passed_is_not_announced(meeting):
    edit(meeting, held_on=timezone.localdate() - timedelta(days=1))
    assert "開催日を過ぎて" in announce(meeting).text


def test_a_move_says_what_was_public_before_and_nothing_else(meeting):
    edit(meeting, place="東庁舎６階")
    announce(meeting)
    assert "変更前" not in public(meeting).text
    day = meeting.held_on
    edit(meeting, held_on=day + timedelta(days=7), place="高橋花子様の自宅")
    edit(meeting, place="西庁舎９階")
    text = public(meeting).text
    assert f"日時を変更しました（変更前：{format_date(day, 'weekday')}午前10時から）" in text
    assert ("場所を変更しました（変更前：東庁舎６階）" in text, "高橋" in text, "本庁舎" in text) == (
        True,
        False,
        False,
    )
    edit(meeting, held_on=timezone.localdate() - timedelta(days=1))
    assert "開催日を過ぎています" in public(meeting).text


def test_an_unannounced_title_is_a_task(meeting, client):
    announce(meeting)
    told(meeting, "追加の報告について")
    secretary = person(Role.SECRETARIAT)
    client.force_login(secretary)
    assert "掲載していない件名があります" in client.get(reverse("view_agenda", args=[meeting.pk])).text
    assert tasks(secretary, "meetings")[0].step_url == reverse("announce_meeting", args=[meeting.pk])
    announce(meeting)
    assert tasks(secretary, "meetings")[0].verb == "会議を準備する"


def test_a_new_notice_says_what_changed(meeting):
    convene_meeting(meeting, actor=SYSTEM)
    edit(meeting, place="西庁舎９階")
    assert convene_meeting(meeting, actor=SYSTEM).replacement.startswith("場所を変更しました。この通知は、")
    assert convene_meeting(meeting, actor=SYSTEM).replacement.startswith("この通知は、")
    edit(meeting, place="本庁舎５階")
    told(meeting, "追加の報告について")
    assert convene_meeting(meeting, actor=SYSTEM).replacement.startswith("場所および議題を変更しました。この通知は、")


def test_a_member_appointed_after_the_notice_is_a_task_until_it_is_issued_again(meeting, client):
    convene_meeting(meeting, particulars=IssueDetails(sent_on=timezone.localdate(), way="letter"), actor=SYSTEM)
    AppointmentFactory(term=meeting.term)
    call_members(meeting, actor=SYSTEM)
    secretary = person(Role.SECRETARIAT)
    client.force_login(secretary)
    assert "送付後に委嘱した委員" in client.get(reverse("view_agenda", args=[meeting.pk])).text
    assert tasks(secretary, "meetings")[0].button == "再発出"
    convene_meeting(meeting, actor=SYSTEM)
    assert tasks(secretary, "meetings")[0].button == "準備"


def test_items_of_a_cancelled_meeting_do_not_go_to_an_earlier_one_that_is_past(meeting):
    meeting_of(meeting.term, held_on=timezone.localdate() - timedelta(days=1))
    cancel_meeting(meeting, reason="台風のため", actor=SYSTEM)
    assert {task.verb for task in tasks(person(Role.SECRETARIAT), "carried_items")} == {"つぎの会議を登録する"}
