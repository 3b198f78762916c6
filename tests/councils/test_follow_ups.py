"""要対応事項: noted from what was said, answered by the department, told at a later meeting."""

from datetime import timedelta

import pytest
from django.urls import reverse

from councils.follow_ups.services import (
    ToldTooEarly,
    answer_followup,
    create_followup,
    report_followup,
)
from councils.meetings.services.outcomes import record_outcome
from councils.minutes.services.minutes import begin_minutes
from councils.minutes.services.utterances import add_utterance
from councils.models import FollowUp, FollowUpKind, FollowUpStatus, Result
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules
from nerima_core.organization.models import Role
from tests.client import Client
from tests.councils.factories import meeting_of
from tests.councils.sittings import consulted, sitting, told
from tests.organization.factories import DepartmentFactory, person
from tests.records.factories import accepted, submitted
from tests.wards import shared

pytestmark = pytest.mark.django_db

_rows, meeting = shared(lambda: sitting(members=1))


def promised(meeting, **values):
    given = {"kind": FollowUpKind.PROMISE, "task": "守秘義務の担保", "actor": SYSTEM}
    return create_followup(meeting, **given | values)


def signed_in(role, department=None):
    client = Client()
    client.force_login(person(role, department or DepartmentFactory()))
    return client


def test_a_follow_up_is_taken_from_what_was_said_on_the_page(meeting):
    client = signed_in(Role.SECRETARIAT)
    minutes = begin_minutes(meeting, actor=SYSTEM)
    said = add_utterance(minutes, speaker="税務課長", text="検討してまいりたいと思います。", actor=SYSTEM)
    address = f"{reverse('create_followup', args=[meeting.pk])}?utterance={said.pk}"
    form = client.get(address).context["form"]
    assert form["passage"].value() == said.text
    given = {"kind": "promise", "passage": said.text, "task": "検討"} | client.tokens_for(address)
    first, again = client.post(address, given), client.post(address, given)
    assert first.headers["Location"] == again.headers["Location"]
    assert client.post(address, given | {"task": "調査"}).status_code == 422
    row = FollowUp.objects.get()
    assert (row.utterance, row.status) == (said, FollowUpStatus.OPEN)
    assert row.task in client.get(reverse("meeting_results", args=[meeting.pk])).content.decode()


def test_beside_a_closed_item_the_page_asks_where_a_follow_up_arose_and_others_then_do_not_read_it(meeting):
    item = told(meeting).store_as(SYSTEM, action="edit_agenda_item", is_public=False, closed_ground="人事")
    secretary, other = signed_in(Role.SECRETARIAT), signed_in(Role.CLERK)
    address = reverse("create_followup", args=[meeting.pk])
    given = {"kind": "promise", "task": "非公開の件の報告"}
    assert secretary.post(address, given).status_code == 422
    secretary.post(address, given | {"item": "0"})
    row = FollowUp.objects.get()
    assert other.get(row.get_absolute_url()).status_code == 200
    secretary.post(reverse("edit_followup", args=[row.pk]), given | {"item": item.pk, "lock": row.lock})
    assert (FollowUp.objects.get().item, other.get(row.get_absolute_url()).status_code) == (item, 404)


def test_the_owing_department_answers_and_another_does_not(meeting):
    department = DepartmentFactory()
    row = promised(meeting, department=department)
    address = reverse("answer_followup", args=[row.pk])
    assert signed_in(Role.CLERK).get(address).status_code in (403, 404)
    own = signed_in(Role.CLERK, department)
    empty = own.post(address, {"answer": "", "lock": row.lock})
    assert (empty.status_code, FollowUp.objects.get().status) == (422, "open")
    assert own.post(address, {"answer": "誓約書をとりました。", "lock": row.lock}).status_code == 303
    assert FollowUp.objects.get().status == "answered"


@pytest.mark.parametrize("result", [Result.CONDITIONAL, Result.CONTINUED])
def test_a_clerk_reads_on_the_filing_what_the_council_said_and_what_is_owed(meeting, result):
    proposal = accepted()
    item = consulted(meeting, proposal)
    said = {"conditions": "記録を毎月点検すること。", "opinion": "周知に努めること。"}
    said = said if result == Result.CONDITIONAL else {}
    record_outcome(item, result=result, actor=SYSTEM, **said)
    owed = promised(meeting, item=item, department=proposal.department)
    answer_followup(promised(meeting, item=item, task="件数の確認"), answer="12件でした。", lock=0, actor=SYSTEM)
    promised(meeting, task="別の議題の約束")
    page = signed_in(Role.CLERK, proposal.department).get(proposal.get_absolute_url()).text
    wanted = [*said.values(), f'{owed.get_absolute_url()}">{owed.task}', "12件でした。"]
    assert [words for words in wanted if words not in page] == []
    assert "別の議題の約束" not in page


def test_two_answers_at_once_do_not_lose_one(meeting):
    row = promised(meeting)
    answer_followup(row, answer="はじめの回答", lock=0, actor=SYSTEM)
    client = signed_in(Role.SECRETARIAT)
    answer = client.post(reverse("answer_followup", args=[row.pk]), {"answer": "あとの回答", "lock": 0})
    words = answer.content.decode()
    assert answer.status_code == 422
    assert "はじめの回答" in words
    assert "あとの回答" in words


@pytest.mark.both_engines
def test_it_is_told_at_a_later_meeting_only_and_after_its_answer(meeting):
    row = promised(meeting)
    with pytest.raises(rules.NotPermitted):
        report_followup(row, meeting=meeting, actor=SYSTEM)
    answer_followup(row, answer="とりました。", lock=0, actor=SYSTEM)
    with pytest.raises(ToldTooEarly):
        report_followup(row, meeting=meeting, actor=SYSTEM)
    later = meeting_of(meeting.term, held_on=meeting.held_on + timedelta(days=60))
    assert report_followup(row, meeting=later, actor=SYSTEM).reported_at == later


def test_a_due_day_before_the_meeting_and_a_passage_that_was_not_said_are_refused(meeting):
    with pytest.raises(DomainError, match="より後の日にしてください"):
        promised(meeting, due_on=meeting.held_on)
    minutes = begin_minutes(meeting, actor=SYSTEM)
    said = add_utterance(minutes, speaker="税務課長", text="検討します。", actor=SYSTEM)
    with pytest.raises(DomainError, match="発言の中にありません"):
        promised(meeting, utterance=said, passage="約束します。")


def test_dropping_needs_its_reason(meeting):
    row, client = promised(meeting), signed_in(Role.SECRETARIAT)
    address = reverse("drop_followup", args=[row.pk])
    assert client.post(address, {"reason": ""}).status_code == 422
    assert client.post(address, {"reason": "制度がなくなったため"}).status_code == 303
    assert FollowUp.objects.get().status == "dropped"


def test_the_next_file_of_the_department_shows_what_is_still_owed(meeting):
    proposal = submitted()
    promised(meeting, department=proposal.department, task="守秘義務の担保の方法")
    client = signed_in(Role.OFFICE)
    assert "守秘義務の担保の方法" in client.get(reverse("view_proposal", args=[proposal.pk])).content.decode()


def test_the_list_shows_late_ones_and_asks_the_same_however_long_it_is(django_assert_num_queries, meeting):
    client = signed_in(Role.SECRETARIAT)
    promised(meeting, task="遅れた宿題", due_on=meeting.held_on + timedelta(days=1))
    promised(meeting, task="期限のない宿題")
    words = client.get(f"{reverse('followup_list')}?status=late").content.decode()
    assert "遅れた宿題" in words
    assert "期限のない宿題" not in words
    with django_assert_num_queries(5):
        client.get(reverse("followup_list"))
    for number in range(5):
        promised(meeting, task=f"宿題{number}")
    with django_assert_num_queries(5):
        client.get(reverse("followup_list"))


def test_an_utterance_of_several_paragraphs_is_quoted_as_a_browser_sends_it(meeting):
    minutes = begin_minutes(meeting, actor=SYSTEM)
    said = add_utterance(minutes, speaker="委員", text="一つめ。\r\n二つめ。", actor=SYSTEM)
    assert said.text == "一つめ。\n二つめ。"
    given = {"kind": "request", "task": "検討する", "passage": "一つめ。\r\n二つめ。", "utterance": said}
    assert create_followup(meeting, **given, actor=SYSTEM).utterance == said
