"""Lets the audit trail be searched by the labels that forms give to fields.

The trail stores the model's label, which can differ: the form's 委託先の名称 is stored as 相手方の名称.
"""

from collections.abc import Iterator
from functools import cache
from typing import Any

from django.db.models import Q
from django.forms import ModelForm
from django.urls import get_resolver

from nerima_core.history.chain import tables


def changed_field(words: str) -> Q:
    """Return a Q object for the indexed changes to a field whose model label or form label contains `words`.

    It also matches changes to the lines of a list field whose name contains `words`.
    """
    found = Q(fields__contains=words)
    for register, stored in sorted({(register, stored) for label, register, stored in _labels() if words in label}):
        found |= Q(register=register) & (Q(fields__startswith=f"{stored}\n") | Q(fields__contains=f"\n{stored}\n"))
    if lists := [register for register, name in _line_models().items() if words in name]:
        found |= Q(register__in=lists)
    return found


def matches_field_label(words: str) -> bool:
    """Return whether any field's model label or form label contains `words`."""
    return any(words in label for label in field_labels())


@cache
def field_labels() -> set[str]:
    stored = {str(field.verbose_name) for history in tables().values() for field in history.tracked_fields}
    stored |= {str(label) for history in tables().values() for label in history.instance_type.TRAIL_LABELS.values()}
    return stored | {label for label, *_ in _labels()} | set(_line_models().values())


@cache
def _line_models() -> dict[str, str]:
    """Return a dict from model label to verbose name, for the models whose rows are the lines of one form field.

    An example is an incident's quantities (件数・人数).
    """
    metas = (history.instance_type._meta for history in tables().values())
    return {
        meta.label_lower: str(meta.verbose_name)
        for meta in metas
        if {"position", "is_removed"} <= {field.name for field in meta.concrete_fields}
    }


@cache
def _labels() -> set[tuple[str, str, str]]:
    """Return (form label, model, model field label) for each ModelForm field whose label differs from the model's."""
    get_resolver().url_patterns  # noqa: B018  imports the views, and so their forms
    return {
        (str(label), form._meta.model._meta.label_lower, str(field.verbose_name))
        for form in _subclasses(ModelForm)
        if form._meta.model is not None
        for field in form._meta.model._meta.concrete_fields
        if field.name in form.base_fields
        for label in (form.base_fields[field.name].label, (form._meta.labels or {}).get(field.name))
        if label and str(label) != str(field.verbose_name)
    }


def _subclasses(base: Any) -> Iterator[Any]:
    for one in base.__subclasses__():
        yield one
        yield from _subclasses(one)
