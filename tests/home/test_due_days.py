"""Every stored day by which something is due is a task's deadline, or is listed with the reason why not."""

import re
from datetime import date

from django.db import models

from nerima_core.common.fields import PartialDateField
from nerima_core.organization.models import User
from nerima_core.web.tasks.registry import sources_for
from tests.home.date_fields import COMPUTED, NO_TASK, PAST
from tests.layers import own_apps

# Bookkeeping of every table, and the half-open period in which a row is in force.
EVERYWHERE = {"created_at", "updated_at", "valid_from", "valid_to"}
SOUNDS_DUE = re.compile(r"due|deadline|_by$|until|期限|予定|希望|まで")


def label_of(field):
    return f"{field.model._meta.label}.{field.name}"


def date_fields():
    return {
        label_of(field): field
        for app in own_apps()
        for model in app.get_models()
        if not hasattr(model, "instance_type")  # a history table
        for field in model._meta.local_fields
        if isinstance(field, models.DateField | PartialDateField) and field.name not in EVERYWHERE
    }


def task_sources():
    """Without those that are only in the calendar."""
    return [source for source in sources_for(User(), date(2026, 6, 1)) if source.actions]


def declared_deadlines():
    for source in task_sources():
        if source.due and source.counts_down and not source.is_computed:
            model = source.rows().model
            for name in source.due.split("__"):
                field = model._meta.get_field(name)
                model = field.related_model
            yield label_of(field)


def past_days():
    return {f"{model}.{name}" for model, names in PAST.items() for name in names.split()}


def test_every_date_field_is_a_tasks_deadline_or_is_listed():
    """A new field that fails here is some source's `due`, or gets its line in tests/home/date_fields.py."""
    assert sorted(date_fields().keys() - {*declared_deadlines(), *COMPUTED, *NO_TASK, *past_days()}) == []


def test_the_lists_name_only_fields_and_sources_that_exist_and_excuse_no_deadline():
    listed = {*COMPUTED, *NO_TASK, *past_days()}
    assert sorted(listed - date_fields().keys()) == []
    assert sorted(listed & {*declared_deadlines()}) == []
    assert set(COMPUTED.values()) - {source.code for source in task_sources()} == set()


def test_no_day_that_is_called_a_deadline_is_listed_as_past():
    past = {label: field for label, field in date_fields().items() if label in past_days()}
    found = [label for label, one in past.items() if SOUNDS_DUE.search(f"{one.verbose_name} {one.name}")]
    assert found == [
        "disclosures.DisclosureRequest.mass_notified_on",  # when the 期限の特例 was notified
        "disclosures.DisclosureRequest.term_entered_on",  # when it was entered
    ]
