"""照会: who asks and answers whom on a file, who sees it, who is told; the file itself stays as it is."""

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.errors import DomainError
from nerima_core.notices.models import Notice
from nerima_core.organization import rules
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from registry.records.models import Inquiry, InquiryEntry, Party, Proposal
from registry.records.proposals.services import settling, steps
from registry.records.review.services import inquiries
from registry.records.review.services.inquiries import Participant
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE
from registry.records.states import Status
from tests.client import Client
from tests.organization.factories import person
from tests.records.cast import REASON, everybody
from tests.records.factories import draft, in_each_state, provider_of, submitted, the_record
from tests.records.paper_factories import paper_draft
from tests.wards import shared

pytestmark = pytest.mark.django_db

DEPARTMENT, OFFICE, IT = (Participant(party) for party in (Party.DEPARTMENT, Party.OFFICE, Party.IT))


def ask(proposal, actor, asked=DEPARTMENT, text="口座の有無は、どの範囲ですか。", **values):
    return inquiries.ask_inquiry(proposal, asked=asked, text=text, actor=actor, **values)


def told(user):
    return [(notice.text, notice.url) for notice in Notice.objects.filter(user=user).order_by("pk")]


NO_PARTY = "この案件では、その照会先には照会できません。照会先を選択し直してください。"


def outcome(call):
    try:
        call()
    except DomainError as refusal:
        return str(refusal) if type(refusal) is DomainError else type(refusal)
    return None


@pytest.fixture
def office():
    return person(Role.OFFICE)


class TestOnASubmittedUse:
    _rows, file = shared(lambda: submitted(OUT_OF_PURPOSE), scope="class")

    def test_a_question_and_its_answer_leave_the_file_as_it_is_and_reach_the_people_asked(self, file, office):
        clerk, head = person(Role.CLERK, file.department), person(Role.HEAD, file.department)
        stranger = person(Role.CLERK)
        before = Proposal.objects.filter(pk=file.pk).values().get()
        inquiry = ask(file, office, record=the_record(file), place="目的")
        assert (inquiry.state, inquiry.waits_for, inquiry.asked_words) == (
            "open",
            "department",
            file.department.full_name,
        )
        (line,) = told(clerk)
        assert line == told(head)[0]
        assert line[0].startswith("照会があります：案件「収納課の案件」")
        assert line[1] == inquiry.get_absolute_url()
        assert told(stranger) == told(office) == []
        inquiry = inquiries.answer_inquiry(inquiry, text="課税年度の分です。", actor=clerk)
        assert (inquiry.state, inquiry.waits_for) == ("answered", "")
        assert told(office)[0][0].startswith("照会に回答がありました")
        assert [(entry.kind, entry.text) for entry in inquiry.entries.all()] == [
            ("question", "口座の有無は、どの範囲ですか。"),
            ("answer", "課税年度の分です。"),
        ]
        assert Proposal.objects.filter(pk=file.pk).values().get() == before

    def test_who_wrote_stands_as_it_read_then_and_in_the_trail(self, file, office):
        inquiry = ask(file, office)
        entry = InquiryEntry.objects.get(inquiry=inquiry)
        assert entry.writer.endswith(office.name)
        assert (inquiry.history.get().action, inquiry.history.get().actor_name) == ("ask_inquiry", office.name)

    def test_the_asker_asks_again_and_ends_it_and_then_a_new_question_is_needed(self, file, office):
        clerk = person(Role.CLERK, file.department)
        inquiry = inquiries.answer_inquiry(ask(file, office), text="はい", actor=clerk)
        inquiry = inquiries.ask_again(inquiry, text="何年分ですか。", actor=person(Role.OFFICE))
        assert inquiry.waits_for == "department"
        for step in (
            lambda: inquiries.close_inquiry(inquiry, actor=clerk),
            lambda: inquiries.ask_again(inquiry, text="なぜ", actor=clerk),
        ):
            assert "照会元のみ行えます" in outcome(step)
        assert inquiries.close_inquiry(inquiry, actor=person(Role.OFFICE)).state == "closed"
        assert outcome(lambda: inquiries.answer_inquiry(inquiry, text="遅れて", actor=clerk)) is NotPermitted
        assert "この照会は終了しています" in outcome(lambda: inquiries.ask_again(inquiry, text="また", actor=office))

    def test_each_role_asks_exactly_whom_it_may(self, file):
        provider = Participant(Party.PROVIDER, provider_of(file))
        asked_by = {
            "担当": {OFFICE, provider, IT}, "課長": {OFFICE, provider, IT},
            "情報公開課": {DEPARTMENT, provider, IT}, "情報政策課": {DEPARTMENT, OFFICE, provider},
        }  # fmt: skip
        for who, actor in everybody(file.department).items():
            for asked in (DEPARTMENT, OFFICE, IT, provider):
                call = outcome(lambda actor=actor, asked=asked: ask(file, actor, asked))
                expected = None if asked in asked_by.get(who, ()) else NO_PARTY if who in asked_by else NotPermitted
                assert call == expected, (who, asked.party)
        own = person(Role.CLERK, provider.provider)
        assert outcome(lambda: ask(file, own, DEPARTMENT)) is None
        assert outcome(lambda: ask(file, own, provider)) == NO_PARTY

    def test_each_role_sees_and_answers_exactly_what_concerns_it(self, file, office):
        provider = Participant(Party.PROVIDER, provider_of(file))
        threads = {party: ask(file, office, party) for party in (DEPARTMENT, provider, IT)}
        to_office = ask(file, person(Role.CLERK, file.department), OFFICE)
        everything = {*threads.values(), to_office}
        sees = {
            "担当": everything, "課長": everything, "情報公開課": everything, "監査": everything,
            "情報政策課": {threads[IT]}, "提供課": everything,
        }  # fmt: skip
        answers = {
            "担当": {threads[DEPARTMENT]}, "課長": {threads[DEPARTMENT]}, "情報公開課": {to_office},
            "情報政策課": {threads[IT]}, "提供課": {threads[provider]},
        }  # fmt: skip
        people = everybody(file.department)
        people["提供課"] = person(Role.HEAD, provider.provider)
        for who, actor in people.items():
            seen = rules.permitted(Inquiry.objects.all(), actor, "view_inquiry")
            assert set(seen) == sees.get(who, set()), who
            assert set(rules.permitted(Inquiry.objects.all(), actor, "answer_inquiry")) == answers.get(who, set()), who

    def test_of_a_file_that_came_back_the_providing_department_and_it_see_nothing_until_it_is_sent_again(
        self, file, office
    ):
        asked = [ask(file, office, IT), ask(file, office, Participant(Party.PROVIDER, provider_of(file)))]
        steps.return_proposal(file, reason=REASON, actor=office)
        for actor in (person(Role.IT), person(Role.CLERK, provider_of(file))):
            for action in ("view_inquiry", "answer_inquiry"):
                assert not rules.permitted(
                    Inquiry.objects.filter(pk__in=[one.pk for one in asked]), actor, action
                ).exists()

    def test_a_withdrawn_file_is_not_asked_about_and_waits_for_nobody(self, client, file, office):
        ask(file, office)
        clerk = person(Role.CLERK, file.department)
        steps.withdraw_proposal(file, reason=REASON, actor=clerk)
        assert outcome(lambda: ask(file, clerk, OFFICE)) is NotPermitted
        client.force_login(clerk)
        assert client.get(reverse("home")).context["inbox"].own.total == 0

    def test_a_question_speaks_of_what_is_in_its_own_file(self, file, office):
        other = the_record(submitted(LINKAGE))
        assert "この案件の記録票または資料の中から" in outcome(lambda: ask(file, office, record=other))
        assert not Inquiry.objects.exists()

    def test_a_question_keeps_nothing_back(self, file, office):
        ask(file, office)
        steps.confirm_provision(file.outofpurposeuseversions.get(), actor=person(Role.CLERK, provider_of(file)))
        assert settling.accept_proposal(file, actor=office).status == Status.ACCEPTED
        assert inquiries.open_inquiries(file) == 1

    def test_what_was_typed_stays_when_the_file_came_back_meanwhile(self, signed_in, file, office):
        client, address = signed_in(office), reverse("ask_inquiry", args=[file.pk])
        typed = {"asked": "department", "about": "", "text": "範囲は。"}
        steps.return_proposal(file, reason=REASON, actor=office)
        answer = client.post(address, typed)
        assert (answer.status_code, "範囲は。" in answer.text, "「照会」はできません" in answer.text) == (
            422,
            True,
            True,
        )
        assert client.get(address).status_code == 409
        assert signed_in(person(Role.AUDITOR)).post(address, typed).status_code == 403

    def test_it_finds_what_it_is_asked_on_its_first_page_and_nothing_else_of_the_thread_is_anybodys(
        self, signed_in, file, office
    ):
        inquiry = ask(file, office, IT, text="暗号の方式は足りていますか。")
        page = signed_in(person(Role.IT)).get(reverse("home"))
        assert [row.task.verb for row in page.context["inbox"].own.rows] == ["照会に回答する"]
        for role in (Role.SECRETARIAT, Role.ADMIN, Role.CLERK):
            assert signed_in(person(role)).get(inquiry.get_absolute_url()).status_code in {403, 404}


def test_a_draft_is_asked_about_within_its_department_and_the_office_alone():
    proposal = draft(OUT_OF_PURPOSE)
    clerk, provider = person(Role.CLERK, proposal.department), provider_of(proposal)
    assert outcome(lambda: ask(proposal, clerk, OFFICE)) is None
    assert outcome(lambda: ask(proposal, clerk, IT)) == NO_PARTY
    assert outcome(lambda: ask(proposal, clerk, Participant(Party.PROVIDER, provider))) == NO_PARTY
    for actor in (person(Role.CLERK, provider), person(Role.IT), person(Role.OFFICE)):
        assert outcome(lambda actor=actor: ask(proposal, actor, DEPARTMENT)) is NotPermitted


def test_the_department_asks_in_every_state_but_of_a_withdrawn_file():
    proposal = draft()
    clerk = person(Role.CLERK, proposal.department)
    in_each_state(proposal, lambda file: ask(file, clerk, OFFICE), but=["withdrawn"])


@pytest.fixture
def signed_in():
    def client_of(user):
        client = Client()
        client.force_login(user)
        return client

    return client_of


def test_the_pages_lead_from_the_question_to_its_end(signed_in, layouts):
    proposal = draft(LINKAGE)
    paper = paper_draft(proposal)
    proposal = steps.request_approval(proposal, actor=person(Role.CLERK, proposal.department))
    proposal = steps.approve_proposal(proposal, actor=person(Role.HEAD, proposal.department), on=timezone.localdate())
    office, clerk = signed_in(person(Role.OFFICE)), signed_in(person(Role.CLERK, proposal.department))
    address = reverse("ask_inquiry", args=[proposal.pk])
    assert address in office.get(reverse("view_proposal", args=[proposal.pk])).text
    form = office.get(address).context["form"]
    assert [code for code, _ in form.fields["asked"].choices] == ["department", "it"]
    typed = {
        "asked": "department", "about": f"paper/{paper.pk}/items", "text": "範囲は。",
    }  # fmt: skip
    refused = office.post(address, typed | {"asked": ""})
    assert (refused.status_code, "範囲は。" in refused.text) == (422, True)
    answer = office.post(address, typed)
    inquiry = Inquiry.objects.get()
    assert (answer.status_code, answer.headers["Location"]) == (303, inquiry.get_absolute_url())
    assert (inquiry.paper, inquiry.place) == (paper, "システム内で管理する個人情報")
    for page in (reverse("view_proposal", args=[proposal.pk]), reverse("home"), inquiry.get_absolute_url()):
        assert "範囲は。" in clerk.get(page).text
    accept = reverse("accept_proposal", args=[proposal.pk])
    assert "回答のない照会が1件あります" in office.get(accept).text
    reply = reverse("answer_inquiry", args=[inquiry.pk])
    typed = {"text": "課税年度の分です。"}
    assert clerk.post(reply, typed | {"text": ""}).status_code == 422
    assert clerk.post(reply, typed).status_code == 303
    late = clerk.post(reply, {"text": "もう一人の回答"})
    assert (late.status_code, "もう一人の回答" in late.text) == (422, True)
    assert "回答のない照会" not in office.get(accept).text
    again = reverse("ask_again", args=[inquiry.pk])
    assert again in office.get(inquiry.get_absolute_url()).text
    assert again not in clerk.get(inquiry.get_absolute_url()).text
    assert office.post(again, {"text": "何年分ですか。"}).status_code == 303
    assert office.post(reverse("close_inquiry", args=[inquiry.pk])).status_code == 303
    inquiry.refresh_from_db()
    assert (inquiry.state, inquiry.entries.count()) == ("closed", 3)
