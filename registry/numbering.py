"""業務登録番号の形式の変更: the numbers that were given out must stay readable."""

from typing import Any

from django.core.exceptions import ValidationError

from common.business_number import BusinessNumberError, parse_as
from organization.models import Ward
from registry.models import Activity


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
