"""業務のらん: the businesses of a file, one a line, by number or by name, as pasted from a column."""

from collections.abc import Iterable
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.db.models import F, Q, QuerySet
from django.utils import timezone

from nerima_core.common.business_number import BusinessNumberError, parse, with_example_lazy
from registry.activities.models import Activity, ActivityVersion
from registry.filing.states import UNDECIDED, FilingStatus


def names_of(activities: Iterable[Activity]) -> dict[int, str]:
    """The newest registered name of each business, else that of its first draft; one statement."""
    named = Q(status=FilingStatus.REGISTERED) | Q(replaces=None)
    versions = ActivityVersion.objects.filter(named, activity__in=list(activities))
    return dict(versions.order_by(F("valid_from").asc(nulls_first=True)).values_list("activity", "name"))


def as_lines(activities: Iterable[Activity]) -> list[str]:
    """The number of each business, its newest name where it has none."""
    activities = list(activities)
    names = names_of(activities)
    return [activity.number or names.get(activity.pk, str(activity)) for activity in activities]


class ActivityLinesField(forms.CharField):
    """利用する業務: cleans to a list of Activity in the order typed, each once.

    Registered businesses, and those of `unregistered`.
    """

    widget = forms.Textarea(attrs={"rows": 3, "class": "in-t"})

    def __init__(self, **kwargs: Any) -> None:
        words = {
            "label": "ファイルを利用する業務",
            "required": False,
            "help_text": with_example_lazy("業務登録番号または業務の名称を、1行に1件入力します。例：1309-14"),
        }
        super().__init__(**words | kwargs)
        self.unregistered = ActivityVersion.objects.none()

    def to_python(self, value: Any) -> list[Activity]:
        """One business a line. ValidationError names every line that is none."""
        lines = [line.strip() for line in str(value or "").splitlines()]
        found: dict[int, Activity] = {}
        faults = []
        for line in dict.fromkeys(filter(None, lines)):
            activity = _find(line) or _find_unregistered(line, self.unregistered)
            if activity is None:
                faults.append(f"「{line[:40]}」という業務は登録されていません。")
            else:
                found[activity.pk] = activity
        if faults:
            raise ValidationError(faults)
        return list(found.values())

    def run_validators(self, value: list[Activity]) -> None:
        """Nothing to check: the texts have become businesses."""

    def validate(self, value: list[Activity]) -> None:
        """A file without a business may be registered."""


def _find(line: str) -> Activity | None:
    """By number in any spelling, else by the whole name of one business in force today or to begin."""
    try:
        return _registered().filter(number=parse(line).number).first()
    except BusinessNumberError:
        named = ActivityVersion.objects.nameable(timezone.localdate()).filter(name=line)
        matches = list(_registered().filter(pk__in=named.values("activity"))[:2])
        return matches[0] if len(matches) == 1 else None


def _find_unregistered(line: str, versions: QuerySet) -> Activity | None:
    """By the name or the number that one first version, still undecided, bears."""
    named = Q(name=line) | Q(number_as_printed=line) | Q(activity__number=line)
    matches = list(versions.filter(named, status__in=UNDECIDED, replaces=None)[:2])
    return matches[0].activity if len(matches) == 1 else None


def _registered() -> Any:
    return Activity.objects.filter(versions__status=FilingStatus.REGISTERED).distinct()
