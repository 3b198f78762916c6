"""A step that was already taken says so and links to its row; only a lack of permission is 403."""

import pytest
from django.apps import apps
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.permissions import RULES
from registry.filing.procedure import transitions
from registry.records.models import RenewalBatch
from tests.forms.served import form_at
from tests.incidents.desk_user import officer_with_policy
from tests.incidents.test_simple_cases import plain
from tests.organization.factories import person
from tests.records import test_renewals as renewals
from tests.records.contracts import requested
from tests.registry.factories import submitted_activity
from tests.visiting import Page, Visitor, words_of
from tests.writes import nothing_written

pytestmark = pytest.mark.django_db


def assert_already_done(response, state, url):
    page = Page("", response)
    assert (page.status, f"現在「{state}」" in response.text, "既に実行済み" in response.text) == (409, True, True)
    assert [button.get("href") for button in page.primary()] == [url]


def second_tab(visitor, url, label="", typed=None):
    first, second = form_at(visitor, url, label), form_at(visitor, url, label)
    assert first.send(typed or {}).status_code == 303
    with nothing_written():
        return second.send(typed or {})


def test_a_second_approval_of_a_renewal_leads_to_it():
    ward = renewals.build()
    url = requested(ward.own, ward.clerk).get_absolute_url()
    response = second_tab(Visitor(ward.head), url)
    assert_already_done(response, RenewalBatch.objects.get().shown_state.label, url)


def test_a_second_closing_of_an_incident_leads_to_it():
    visitor, incident = Visitor(officer_with_policy()), plain()
    account = {"summary": "通知を誤って送付しました。", "cause": "確認が不十分でした。"}
    response = second_tab(visitor, reverse("settle_incident", args=[incident.pk]), typed=account)
    incident.refresh_from_db()
    assert_already_done(response, incident.shown_state.label, incident.get_absolute_url())


def test_the_approval_page_of_an_approved_activity_leads_to_it_but_stays_closed_to_others():
    version = submitted_activity()
    url = reverse("approve_activity", args=[version.pk])
    head = Visitor(person(Role.HEAD, version.department))
    assert_already_done(head.open(url).response, "提出済", reverse("view_activity", args=[version.activity_id]))
    assert Visitor(person(Role.CLERK, version.department)).open(url).status == 403
    assert Visitor(person(Role.HEAD)).open(url).status in (403, 404)


def test_what_was_typed_for_a_late_step_is_given_back_under_its_label():
    version = submitted_activity()
    served = form_at(Visitor(person(Role.OFFICE)), reverse("register_activity", args=[version.pk]), "差戻し")
    transitions.withdraw(version, reason="見本", actor=SYSTEM)
    page = Page("", served.send({"return_reason": "目的を直してください。"}))
    typed = {words_of(term): words_of(term.getnext()) for term in page.root.xpath("//main//dt")}
    assert (page.status, typed["差戻しの理由"]) == (409, "目的を直してください。")


def test_every_visible_row_with_a_state_of_its_own_has_a_page_to_link_to():
    with_state = [model for model in apps.get_models() if hasattr(model, "get_status_display")]
    visible = [model for model in with_state if f"view_{model._meta.model_name}" in RULES]
    assert [model for model in visible if not hasattr(model, "get_absolute_url")] == []
    assert len(visible) > 20
