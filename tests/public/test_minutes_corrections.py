"""Published minutes stay online while they are corrected, show the correction, and can be taken down at once."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from councils.minutes import editions
from councils.minutes.services.minutes import (
    edit_minutes,
    publish_minutes,
    return_minutes,
    send_minutes,
    settle_minutes,
)
from councils.minutes.services.minutes_corrections import (
    abandon_minutes_correction,
    correct_minutes,
    republish_minutes,
    unpublish_minutes,
)
from councils.minutes.services.utterances import add_utterance, move_utterance, remove_utterance
from councils.models import Minutes, MinutesCorrection
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization import rules
from nerima_core.organization.models import Role
from nerima_core.printing.models import SheetLayout
from tests.client import Client
from tests.councils.minutes import FIRST, SECOND, corrected, published_minutes, reworded, settled
from tests.councils.sittings import sitting, told
from tests.ending import end_transaction
from tests.organization.factories import person
from tests.printing.papers import fold, text_of
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
FIRST_DAY = date(2024, 6, 3)
NOTE = "委員の発言の誤記を訂正しました。"


def published_long_ago():
    seed_layouts(SYSTEM)
    meeting = sitting(members=1)
    minutes = published_minutes(meeting, told(meeting))
    minutes.settled_on = minutes.published_on = FIRST_DAY
    minutes.save_as(SYSTEM, action="publish_minutes")
    end_transaction()
    return minutes


_rows, minutes = shared(published_long_ago)


@pytest.fixture
def secretary(client):
    client.force_login(person(Role.SECRETARIAT))
    return client


def public(minutes, name="public_minutes"):
    end_transaction()
    return Client().get(reverse(name, args=[minutes.meeting.token]))


def found(text):
    end_transaction()
    hits = Client().get(reverse("public_search"), {"q": text}).context["page"].rows
    return [(hit.name, [passage.text for passage in hit.passages]) for hit in hits]


def listed():
    return Client().get(reverse("public_minutes_list")).content.decode()


def all_that_is_read(minutes):
    pdf = public(minutes, "public_minutes_pdf").content
    return public(minutes).content, pdf, listed(), found(FIRST), found(SECOND), found("下書き")


def url(name, minutes):
    return reverse(name, args=[minutes.pk])


def rewritten(minutes):
    """A draft that differs in every way."""
    headings = dict.fromkeys(editions.HEADINGS, "下書きの見出し")
    edit_minutes(minutes, values=headings, lock=Minutes.objects.get().lock, actor=SYSTEM)
    first = reworded(minutes).utterances.first()
    move_utterance(add_utterance(minutes, speaker="会長", text="下書きの発言", actor=SYSTEM), up=True, actor=SYSTEM)
    remove_utterance(first, actor=SYSTEM)


def test_the_public_reads_the_same_through_every_step_of_a_correction(minutes):
    before = all_that_is_read(minutes)
    assert before[3] == [(minutes.title, [FIRST])]
    rewritten(correct_minutes(minutes, reason="下書きの理由", actor=SYSTEM))
    layout = SheetLayout.objects.get(code="minutes")
    layout.wording["labels"]["said"], layout.revised_at = "６　改めた文言", timezone.now()
    layout.save_as(SYSTEM, action="edit_reference")
    assert all_that_is_read(minutes) == before
    settled(minutes)
    assert all_that_is_read(minutes) == before
    return_minutes(minutes, reason="再確認のため", actor=SYSTEM)
    assert all_that_is_read(minutes) == before
    abandon_minutes_correction(minutes, reason="誤りではなかった", actor=SYSTEM)
    assert all_that_is_read(minutes) == before


def test_a_correction_replaces_the_text_with_its_day_and_note_and_the_note_can_be_reworded(minutes, secretary):
    assert url("correct_minutes", minutes) in secretary.get(minutes.get_absolute_url()).text
    assert secretary.post(url("correct_minutes", minutes), {"reason": "内部の理由"}).status_code == 303
    settled(reworded(minutes))
    assert url("republish_minutes", minutes) in secretary.get(minutes.get_absolute_url()).text
    assert "訂正前の内容を公開しています" in secretary.get(minutes.meeting.get_absolute_url()).text
    asked = secretary.post(url("republish_minutes", minutes), {"note": " "})
    assert (asked.status_code, FIRST in asked.text, SECOND in asked.text) == (422, True, True)
    assert secretary.post(url("republish_minutes", minutes), {"note": NOTE}).status_code == 303
    today = format_date(timezone.localdate())
    for text in (public(minutes).text, text_of(public(minutes, "public_minutes_pdf").content)):
        shown = [fold(words) in fold(text) for words in (SECOND, f"{today}訂正", NOTE, FIRST, "内部の理由")]
        assert shown == [True, True, True, False, False]
    assert f"{format_date(FIRST_DAY)}公開{today}訂正" in fold(listed())
    assert (found(FIRST), found(SECOND)) == ([], [(minutes.title, [SECOND])])
    edit = reverse("edit_correction_note", args=[minutes.pk, MinutesCorrection.objects.get().pk])
    assert edit in secretary.get(minutes.get_absolute_url()).text
    assert secretary.post(edit, {"note": "改めた説明", "reason": "説明の誤り"}).status_code == 303
    republish_minutes(corrected(minutes, "三度目です。"), note="再度の訂正", actor=SYSTEM)
    assert [one["note"] for one in public(minutes).context["corrections"]] == ["改めた説明", "再度の訂正"]


def test_abandoning_restores_the_rows_and_the_kept_pdf_and_notifies_the_reviewers(minutes, secretary):
    def state():
        return editions.snapshot(Minutes.objects.get()), secretary.get(url("print_minutes", minutes)).content

    before, sender, reviewer = state(), person(Role.SECRETARIAT), person(Role.SECRETARIAT)
    rewritten(correct_minutes(minutes, reason="誤記のため", actor=sender))
    settle_minutes(send_minutes(minutes, actor=sender), actor=reviewer)
    assert state()[1] != before[1]
    assert url("abandon_minutes_correction", minutes) in secretary.get(minutes.get_absolute_url()).text
    assert secretary.post(url("abandon_minutes_correction", minutes), {"reason": "誤りではなかった"}).status_code == 303
    assert (state(), Minutes.objects.get().status) == (before, "published")
    assert {notice.user for notice in Notice.objects.filter(text__contains="取りやめ")} == {sender, reviewer}
    assert {"correct_minutes", "abandon_minutes_correction"} <= set(minutes.history.values_list("action", flat=True))


def test_minutes_that_are_taken_down_are_gone_at_once_also_during_a_correction(minutes, secretary):
    cases = [("unpublish_minutes", None), ("unpublish_minutes", corrected), ("return_minutes", None)]
    for action, first in cases:
        with rolled_back((action, first)):
            if first:
                first(minutes)
            assert url("unpublish_minutes", minutes) in secretary.get(minutes.get_absolute_url()).text
            assert secretary.post(url(action, minutes), {"reason": "個人名があるため"}).status_code == 303
            assert {public(minutes, name).status_code for name in ("public_minutes", "public_minutes_pdf")} == {404}
            assert (found(FIRST), found(SECOND), minutes.title in listed()) == ([], [], False)
            with refused(DomainError, "公開を停止しているため"):
                abandon_minutes_correction(minutes, reason="戻すため", actor=SYSTEM)


def test_minutes_that_were_taken_down_return_with_their_first_day_and_a_mark_only_if_they_changed(minutes):
    unpublish_minutes(minutes, reason="個人名があるため", actor=SYSTEM)
    with rolled_back("unchanged"):
        assert publish_minutes(settled(minutes), actor=SYSTEM).published_on == FIRST_DAY
        assert public(minutes).context["corrections"] == []
    settled(reworded(minutes))
    with rolled_back("by the released step, which has no note"):
        publish_minutes(minutes, actor=SYSTEM)
        assert public(minutes).context["corrections"] == [{"day": format_date(timezone.localdate()), "note": ""}]
    assert republish_minutes(minutes, note=NOTE, actor=SYSTEM).published_on == FIRST_DAY
    assert (NOTE in public(minutes).text, FIRST in public(minutes).text) == (True, False)


def test_closing_an_item_or_the_meeting_hides_it_during_a_correction_too(minutes):
    correct_minutes(minutes, reason="誤記のため", actor=SYSTEM)
    for row, status in ((minutes.meeting.items.get(), 200), (minutes.meeting, 404)):
        row.is_public, row.closed_ground = False, "個人が分かるため"
        row.save_as(SYSTEM, action="edit_meeting")
        assert (public(minutes).status_code, FIRST in public(minutes).text, found(FIRST)) == (status, False, [])


def test_a_correction_needs_a_right_a_reason_a_change_and_a_note(minutes):
    clerk = person(Role.CLERK)
    for step in (correct_minutes, unpublish_minutes):
        with refused(ReasonRequired):
            step(minutes, reason=" ", actor=SYSTEM)
        with refused(rules.NotPermitted):
            step(minutes, reason="誤記のため", actor=clerk)
    corrected(minutes, FIRST)
    with refused(DomainError, "変更がない"):
        republish_minutes(minutes, note=NOTE, actor=SYSTEM)
    settled(reworded(return_minutes(minutes, reason="修正漏れ", actor=SYSTEM)))
    with refused(DomainError, "説明が必要"):
        publish_minutes(minutes, actor=SYSTEM)
    with refused(ValidationError):
        republish_minutes(minutes, note="", actor=SYSTEM)
    with refused(ReasonRequired):
        abandon_minutes_correction(minutes, reason="", actor=SYSTEM)
