"""The address, counter and hours are typed once, for a letter, the ファイル簿 or the public pages."""

import pytest
from django.urls import reverse
from django.utils import timezone

from disclosures.case_page import sender_settings
from disclosures.decisions.services.documents import Found
from disclosures.letters import defaults
from disclosures.letters.blanks import Blank
from disclosures.letters.execution_terms import hours_in
from disclosures.models import ExecutionPolicy
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.public.models import PublicPolicy
from registry.file_register.defaults import starting_values, typed_counter
from tests.disclosures import letters, steps
from tests.disclosures.factories import received
from tests.file_register.factories import published, registered_file
from tests.organization.factories import person
from tests.organization.one_officer import choose_one_officer

pytestmark = pytest.mark.django_db
TODAY = timezone.localdate()


def test_what_a_letter_was_given_serves_a_new_file_and_the_public_pages(client, department):
    choose_one_officer(office="総務課", address="見本町1番地")
    ExecutionPolicy(opens="9時", closes="17時15分", place="1階相談室").save_as(SYSTEM, action="edit_reference")
    office = starting_values(department, TODAY)["request_office"]
    assert office == "見本町 総務課（1階相談室）\n見本町1番地"
    published(file := registered_file(department, request_office=office))
    for url in (reverse("public_request_guide"), reverse("public_entry", args=["files", file.file.token])):
        page = client.get(url).text
        assert "（1階相談室）<br>見本町1番地" in page, url
        assert "開庁日の9時から17時15分まで" in page, url


@pytest.mark.parametrize(
    "typed",
    ["住民課\n〒100-0000 見本町1番地", "（名称）住民課（所在地）〒100-0000 見本町1番地　電話 000-0000"],
)
def test_what_a_file_was_given_serves_the_next_and_once_published_the_guide(client, department, typed):
    choose_one_officer()
    file, guide = registered_file(department, request_office=typed), reverse("public_request_guide")
    assert starting_values(department, TODAY)["request_office"] == typed
    assert typed_counter(TODAY) == ("住民課", "〒100-0000 見本町1番地")
    assert "見本町1番地" not in client.get(guide).text
    published(file)
    assert "見本町1番地" in client.get(guide).text
    registered_file(department, request_office="学務課\n見本町2番地")
    assert (starting_values(department, TODAY)["request_office"], typed_counter(TODAY)) == ("", ("", ""))


def test_what_the_file_and_the_public_pages_were_given_is_proposed_for_the_first_letter(department):
    letters.ward()
    choose_one_officer(address="")
    registered_file(department, request_office="住民課　1階\n見本町1番地")
    PublicPolicy(basis="要綱", request_hours="平日の8時30分から17時まで").save_as(SYSTEM, action="edit_reference")
    letter = letters.drafted(steps.decided(steps.documented(received(), Found("票"))).case)
    known, opens = defaults.Defaults(letter), Blank("時間", "", "時から")
    assert (known.place(), known.of(opens)) == ("住民課　1階", "8時30分")
    assert defaults.new_settings(letter, [(opens, "9時")]) == {"opens": "9時"}
    assert sender_settings.fields_for(person(Role.ADMIN))["address"].initial == "見本町1番地"


def test_hours_are_read_only_where_one_period_is_named():
    assert hours_in("平日の午前8時30分から午後5時まで") == {"opens": "8時30分", "closes": "17時"}
    assert hours_in("９：００～１７：１５") == {"opens": "9時", "closes": "17時15分"}
    assert hours_in("9時から12時まで、13時から17時まで") == hours_in("執務時間内") == {}
