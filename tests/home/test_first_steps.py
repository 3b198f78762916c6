"""はじめての設定: a new ward is led from an empty database to its registers."""

from datetime import date

import pytest
from django.urls import reverse

from disclosures.models import Ground, TermPolicy
from home.first_steps import STEPS, left_for, states
from incidents.models import CauseCode, IncidentKind
from organization.models import DepartmentKind, Role, Ward
from organization.services import save_ward
from tests.incidents.factories import IncidentKindFactory
from tests.organization.factories import OrganFactory, person
from tests.registry.factories import registered_activity

pytestmark = pytest.mark.django_db
HOME, PAGE = "home", "first_steps"


def test_the_administrator_of_an_empty_database_is_led_to_each_step_and_the_page_opens(client):
    admin = person(Role.ADMIN, OrganFactory(kind=DepartmentKind.ORGAN))
    client.force_login(admin)
    assert reverse(PAGE) in client.get(reverse(HOME)).content.decode()
    page = client.get(reverse(PAGE)).content.decode()
    for step in STEPS:
        assert f'href="{step.url}"' in page
        assert client.get(step.url).status_code == 200


def test_what_is_done_is_ticked_and_what_others_do_has_no_button(client):
    officer = person(Role.OFFICE)
    registered_activity()
    done = {state.step.code for state in states(officer) if state.is_done}
    assert done == {"departments", "users", "activities"}
    client.force_login(officer)
    page = client.get(reverse(PAGE)).content.decode()
    assert "管理者が行います" in page  # the ward's name
    assert left_for(officer) == len(STEPS) - 3
    assert left_for(person(Role.CLERK)) == 0
    assert not Ward.objects.exists()


def is_done(user, code):
    return next(state.is_done for state in states(user) if state.step.code == code)


@pytest.mark.both_engines
def test_one_button_gives_the_forms_their_choices_once_and_leaves_the_wards_own(client):
    officer, own = person(Role.OFFICE), IncidentKindFactory()
    client.force_login(officer)
    assert not is_done(officer, "choices")
    for _click in range(2):
        assert client.post(reverse("starting_choices")).status_code == 303
    assert is_done(officer, "choices")
    assert list(IncidentKind.objects.all()) == [own]
    assert Ground.objects.filter(code="78-1-2").count() == 1
    assert CauseCode.objects.first().source_note.startswith("見本")
    assert "個人番号カード" in client.get(reverse("receive_request")).text


def test_the_municipality_is_asked_for_until_it_has_an_address_and_a_telephone():
    admin, ward = person(Role.ADMIN), Ward(name="見本市")
    for name, done in (("address", False), ("telephone", True)):
        setattr(ward, name, "見本")
        save_ward(ward, actor=admin)
        assert is_done(admin, "ward") is done


def test_the_acts_terms_are_offered_kind_by_kind_and_a_day_is_typed_as_everywhere(client):
    officer, url = person(Role.OFFICE), reverse("admin:disclosures_termpolicy_add")
    client.force_login(officer)
    for _kind in range(3):
        assert not is_done(officer, "terms")
        offered = {box.name: box.value() for box in client.get(url).context["adminform"].form if box.value()}
        assert client.post(url, offered | {"valid_from": "R5.4.1"}).status_code == 302
    assert is_done(officer, "terms")
    assert set(TermPolicy.objects.values_list("days", "extension_days", "valid_from")) == {(30, 30, date(2023, 4, 1))}
