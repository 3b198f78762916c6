"""A tracked row's constraints are validated as by Django, with only the fields that each of them reads."""

import pytest
from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import models

from nerima_core.history.constraint_validation import constraints_of
from nerima_core.history.models import TrackedWrites
from registry.records.models import LinkageVersion

TRACKED = [model for model in apps.get_models() if issubclass(model, TrackedWrites) and model._meta.constraints]


def test_no_constraint_is_skipped_for_a_field_that_it_is_not_given():
    for tracked in TRACKED:
        for model, constraint, unread in constraints_of(tracked):
            assert unread.isdisjoint(getattr(constraint, "fields", ())), constraint.name
            if constraint.condition:
                assert not constraint._expression_refs_exclude(model, constraint.condition, unread), constraint.name
    checks = [unread for _, one, unread in constraints_of(LinkageVersion) if isinstance(one, models.CheckConstraint)]
    assert checks
    assert all(len(unread) > len(LinkageVersion._meta.fields) / 2 for unread in checks)


def errors_of(validate, row):
    try:
        validate(row)
    except ValidationError as error:
        return error.message_dict
    return {}


@pytest.mark.django_db
@pytest.mark.both_engines
def test_a_blank_row_of_each_model_gets_the_errors_that_django_gives():
    expected = {model: errors_of(models.Model.validate_constraints, model()) for model in TRACKED}
    assert any(expected.values())
    assert {model: errors_of(TrackedWrites.validate_constraints, model()) for model in TRACKED} == expected
