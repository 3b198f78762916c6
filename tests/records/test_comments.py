"""コメント: what only a proposal has of it. test_reviews.py has what all registers share."""

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules
from nerima_core.organization.models import Role
from nerima_core.organization.permissions import RULES
from nerima_privacy.bench.timing import statements
from registry.records.models import Proposal, ReviewComment
from registry.records.proposals.services import settling, steps
from registry.records.register.services import record_ends
from registry.records.review.commenting import places_of
from registry.records.review.services import comments
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING
from registry.records.states import Status
from tests.client import Client
from tests.organization.factories import person
from tests.records.cast import REASON, everybody
from tests.records.factories import (
    add_sheet,
    decided,
    draft,
    in_each_state,
    provider_of,
    submitted,
    the_record,
)
from tests.records.paper_factories import paper_draft
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]

WORDS = "何の調査かを書いてください。"


def signed_in(user):
    client = Client()
    client.force_login(user)
    return client


def comment(proposal, actor, text=WORDS, field="purpose", part=None):
    """What `actor` says of one field of a part, by default of the first sheet."""
    part = part or proposal.records()[0]
    (place,) = (place for place in places_of(part) if place.name == field)
    comments.comment_on_proposal(proposal, part=part, places=[place], texts={field: text}, actor=actor)


def typed_of(form):
    """What a browser sends of a form that nobody has touched."""
    values = {name: form[name].value() for name in form.fields}
    return {name: "" if value is None else value for name, value in values.items() if value is not False}


class TestOnASubmittedFile:
    _rows, file = shared(submitted, scope="class")

    def test_comments_on_an_accepted_file_are_kept_in_its_history_for_their_readers_and_ask_for_nothing(self, file):
        office = person(Role.OFFICE)
        comment(file, office)
        settling.accept_proposal(file, actor=office)
        assert ReviewComment.objects.get().state == "kept"
        users = [person(Role.CLERK, file.department), person(Role.AUDITOR), person(Role.SECRETARIAT)]
        url = reverse("proposal_history", args=[file.pk])
        assert [WORDS in signed_in(user).get(url).text for user in users] == [True, True, False]

    def test_a_reviewer_has_one_comment_a_field_mends_it_and_takes_it_back_without_touching_a_colleagues(self, file):
        one, other = person(Role.OFFICE), person(Role.OFFICE)
        for text in (WORDS, WORDS, "短く書いてください。"):
            comment(file, one, text)
        comment(file, other, "このままで結構です。")
        assert [row.text for row in ReviewComment.objects.all()] == ["短く書いてください。", "このままで結構です。"]
        comment(file, one, "")
        steps.return_proposal(file, reason=REASON, actor=one)
        assert [(row.text, row.state) for row in ReviewComment.objects.all()] == [
            ("", "review"),
            ("このままで結構です。", "open"),
        ]

    def test_the_history_tells_a_comment_in_its_last_words_alone(self, file):
        office = person(Role.OFFICE)
        for text in ("この目的はおかしい。", WORDS):
            comment(file, office, text)
        steps.return_proposal(file, reason=REASON, actor=office)
        told = signed_in(person(Role.CLERK, file.department)).get(reverse("proposal_history", args=[file.pk])).text
        assert WORDS in told
        assert ("この目的はおかしい。" in told, told.count(RULES["comment_on_proposal"].label)) == (False, 1)

    def test_an_editor_shows_the_comments_on_its_part(self, file):
        office = person(Role.OFFICE)
        comment(file, office, field="title", part=file)
        file = steps.return_proposal(file, reason=REASON, actor=office)
        assert (
            WORDS in signed_in(person(Role.CLERK, file.department)).get(reverse("edit_proposal", args=[file.pk])).text
        )


def test_only_those_who_review_the_file_comment_on_it():
    proposal = draft()
    people, may = everybody(proposal.department), {"課長": Status.AWAITING_HEAD, "情報公開課": Status.SUBMITTED}

    def check(file):
        for who, user in people.items():
            for action in ("comment_on_proposal", "review_proposal"):
                assert rules.may_on(user, action, file) == (may.get(who) == file.status), who

    in_each_state(proposal, check)


def test_while_a_file_is_looked_through_colleagues_read_the_comments_and_the_department_does_not():
    file = submitted(OUT_OF_PURPOSE)
    comment(file, person(Role.OFFICE))
    colleague = person(Role.OFFICE)
    address = reverse("review_proposal", args=[file.pk])
    assert WORDS in signed_in(colleague).get(reverse("accept_proposal", args=[file.pk])).text
    others = [person(Role.CLERK, file.department), person(Role.HEAD, file.department)]
    others += [person(Role.HEAD, provider_of(file)), person(Role.AUDITOR), person(Role.IT)]
    for user in others:
        client = signed_in(user)
        refusal = client.get(address)
        assert (refusal.status_code in (403, 409), WORDS in refusal.text) == (True, False)
        assert WORDS not in client.get(reverse("proposal_history", args=[file.pk])).text
    # Who typed while the file was handed on gets the words back, and nobody else's.
    late = signed_in(others[1]).post(address, {"comment": "遅れたコメント"})
    assert (late.status_code, "遅れたコメント" in late.text, WORDS in late.text) == (409, True, False)


def test_papers_and_the_files_own_fields_are_commented_on_and_answered_where_they_are_written():
    paper = paper_draft()
    file = steps.request_approval(paper.proposal, actor=SYSTEM)
    head, clerk = person(Role.HEAD, file.department), person(Role.CLERK, file.department)
    pages = {
        "text_items": ("edit_paper", paper),
        "title": ("edit_paper", paper),
        "filing_reason": ("edit_proposal", file),
    }
    for field, (_, part) in pages.items():
        comment(file, head, f"{field}を直してください。", field, part)
    steps.send_back_proposal(file, reason=REASON, actor=head)
    client = signed_in(clerk)
    for field, (page, part) in pages.items():
        address = reverse(page, args=[part.pk])
        answer = client.get(address)
        assert f"{field}を直してください。" in answer.text
        assert client.post(address, typed_of(answer.context["form"]) | {field: "直した文"}).status_code == 303
    assert client.get(reverse("request_approval", args=[file.pk])).context["filing"].open == []
    assert "未対応のコメント" not in client.get(file.get_absolute_url()).text


class TestOnWhatFollowsADecision:
    _rows, record = shared(lambda: the_record(decided()), scope="class")

    def test_the_end_of_a_record_is_commented_on_by_its_day_and_its_reason(self, record):
        clerk, head = person(Role.CLERK, record.proposal.department), person(Role.HEAD, record.proposal.department)
        file = record_ends.end_record(record, title="終了", ends_on=record.valid_from, reason="事業の終了", actor=clerk)
        steps.request_approval(file, actor=clerk)
        comment(file, head, "最後に使う日です。", "ends_on")
        steps.send_back_proposal(file, reason=REASON, actor=head)
        address = reverse("edit_end", args=[LINKAGE, the_record(file).pk])
        client = signed_in(clerk)
        page = client.get(address)
        assert "最後に使う日です。" in page.text
        assert "未対応のコメントが1件" in client.get(file.get_absolute_url()).text
        assert client.post(address, typed_of(page.context["form"]) | {"ends_on": "R20.3.31"}).status_code == 303
        assert client.get(reverse("request_approval", args=[file.pk])).context["filing"].open == []


def test_the_pages_ask_as_much_for_many_comments_as_for_one():
    file = draft()
    add_sheet(file, OUTSOURCING)
    office = person(Role.OFFICE)
    reviewer, writer = signed_in(office), signed_in(person(Role.CLERK, file.department))
    review, sheet = (reverse(name, args=[file.pk]) for name in ("accept_proposal", "request_approval"))

    def asked(fields):
        steps.request_approval(file, actor=SYSTEM)
        steps.approve_proposal(file, actor=SYSTEM, on=timezone.localdate())
        for part in Proposal.objects.get().records():
            for place in places_of(part)[:fields]:
                comment(file, office, WORDS, place.name, part)
        in_review = statements(lambda: reviewer.get(review))
        steps.return_proposal(file, reason=REASON, actor=office)
        return [in_review, statements(lambda: writer.get(sheet))]

    asked(fields=1)  # from now on, a review also reads the sheets as they were returned
    assert asked(fields=1) == asked(fields=6)
