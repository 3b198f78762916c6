"""`rules.allowed` reads a loaded row, and `rules.permitted` asks the database. They must agree."""

from contextlib import suppress

import pytest
from django.apps import apps
from django.core.exceptions import FieldError
from django.db.models import Q

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules
from nerima_core.organization.models import Role, User
from nerima_core.organization.row_conditions import evaluate_in_memory
from registry.records.models import LinkageVersion, Proposal
from registry.records.proposals.services.steps import request_approval
from tests.e2e.drafts import FILLED, collection_draft
from tests.organization.one_officer import choose_one_officer
from tests.wards import standing_ward

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("_ward")]


@pytest.fixture(scope="module")
def _ward(django_db_setup, django_db_blocker):
    with standing_ward("nerima", django_db_blocker):
        collection_draft(**FILLED)
        request_approval(collection_draft(**FILLED).proposal, actor=SYSTEM)
        yield


def rows_of(model):
    """One row for each state and department, loaded with its parents as a page has them."""
    names = {field.name for field in model._meta.concrete_fields if field.is_relation}
    parents = names & {"proposal", "meeting", "incident", "case"}
    rows = model.objects.select_related(*parents) if parents else model.objects.all()
    found = {}
    for row in rows.order_by("-pk")[:60]:
        owner = getattr(row, "proposal", None) or row
        is_own = getattr(getattr(owner, "department", None), "name", "") == "収納課"
        found.setdefault((getattr(row, "status", ""), is_own), row)
    return list(found.values())


def actions_by_grants(actor):
    """One action for each way in which the table grants something to the actor."""
    held = [action for action in rules.RULES if rules.may(actor, action)]
    return {rules._grants(actor, action): action for action in held}.values()


def both_answers(actor, samples):
    for action in actions_by_grants(actor):
        for model, rows in samples.items():
            # A grant fits only the models that have its scope and a state.
            with suppress(AttributeError, FieldError):
                asked = rules.permitted(model.objects.filter(pk__in=[row.pk for row in rows]), actor, action)
                keys = set(asked.values_list("pk", flat=True))
                for row in rows:
                    yield row.pk in keys, bool(rules.allowed(actor, [action], row)), (actor, action, row)


def test_a_loaded_row_gets_the_buttons_that_the_database_would_permit():
    models = [model for model in apps.get_models() if f"view_{model._meta.model_name}" in rules.RULES]
    samples = {model: rows for model in models if (rows := rows_of(model))}
    assert {Proposal, LinkageVersion} < samples.keys()
    users = User.objects.filter(username__in=["shuno-tanto", "shuno-kacho", "kokai-tanto", "kokai-kacho"])
    answers = [answer for actor in [*users, SYSTEM] for answer in both_answers(actor, samples)]
    assert [case for permitted, allowed, case in answers if permitted != allowed] == []
    assert {permitted for permitted, _, _ in answers} == {True, False}


def test_the_only_officer_gets_the_buttons_of_every_head():
    choose_one_officer()
    officer = User.objects.filter(assignments__role=Role.OFFICE).earliest("pk")
    answers = list(both_answers(officer, {Proposal: rows_of(Proposal)}))
    assert [case for permitted, allowed, case in answers if permitted != allowed] == []


def test_the_buttons_of_a_draft_take_no_query(django_assert_num_queries):
    clerk = User.objects.get(username="shuno-tanto")
    draft = Proposal.objects.filter(status="draft").latest("pk")
    rules.may(clerk, "edit_proposal")
    with django_assert_num_queries(0):
        assert rules.allowed(clerk, ["edit_proposal", "accept_proposal", "report_proposal"], draft) == {"edit_proposal"}


def test_what_was_not_loaded_is_unknown_and_never_false():
    sheet = LinkageVersion.objects.only("status").filter(status="draft").latest("pk")
    is_draft = Q(status="draft")
    for unknown in (Q(valid_from=None), Q(proposal__status="draft"), Q(pk__in=Proposal.objects.values("pk"))):
        assert (
            evaluate_in_memory(unknown, sheet),
            evaluate_in_memory(~unknown, sheet),
            evaluate_in_memory(is_draft & unknown, sheet),
        ) == (None, None, None)
        assert (evaluate_in_memory(is_draft | unknown, sheet), evaluate_in_memory(~is_draft & unknown, sheet)) == (
            True,
            False,
        )
