"""Suggests the next activity number (業務登録番号), and checks that existing numbers fit a changed format."""

import re
from typing import Any

from django.core.exceptions import ValidationError

from nerima_core.common import municipality
from nerima_core.common.business_number import BusinessNumberError, parse_as
from nerima_core.organization.models import Department, Ward
from registry.activities.models import Activity, ActivityVersion
from registry.filing.states import FilingStatus


def require_numbers_fit(sender: Any, ward: Ward, **kwargs: Any) -> None:
    """Raise ValidationError if an existing activity number does not fit the municipality's number format.

    This is a receiver of the `ward_validating` signal.
    """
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
    """Suggest an activity number: the first free one after the department's highest, else the municipality's.

    If the format has several groups of digits, a department without numbers starts a new first group. Return "" if the
    number would not fit the format, or if the municipality has registered activities but numbers none of them.
    """
    taken = {str(number) for number in Activity.objects.exclude(number=None).values_list("number", flat=True)}
    number_format = municipality.last_read().number_format
    if not taken:
        gives_none = ActivityVersion.objects.filter(status=FilingStatus.REGISTERED).exists()
        return "" if gives_none else _restarted(number_format) or "1"
    own = taken.intersection(Activity.objects.filter(versions__department=department).values_list("number", flat=True))
    number = max(own or taken, key=lambda one: [int(run) for run in re.findall("[0-9]+", one)])
    # With several groups of digits, the first identifies the department, so a new department starts its own group.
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
