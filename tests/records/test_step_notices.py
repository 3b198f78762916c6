"""案件の歩みのお知らせ: a department learns what the office and the council did with its file."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from registry.records.proposals.services import settling, steps
from registry.records.sheets.kinds import OUT_OF_PURPOSE
from tests.organization.factories import person
from tests.records.cast import REASON
from tests.records.factories import accepted, draft, submitted, the_record

pytestmark = pytest.mark.django_db


def decide(proposal, actor):
    day = proposal.form_date + timedelta(days=1)
    settling.decide_proposal(
        proposal, council_date=min(day, timezone.localdate()), consultation_number="26", actor=actor
    )


@pytest.mark.parametrize(
    ("file", "step", "words"),
    [
        (submitted, lambda *who: steps.return_proposal(who[0], reason=REASON, actor=who[1]), "を情報公開課が差し戻し"),
        (submitted, lambda *who: settling.accept_proposal(who[0], actor=who[1]), "が受理され"),
        (accepted, decide, "が決定し"),
    ],
)
def test_clerk_and_head_are_told_with_the_way_to_the_file(file, step, words):
    proposal, office = file(), person(Role.OFFICE)
    people = {person(role, proposal.department).pk for role in (Role.CLERK, Role.HEAD)}
    person(Role.CLERK)
    Notice.objects.all().delete()
    step(proposal, office)
    told = Notice.objects.all()
    assert (
        people
        <= {notice.user_id for notice in told}
        <= set(proposal.department.assignments.values_list("user", flat=True))
    )
    route = "resume_proposal" if "差し戻し" in words else "view_proposal"
    assert {notice.url for notice in told} == {reverse(route, args=[proposal.pk])}
    assert all(f"案件「{proposal.title}」{words}" in notice.text for notice in told)


def test_the_head_and_then_the_providing_department_are_notified_of_what_they_must_answer():
    proposal = draft(OUT_OF_PURPOSE)
    clerk, head = (person(role, proposal.department) for role in (Role.CLERK, Role.HEAD))
    provider = person(Role.CLERK, the_record(proposal).providing_department)
    steps.request_approval(proposal, actor=clerk)
    steps.approve_proposal(proposal, actor=head, on=timezone.localdate())
    told = {
        user: list(Notice.objects.filter(user=user).values_list("text", flat=True)) for user in (clerk, head, provider)
    }
    assert told == {
        clerk: [f"案件「{proposal.title}」を課長が承認し、情報公開課に提出しました。"],
        head: [f"案件「{proposal.title}」の承認依頼があります。"],
        provider: [f"案件「{proposal.title}」の目的外利用について、提供課の確認を求められています。"],
    }


def test_the_providing_department_learns_of_a_return_without_a_link_to_the_draft():
    proposal, office = submitted(OUT_OF_PURPOSE), person(Role.OFFICE)
    provider = person(Role.CLERK, the_record(proposal).providing_department)
    steps.return_proposal(proposal, reason=REASON, actor=office)
    notice = Notice.objects.get(user=provider)
    assert ("再提出の後に改めて依頼します" in notice.text, notice.url) == (True, "")
