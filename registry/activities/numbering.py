"""業務登録番号: the next one, and that those given out stay readable when the format changes."""

import re
from typing import Any

from django.core.exceptions import ValidationError

from nerima_core.common import municipality
from nerima_core.common.business_number import BusinessNumberError, parse_as
from nerima_core.organization.models import Department, Ward
from registry.activities.models import Activity, ActivityVersion
from registry.filing.states import ActivityStatus


def require_numbers_fit(sender: Any, ward: Ward, **kwargs: Any) -> None:
    """Receiver of `ward_validating`. Raises ValidationError."""
    numbers = Activity.objects.exclude(number=None).order_by("number").values_list("number", flat=True)
    if unfit := [str(number) for number in numbers if not _fits(str(number), ward.number_format)]:
        message = (
            f"この形式に合わない業務登録番号が{len(unfit):,}件あります（{'、'.join(unfit[:3])}）。"
            "すべてに適合する形式にするか、空欄にしてください。"
        )
        raise ValidationError({"number_format": message})


def _fits(number: str, number_format: str) -> bool:
    try:
        return parse_as(number, number_format).number == number
    except BusinessNumberError:
        return False


def next_number(department: Department) -> str:
    """A free number to propose: after the department's highest, else after the municipality's.

    Empty where none fits the format, and in a municipality that has registered businesses without any number.
    """
    taken = {str(number) for number in Activity.objects.exclude(number=None).values_list("number", flat=True)}
    number_format = municipality.last_read().number_format
    if not taken:
        gives_none = ActivityVersion.objects.filter(status=ActivityStatus.REGISTERED).exists()
        return "" if gives_none else _restarted(number_format) or "1"
    own = taken.intersection(Activity.objects.filter(versions__department=department).values_list("number", flat=True))
    number = max(own or taken, key=lambda one: [int(run) for run in re.findall("[0-9]+", one)])
    # Of several groups of digits the first names the department, so a new one begins a group of its own.
    if not own and len(re.findall("9+", number_format)) > 1:
        first, group, rest = re.split("([0-9]+)", number, maxsplit=1)
        number = first + _after(group) + _restarted(rest)
    while number in taken:
        number = re.sub("[0-9]+(?=[^0-9]*$)", lambda run: _after(run[0]), number)
    return number if _fits(number, number_format) else ""


def _after(digits: str) -> str:
    return str(int(digits) + 1).zfill(len(digits))


def _restarted(text: str) -> str:
    return re.sub("[0-9]+", lambda run: "1".zfill(len(run[0])), text)
