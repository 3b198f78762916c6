"""業務登録の差戻し: the office gives a business back with a reason."""

import pytest
from django.urls import reverse

from nerima_core.history.errors import ReasonRequired
from nerima_core.organization.rules import NotPermitted
from registry.filing.procedure import transitions
from tests.records.cast import REASON, all_but
from tests.registry.factories import activity_in
from tests.registry.small_ward import SmallWard
from tests.visiting import Visitor, words_of
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = pytest.mark.django_db
_rows, ward = shared(lambda: SmallWard(activity_in, "draft", "submitted", "registered"))


def call(version, actor, reason=REASON):
    return transitions.send_back(version, reason=reason, actor=actor)


def test_makes_it_a_draft_again_and_keeps_the_reason(ward):
    version = call(ward.versions["submitted"], ward.people["情報公開課"])
    assert (version.status, version.return_reason) == ("draft", REASON)
    assert version.history.latest().history_change_reason == REASON


def test_needs_a_reason(ward):
    version, office = ward.versions["submitted"], ward.people["情報公開課"]
    with refused(ReasonRequired):
        call(version, office, reason=" ")


def test_is_refused_from_every_other_state(ward):
    for status in ["draft", "registered"]:
        with rolled_back(status), refused(NotPermitted):
            call(ward.versions[status], ward.people["情報公開課"])


def test_is_denied_to_everybody_else(ward):
    for who in all_but("情報公開課"):
        with rolled_back(who), refused(NotPermitted):
            call(ward.versions["submitted"], ward.people[who])


def test_changes_nothing_when_the_history_cannot_be_written(ward):
    version, office = ward.versions["submitted"], ward.people["情報公開課"]
    with trail_breaks():
        call(version, office)


def press_return(ward, reason):
    """The button on the activity's page leads to the review, which has the same button."""
    office = Visitor(ward.people["情報公開課"])
    page = office.open(reverse("view_activity", args=[ward.versions["submitted"].activity_id]))
    for typed in ({}, {"return_reason": reason}):
        (button,) = [button for button in page.buttons() if words_of(button) == "差戻し"]
        page = office.press(page, button, typed)
    return page


def test_page_returns_it_and_the_department_reads_why(ward):
    version = ward.versions["submitted"]
    assert press_return(ward, REASON).status == 200
    page = ward.client("担当").get(reverse("view_activity", args=[version.activity_id]))
    assert "差戻しの理由" in page.content.decode()
    assert REASON in page.content.decode()


def test_page_asks_for_the_reason(ward):
    page = press_return(ward, "　")
    assert page.status == 422
    assert list(page.response.context["review"].errors) == ["return_reason"]
