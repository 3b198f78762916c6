"""The providing department is asked only about another department's use, and sees what it agreed to before."""

import pytest
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from registry.records.models import Confirmation
from registry.records.proposals.services import settling, steps
from registry.records.sheets.kinds import OUT_OF_PURPOSE
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.test_filings import press
from tests.registry.factories import registered_activity
from tests.visiting import Visitor, words_of

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]


def test_a_use_within_one_department_is_accepted_without_a_consent():
    own = made.section("収納課")
    clerk = person(Role.CLERK, own)
    source = registered_activity(own, number_as_printed="0901-01")
    provider = {"providing_department": own, "providing_number": "0901-01", "providing_activity_name": source.name}
    proposal = made.submitted(OUT_OF_PURPOSE, department=own, **provider)
    visitor = Visitor(clerk)
    assert tasks(clerk, "confirmations") == []
    assert not Notice.objects.filter(text__contains="提供課の確認").exists()
    assert "提供課の確認" not in visitor.open(proposal.get_absolute_url()).response.text
    settling.accept_proposal(proposal, actor=SYSTEM)
    assert "提供課の確認" not in visitor.open(proposal.get_absolute_url()).response.text
    use = made.the_record(proposal)
    assert use.valid_from
    assert not settling.awaiting_provider([use])


def test_a_provider_that_is_asked_again_sees_what_changed_and_its_condition():
    use = made.the_record(made.submitted(OUT_OF_PURPOSE))
    clerk = person(Role.CLERK, use.providing_department)
    steps.confirm_provision(use, actor=clerk, note="閲覧は担当者に限ること。")
    steps.return_proposal(use.proposal, reason="種別の確認", actor=person(Role.OFFICE))
    made.edited(made.the_record(use.proposal), kinds=["family_register", "health"])
    steps.approve_proposal(steps.request_approval(use.proposal, actor=SYSTEM), actor=SYSTEM, on=made.SUBMITTED_ON)
    provider = Visitor(clerk)
    page = provider.open(reverse("confirm_provision", args=[use.pk]))
    assert "閲覧は担当者に限ること。" in words_of(page.root.get_element_by_id("last-answer"))
    (changed,) = [line for line in page.response.context["sheets"][0].all_lines if line.earlier]
    assert (changed.earlier[0][0], "kinds" in changed.names) == ("前回の回答時", True)
    press(provider, page, "利用に同意")
    assert made.the_record(use.proposal).confirmation_note == "閲覧は担当者に限ること。"


def test_a_new_provider_does_not_see_the_answer_of_the_former_one():
    use = made.the_record(made.submitted(OUT_OF_PURPOSE))
    steps.confirm_provision(use, actor=SYSTEM, note="閲覧は担当者に限ること。")
    steps.return_proposal(use.proposal, reason="提供課の誤り", actor=person(Role.OFFICE))
    other = made.section("税務課")
    made.edited(made.the_record(use.proposal), providing_department=other)
    steps.approve_proposal(steps.request_approval(use.proposal, actor=SYSTEM), actor=SYSTEM, on=made.SUBMITTED_ON)
    page = Visitor(person(Role.CLERK, other)).open(reverse("confirm_provision", args=[use.pk]))
    assert (page.status, "閲覧は担当者" in page.response.text) == (200, False)


def test_an_opinion_becomes_the_reason_of_an_objection():
    use = made.the_record(made.submitted(OUT_OF_PURPOSE))
    provider = Visitor(person(Role.CLERK, use.providing_department))
    page = provider.open(reverse("confirm_provision", args=[use.pk]))
    objection = press(provider, page, "異議の申出", note="項目が多すぎます。")
    assert made.the_record(use.proposal).confirmation == Confirmation.PENDING
    press(provider, objection, "異議の申出")
    use.refresh_from_db()
    assert (use.confirmation, use.confirmation_note) == (Confirmation.OBJECTED, "項目が多すぎます。")
