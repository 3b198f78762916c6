"""The whole 会議要録 is edited on one page, and a transcript is pasted in one go."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from councils.agenda.services.agenda import add_block, add_item, give_number
from councils.meetings.services.outcomes import settle_items
from councils.minutes.services.minutes import begin_minutes
from councils.minutes.services.utterances import add_utterance, edit_utterance, remove_utterance
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.councils.factories import AppointmentFactory, MemberFactory, TermFactory
from tests.councils.sittings import sitting, told
from tests.organization.factories import person
from tests.wards import shared

pytestmark = pytest.mark.django_db


def drafted():
    """With a 諮問 that is settled, and a report."""
    term = TermFactory()
    AppointmentFactory(term=term, member=MemberFactory(body=term.body, surname="山田"))
    meeting = sitting(members=0, term=term)
    item = add_item(add_block(meeting, kind="consultation", actor=SYSTEM), title="条例の改正について", actor=SYSTEM)
    give_number(item, actor=SYSTEM)
    settle_items(meeting, [item], result="approved", method="none", actor=SYSTEM)
    told(meeting, "監査について")
    return begin_minutes(meeting, actor=SYSTEM)


_rows, minutes = shared(drafted)


_people, staff = shared(lambda: person(Role.SECRETARIAT))


@pytest.fixture(autouse=True)
def _signed_in(client, staff):
    client.force_login(staff)


def sent_back(answer):
    form = answer.context["form"]
    return {name: value for name in form.fields if (value := form[name].value())}


def opened(client, minutes):
    return sent_back(client.get(minutes.get_absolute_url()))


def save(client, minutes, given):
    answer = client.post(reverse("save_minutes", args=[minutes.pk]), given)
    return client.get(answer.headers["Location"]) if answer.status_code == 303 else answer


def said(minutes):
    return list(minutes.utterances.filter(is_removed=False, kind=""))


def spoken(minutes):
    """Add two utterances about the 諮問 and one about the report."""
    first, second = minutes.meeting.items.all()
    return [
        add_utterance(minutes, speaker="会長", text="伺います。", item=item, actor=SYSTEM)
        for item in (first, first, second)
    ]


def test_a_transcript_is_sorted_under_its_items_once_and_doubts_hold_back_the_request(client, minutes):
    transcript = (
        "（会長）開会します。\r\n条例の改正について\r\n（山田委員）質問です。\r\n（事務局）お答えします。\r\n"
        "監査について\r\n（受託者）補足します。\r\n（会長）閉会します。"
    )
    given = opened(client, minutes) | {"transcript": transcript, "then": "send"}
    given |= client.tokens_for(reverse("save_minutes", args=[minutes.pk]))
    page = save(client, minutes, given).content.decode()
    assert "この画面からは、既に" in save(client, minutes, given | {"then": ""}).text
    rows = minutes.utterances.filter(is_removed=False)
    assert [(row.speaker, row.text[:3], str(row.item or "")[:2]) for row in rows] == [
        ("会長", "開会し", ""), ("", "諮問（", "条例"), ("委員", "質問で", "条例"), ("事務局", "お答え", "条例"),
        ("", "原案ど", "条例"), ("", "報告（", "監査"), ("受託者", "補足し", "監査"), ("会長", "閉会し", "監査"),
    ]  # fmt: skip
    assert "「受託者」は、出席者にありません" in page
    assert "山田委員→委員" in page
    minutes.refresh_from_db()
    assert (minutes.status, "保存のみ行いました" in page) == ("draft", True)


def test_what_follows_the_heading_of_the_close_belongs_to_no_item(client, minutes):
    transcript = "監査について\r\n（事務局）報告します。\r\n閉会\r\n（会長）以上で終わります。"
    save(client, minutes, opened(client, minutes) | {"transcript": transcript})
    rows = minutes.utterances.filter(is_removed=False, kind="")
    assert [(row.speaker, str(row.item or "")[:2]) for row in rows] == [("事務局", "監査"), ("会長", "")]


def test_text_without_a_speaker_and_a_members_name_are_refused_and_nothing_is_saved(client, minutes):
    first = spoken(minutes)[0]
    given = opened(client, minutes) | {"place": "庁議室"}
    for typed, words in (
        ({"transcript": "誰の発言でしょうか。\n（会長）開会します。"}, "1行目「誰の発言でしょうか。」"),
        ({"transcript": "（会長）開会します。\n（委員）"}, "2行目"),
        ({f"said-{first.item_id}": "誰の発言でしょうか。"}, "1行目「誰の発言でしょうか。」"),
        ({f"explainer-{first.item_id}": "山田委員"}, "委員の氏名です"),
        ({"ward_side": "課" * 81}, "80字まで"),
        ({f"speaker-{first.pk}": "山田委員"}, "委員の氏名です"),
    ):
        answer = save(client, minutes, given | typed)
        assert (answer.status_code, words in answer.content.decode()) == (422, True)
        assert typed.items() <= sent_back(answer).items()
    minutes.refresh_from_db()
    assert (len(said(minutes)), minutes.place) == (3, "")


def test_one_save_edits_removes_inserts_and_moves(client, minutes):
    first, second, report = spoken(minutes)
    typed = {
        "place": "庁議室", f"text-{first.pk}": "説明します。\r\n二点です。", f"remove-{report.pk}": "on",
        f"text-{report.pk}": "",
        f"said-{first.item_id}": "委員：質問です。", "then": f"up-{second.pk}",
    }  # fmt: skip
    save(client, minutes, opened(client, minutes) | typed)
    minutes.refresh_from_db()
    assert [(row.text, row.item) for row in said(minutes)] == [
        ("伺います。", first.item), ("説明します。\n二点です。", first.item), ("質問です。", first.item),
    ]  # fmt: skip
    assert minutes.place == "庁議室"


def test_two_editors_conflict_only_over_the_same_utterance(client, minutes):
    first, second, third = spoken(minutes)
    given = opened(client, minutes) | {f"text-{first.pk}": "私の修正です。", f"text-{third.pk}": "消える修正です。"}
    for row in (first, second):
        edit_utterance(row, speaker="会長", text="同僚の修正です。", item=row.item, lock=row.lock, actor=SYSTEM)
    remove_utterance(third, actor=SYSTEM)
    refused = save(client, minutes, given)
    errors = refused.context["form"].errors
    assert set(errors) == {f"text-{first.pk}", "__all__"}
    assert ("同僚の修正です。" in errors[f"text-{first.pk}"][0], "消える修正です。" in errors["__all__"][0]) == (
        True,
        True,
    )
    save(client, minutes, sent_back(refused))
    assert [row.text for row in said(minutes)] == ["私の修正です。", "同僚の修正です。"]


def test_the_auditors_history_of_the_minutes_has_who_reworded_them(client, minutes, django_assert_max_num_queries):
    first, editor = spoken(minutes)[0], person(Role.SECRETARIAT)
    edit_utterance(first, speaker="会長", text="90日とします。", item=first.item, lock=first.lock, actor=editor)
    client.force_login(person(Role.AUDITOR))
    url = reverse("recorded_changes", args=["councils.minutes", minutes.pk])
    page = client.get(url).text
    assert [words for words in ("90日とします。", str(editor), "発言（会長）") if words not in page] == []
    with CaptureQueriesContext(connection) as before:
        client.get(url)
    spoken(minutes)
    with django_assert_max_num_queries(len(before)):
        client.get(url)
