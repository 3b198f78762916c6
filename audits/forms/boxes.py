"""入力らんの部品 of audits and trainings."""

from typing import Any

from django import forms
from django.db.models import QuerySet
from django.utils import timezone

from common.formfields import WholeDateField
from organization.models import Department
from web.forms import ECHO


def day_box(label: str, **options: Any) -> WholeDateField:
    """A day, with what was understood beside it."""
    return WholeDateField(label=label, widget=forms.TextInput(attrs=ECHO), **options)


def sections_today() -> QuerySet[Department]:
    """The 課 of today, in the order of the ward."""
    rows = Department.objects.sections().as_of(timezone.localdate()).select_related("parent")
    return rows.order_by("parent__name", "name", "pk")
