"""What is checked before minutes or a 答申書 are published, and who counts as the 課 that presents a closed item."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.follow_ups.services import answer_followup, create_followup
from councils.keeping import MINUTES
from councils.letters.services.publication import publish_opinion
from councils.meetings.services.outcomes import record_outcome
from councils.minutes.services.minutes import begin_minutes, send_minutes
from councils.minutes.services.utterances import add_utterance
from councils.models import Member, MinutesStatus, Result
from councils.upgrading import after_migrate
from nerima_core.dispatches import kinds
from nerima_core.files import services as files
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.search import queries, writing
from nerima_core.search.documents import Document, Line, kind_of
from nerima_core.search.places import Audience
from tests.councils import letters
from tests.councils.factories import meeting_of
from tests.councils.minutes import settled
from tests.councils.sittings import adjourned, sitting, told
from tests.organization.factories import DepartmentFactory, person
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db

SPEECH = "滞納の事情を伺います。"
QUESTION = "非公開の議題「個別の事案」には、発言がありません。"


def closed_item(meeting, presenter=""):
    values = {"is_public": False, "closed_ground": "個人の事案のため", "presenter": presenter}
    return told(meeting, "個別の事案").store_as(SYSTEM, action="edit_agenda_item", **values)


def minutes_with_speech(item):
    minutes = begin_minutes(adjourned(item.meeting), actor=SYSTEM)
    add_utterance(minutes, speaker="委員", text=SPEECH, item=item, actor=SYSTEM)
    return minutes


def test_settling_asks_whether_the_speech_of_a_silent_closed_item_stands_elsewhere(client):
    seed_layouts(SYSTEM)
    meeting = sitting()
    open_item = told(meeting)
    closed_item(meeting)
    minutes = send_minutes(minutes_with_speech(open_item), actor=SYSTEM)
    client.force_login(person(Role.SECRETARIAT))
    settle = reverse("settle_minutes", args=[minutes.pk])
    editor = client.get(minutes.get_absolute_url())
    assert QUESTION in editor.text
    typed = {field.name: field.value() for field in editor.context["form"] if field.value()}
    assert client.post(reverse("save_minutes", args=[minutes.pk]), typed | {"then": "settle"})["Location"] == settle

    assert QUESTION in client.get(settle).text
    assert client.post(settle, {}).status_code == 422
    refused = client.post(settle, {"closed_speech": "elsewhere"})
    assert (refused.status_code, "その発言の議題を選択し直して" in refused.text) == (422, True)
    assert client.post(settle, {"closed_speech": "nowhere"}).status_code == 303
    minutes.refresh_from_db()
    assert minutes.status == MinutesStatus.SETTLED
    for page in ("view_minutes", "confirm_publication"):
        assert QUESTION in client.get(reverse(page, args=[minutes.pk])).text
    assert QUESTION in "".join(kinds.get("minutes").cautions(minutes))


def test_settling_imported_minutes_asks_where_the_speech_of_a_closed_item_stands(client):
    seed_layouts(SYSTEM)
    minutes = minutes_with_speech(closed_item(sitting()))
    source = files.store("要録.txt", SPEECH.encode(), actor=SYSTEM, purpose=MINUTES)
    minutes.store_as(SYSTEM, action="import_minutes", imported_from=source)
    send_minutes(minutes, actor=SYSTEM)
    client.force_login(person(Role.SECRETARIAT))
    refused = client.post(reverse("settle_minutes", args=[minutes.pk]), {})
    assert (refused.status_code, "「個別の事案」の範囲は、取込みの際に" in refused.text) == (422, True)


def test_a_closed_item_that_was_withdrawn_unheard_raises_no_question():
    seed_layouts(SYSTEM)
    meeting = sitting()
    record_outcome(closed_item(meeting), result=Result.WITHDRAWN, actor=SYSTEM)
    assert settled(minutes_with_speech(told(meeting))).status == MinutesStatus.SETTLED


def test_a_members_name_in_an_opinion_needs_a_reason_and_is_shown_until_the_publication(client):
    seed_layouts(SYSTEM)
    meeting = sitting()
    Member.objects.first().store_as(SYSTEM, action="edit_appointment", surname="見本山")
    item = letters.asked(meeting)
    record_outcome(item, result=Result.APPROVED, opinion="見本山委員の指摘に留意すること。", actor=SYSTEM)
    letter = letters.drafted(item)
    client.force_login(person(Role.SECRETARIAT))
    warning = "委員の氏名があります（見本山委員）"

    def warns(page):
        return warning in client.get(reverse(page, args=[letter.pk])).text

    confirm = reverse("confirm_opinion", args=[letter.pk])
    typed = {"confirmed_on": timezone.localdate().isoformat(), "confirmed_by": "会長"}
    assert warns("view_councilletter")
    assert warns("confirm_opinion")
    assert client.post(confirm, typed).status_code == 422
    assert client.post(confirm, typed | {"reason": "本人が了承したため"}).status_code == 303
    letter.refresh_from_db()
    assert warns("issue_council_letter")
    assert warning in "".join(kinds.get(letter.PAPER_KIND).cautions(letter))
    adjourned(meeting)
    letter = letters.issued(letter)
    assert warns("publish_opinion")
    assert publish_opinion(letter, **letters.by_system()).published_on


@pytest.mark.both_engines
def test_the_upgrade_opens_an_item_only_to_the_one_department_that_bore_its_presenters_name():
    seed_layouts(SYSTEM)
    first = DepartmentFactory().parent
    second = DepartmentFactory(name="乙部", kind=first.kind, parent=first.parent)
    readers = {
        DepartmentFactory(name="人権・男女共同参画課", parent=first): 1,
        DepartmentFactory(name="税務課", parent=first): 1,
        DepartmentFactory(name="保育課", parent=first): 0,
        DepartmentFactory(name="学務課", parent=first): 0,
        DepartmentFactory(name="務課", parent=first): 0,
        DepartmentFactory(name="税務課", parent=second, valid_from=date(2025, 4, 1)): 0,
        DepartmentFactory(name="庶務課", parent=first): 0,
        DepartmentFactory(name="庶務課", parent=second): 0,
    }
    settled(minutes_with_speech(closed_item(sitting(), "人権・男女共同参画課・税務課、庶務課、 保育課・区民部 学務課")))
    after_migrate(using="default")
    assert {one: queries.find(SPEECH, actor=person(Role.CLERK, one)).total for one in readers} == readers


@pytest.mark.both_engines
def test_a_migration_closes_the_speech_that_was_indexed_for_all_staff(monkeypatch):
    seed_layouts(SYSTEM)
    item = closed_item(sitting())
    settled(minutes_with_speech(item))
    clerk = person(Role.CLERK)
    writing.renew_waiting()
    kind = kind_of("agenda-item")
    with monkeypatch.context() as patched:
        stored = Document(Audience.STAFF, item.pk, item.title, lines=[Line("（委員）", SPEECH)])
        patched.setattr(type(kind), "all_documents", lambda *_: [stored])
        writing.renew(kind, [item.pk])
    assert queries.find(SPEECH, actor=clerk).total == 1
    after_migrate(using="default")
    assert [queries.find(SPEECH, actor=reader).total for reader in (clerk, SYSTEM)] == [0, 1]


def test_the_answer_to_a_request_from_a_closed_item_is_reported_in_closed_session(client):
    seed_layouts(SYSTEM)
    item = closed_item(sitting())
    asked = create_followup(item.meeting, kind="request", task=SPEECH, item=item, actor=SYSTEM)
    answer_followup(asked, answer="調査しました。", lock=asked.lock, actor=SYSTEM)
    later = meeting_of(item.meeting.term, held_on=timezone.localdate())
    client.force_login(person(Role.SECRETARIAT))
    pressed = {"waiting": f"follow-up-{asked.pk}"}
    assert client.post(reverse("put_on_agenda", args=[later.pk]), pressed).status_code == 303
    report = later.items.get()
    assert (report.is_public, SPEECH in report.title) == (False, False)
