"""手続: what holds for every step: its states, its people, all or nothing, its page."""

from itertools import product

import pytest
from django.urls import reverse

from nerima_core.organization.rules import NotPermitted
from registry.filing.states import FilingStatus
from tests.file_register.factories import file_in
from tests.file_register.steps import STEPS
from tests.records.cast import all_but
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = pytest.mark.django_db
_rows, ward = shared(lambda: SmallWard(file_in, *FilingStatus.values, with_layouts=True))
each_step = pytest.mark.parametrize(("action", "step"), STEPS.items(), ids=STEPS)


@each_step
def test_is_open_to_its_people_and_leaves_their_names_in_the_trail(action, step, ward):
    for who in step.people:
        with rolled_back(who):
            row = step.take(ward.versions[step.states[0]], ward.people[who]).history.latest()
            assert (row.action, row.actor_name) == (action, ward.people[who].name)


def test_is_refused_from_every_other_state(ward):
    for (action, step), status in product(STEPS.items(), FilingStatus.values):
        if status not in step.states:
            with rolled_back((action, status)), refused(NotPermitted):
                step.take(ward.versions[status], ward.people[step.people[-1]])


def test_is_denied_to_everybody_else(ward):
    for action, step in STEPS.items():
        for who in all_but(*step.people):
            with rolled_back((action, who)), refused(NotPermitted):
                step.take(ward.versions[step.states[0]], ward.people[who])


def test_changes_nothing_when_the_history_cannot_be_written(ward):
    for action, step in STEPS.items():
        for after in range(1, step.writes + 1):
            with rolled_back((action, after)), trail_breaks(after):
                step.take(ward.versions[step.states[0]], ward.people[step.people[-1]])


# 差戻し and 変更 are taken on the sheet: test_sheet_cells.py.
FORMS = {action: step for action, step in STEPS.items() if not action.startswith(("return_", "revise_"))}


@pytest.mark.parametrize(("action", "step"), FORMS.items(), ids=FORMS)
def test_page_says_what_is_missing_and_takes_the_step(action, step, ward):
    version = ward.versions[step.states[0]]
    client, url = ward.client(step.people[-1]), reverse(action, args=[version.pk])
    if step.sent:
        answer = client.post(url, {})
        assert answer.status_code == 422
        assert set(answer.context["form"].errors) == set(step.sent)
    assert client.post(url, step.sent).status_code == 303
    assert version.file.versions.latest("pk").history.latest().action == action


def test_page_asks_its_people_and_is_forbidden_or_missing_for_everybody_else(ward):
    for who in ward.people:
        client = ward.client(who)
        for action, step in STEPS.items():
            version = ward.versions[step.states[0]]
            answer = client.get(reverse(action.replace("return_", "review_"), args=[version.pk]))
            if who in step.people:
                assert (answer.status_code, version.name in answer.text) == (200, True), (action, who)
            elif (action, who) == ("return_personal_file", "課長"):  # whose review is over
                assert answer.status_code == 409
            else:
                assert answer.status_code in (403, 404), (action, who)
