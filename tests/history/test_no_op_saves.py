"""Within a request, an edit that changes nothing writes no history, unless another row changes."""

import uuid

import pytest

from nerima_core.history import bulk, no_op_saves
from nerima_core.history.actions import Effect
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.permissions import RULES, save_only_actions
from registry.records.models import Partner
from tests.writes import nothing_written

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines, pytest.mark.quick]


def new(name):
    return Partner(name=name, token=uuid.uuid4())


@pytest.fixture
def partner():
    return new("見本商事").save_as(SYSTEM, action="create_partner")


def save(row, action="edit_partner", **values):
    row.check_lock(row.lock)
    return row.store_as(SYSTEM, action=action, **values)


def test_it_writes_nothing_and_the_row_keeps_its_lock(partner):
    with nothing_written(), no_op_saves.watching():
        assert save(partner).lock == 0


@pytest.mark.parametrize(
    "change",
    [
        lambda: new("見本工業").save_as(SYSTEM, action="create_partner"),
        lambda: bulk.create_all_as([new("見本工業")], SYSTEM, action="create_partner"),
    ],
    ids=["one row", "in bulk"],
)
def test_it_is_written_once_another_row_changes(partner, change):
    with no_op_saves.watching():
        save(partner)
        change()
    assert (partner.lock, Partner.objects.get(pk=partner.pk).lock, partner.history.count()) == (1, 1, 2)


def test_a_later_change_of_the_same_row_counts_the_lock_and_is_one_entry(partner):
    with no_op_saves.watching():
        save(partner)
        Partner.objects.get().store_as(SYSTEM, action="edit_partner", name="見本物産")
    assert (Partner.objects.get().lock, partner.history.count()) == (1, 2)


@pytest.mark.parametrize("action", ["confirm_data_categories", "refresh_record", "edit_yearly_table"])
def test_a_deliberate_act_always_leaves_its_entry(partner, action):
    with no_op_saves.watching():
        save(partner, action)
    assert partner.history.count() == 2


def test_each_action_named_as_a_save_is_one():
    assert all(
        save_only_actions.effect_of(action, RULES[action]) is Effect.SAVE for action in save_only_actions._OTHERS
    )
