"""A dated setting is changed from a day on: it starts from its present values, and only what was touched changes."""

from datetime import date, timedelta

import pytest
from django.forms.models import model_to_dict
from django.urls import reverse
from django.utils import timezone
from lxml import html

from disclosures.models import FeeSchedule, TermPolicy
from incidents.models import LeakPolicy
from nerima_core.administration.master_data.registry import all_masters
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.edit_effects import Unconfirmed
from nerima_core.organization.models import Role, User, Ward
from nerima_core.organization.services import name_ward
from nerima_privacy.home.first_run.open_settings import open_settings
from registry.file_register.defaults import public_request_office
from registry.file_register.models import FilePolicy
from tests.administration.test_masters import browser
from tests.disclosures.factories import received
from tests.organization.factories import person
from tests.wards import standing_ward
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
APRIL = date(2040, 4, 1)
FILES = "/masters/file-policies/change/"
FEES = "/masters/fee-schedules/change/"


@pytest.fixture
def office():
    name_ward("見本市", actor=SYSTEM)
    Ward.objects.get().store_as(SYSTEM, action="edit_organization", reason="見本", address="見本市旧町1丁目")
    return browser(person(Role.OFFICE))


@pytest.fixture
def fees():
    row = FeeSchedule(sheet_cost=10, payment="現金", valid_from=date(2023, 4, 1))
    return row.save_as(SYSTEM, action="edit_reference")


def served(client, url):
    values = {}
    for name, value in html.fromstring(client.get(url).text).get_element_by_id("page-form").form_values():
        values.setdefault(name, []).append(value)
    return values | {"effective_on": APRIL, "change_reason": "見本の理由"}


def change(client, url, **typed):
    """Return the form's errors."""
    response = client.post(url, served(client, url) | typed)
    if response.status_code == 303:
        return {}
    return response.context["form"].errors


def test_moving_the_counter_shows_its_address_and_decides_nothing_else(office):
    first_link = html.fromstring(office.get(reverse("master_list")).text).xpath("//main//section//a")[0]
    assert first_link.text == "請求の窓口が移転した"
    url = first_link.get("href")
    assert "旧町1丁目" in served(office, url)["request_office"][0]
    assert change(office, url, request_office="見本市新町2丁目") == {}
    assert "旧町1丁目" in public_request_office(APRIL - timedelta(days=1))
    assert public_request_office(APRIL) == "見本市新町2丁目"
    assert FilePolicy.objects.get().publishes_small is None
    assert "file-policies" in [setting.code for setting in open_settings(office.user)]


def test_deciding_on_small_files_needs_a_basis_and_leaves_the_counter_to_the_settings(office):
    assert list(change(office, FILES, publishes_small="False")) == ["basis"]
    assert change(office, FILES, publishes_small="False", basis="見本の要綱") == {}
    assert FilePolicy.objects.values_list("publishes_small", "request_office").get() == (False, "")
    assert "file-policies" not in [setting.code for setting in open_settings(office.user)]


def test_the_publication_of_small_files_must_be_answered(office):
    refused = office.post("/masters/file-policies/new/", {"basis": "見本の要綱", "lock": 0})
    assert (refused.status_code, FilePolicy.objects.exists()) == (422, False)


def test_a_first_row_asks_what_an_unticked_box_would_decide(office):
    url = "/masters/leak-policies/change/"
    assert list(change(office, url, basis="見本の条例")) == ["names_ordinance_care"]
    assert change(office, url, basis="見本の条例", names_ordinance_care="True") == {}
    assert LeakPolicy.objects.get().names_ordinance_care


def test_a_change_before_a_planned_one_asks_whether_it_lasts(office, fees):
    change(office, FEES, sheet_cost=20)
    earlier = {"payment": "納付書", "effective_on": "2039-04-01"}
    assert list(change(office, FEES, **earlier)) == ["later_periods"]
    for answer, payment in (("change", "納付書"), ("keep", "現金")):
        with rolled_back(answer):
            assert change(office, FEES, **earlier, later_periods=answer) == {}
            periods = FeeSchedule.objects.values_list("sheet_cost", "payment", "valid_to")
            assert list(periods) == [(10, "現金", date(2039, 4, 1)), (10, "納付書", APRIL), (20, payment, None)]


@pytest.mark.both_engines
def test_a_change_on_or_after_a_planned_one_keeps_what_that_changes(office, fees):
    change(office, FEES, sheet_cost=20)
    change(office, FEES, payment="納付書")
    change(office, FEES, request_fee=300, effective_on="2041-04-01")
    periods = FeeSchedule.objects.values_list("sheet_cost", "payment", "request_fee")
    assert list(periods) == [(10, "現金", 0), (20, "納付書", 0), (20, "納付書", 300)]


def test_no_change_a_wrong_day_and_a_second_click_add_no_period(office, fees):
    assert "変更した項目がありません" in str(change(office, FEES))
    for day in ("", "R6.2.30", "R5.3.31"):
        assert list(change(office, FEES, sheet_cost=20, effective_on=day)) == ["effective_on"]
    sent = served(office, FEES) | {"sheet_cost": 20}
    from_another_tab = sent | office.tokens_for(FEES)
    assert [office.post(FEES, values).status_code for values in (sent, sent, from_another_tab)] == [303, 303, 422]
    assert FeeSchedule.objects.count() == 2
    assert office.get("/masters/organ-heads/change/").status_code == 403
    assert office.get("/masters/training-kinds/change/").status_code == 404


def test_a_shorter_term_moves_only_the_deadlines_of_requests_from_its_day(office):
    today = timezone.localdate()
    cases = [received(today - timedelta(days=days)) for days in (9, 2)]
    before = [case.due_on for case in cases]
    url = f"/masters/term-policies/change/?row={TermPolicy.objects.as_of(today).get(kind='disclosure').pk}"
    confirmed = Unconfirmed(["開示等請求1件"]).key
    assert change(office, url, days=14, effective_on=today - timedelta(days=5), confirmed=confirmed) == {}
    for case in cases:
        case.refresh_from_db()
    assert cases[0].due_on == before[0]
    assert cases[1].due_on < before[1]


class TestOnTheDemoWard:
    FIRST_ROWS = {
        "organ-heads": {"title": "区長"},
        "second-factor-rules": {"role": Role.AUDITOR, "basis": "見本"},
        "file-policies": {"publishes_small": "True", "basis": "見本"},
        "lead-times": {"days": 14, "basis": "見本"},
        "reminder-days": {"days": 30},
        "response-policies": {"basis": "見本", "telephone": "内線1"},
        "ordinance-holidays": {"name": "見本の日", "month": 8, "day": 6},
        "fee-schedules": {"sheet_cost": 10, "payment": "現金"},
        "counting-policies": {"counted_by": "request"},
        "self-check-items": {"text": "見本"},
    }

    @pytest.fixture(scope="class")
    @classmethod
    def _ward(cls, django_db_setup, django_db_blocker):
        with standing_ward("nerima", django_db_blocker):
            yield

    @pytest.mark.usefixtures("_ward")
    def test_every_dated_setting_changes_in_the_touched_field_alone(self):
        admin = browser(User.objects.get(username="kanri"))
        for code, master in all_masters().items():
            if not master.is_changeable:
                continue
            rows = master.model.objects.filter(valid_to=None)
            if not rows.exists():
                organ = admin.user.assignments.first().department.lineage[-1]
                typed = self.FIRST_ROWS.get(code, {}) | {"organ": organ.pk, "valid_from": "2039-04-01"}
                assert change(admin, master.create_url, **typed) == {}, code
            row = rows.last()
            before = model_to_dict(row, exclude=["id"])
            name = next(name for name in ("basis", "source_note", "name", "days") if name in before)
            touched = {name: type(before[name])(45)}
            assert change(admin, f"{master.change_url}?row={row.pk}", **touched) == {}, code
            row.refresh_from_db()
            assert model_to_dict(row, exclude=["id"]) == before | {"valid_to": APRIL}, code
            assert model_to_dict(rows.latest("pk"), exclude=["id"]) == before | touched | {"valid_from": APRIL}, code


def test_no_change_splits_a_row_by_which_cases_are_counted():
    """Only a `series` tells that a row and its changed copy are the same thing."""
    copied = [master for master in all_masters().values() if master.is_changeable and master.series is None]
    assert [master.code for master in copied if master.model._meta.related_objects] == []
