"""Registers disclosure requests (開示等請求) as a feature that can be switched off."""

from disclosures.models import DisclosureRequest, RequestStatus
from nerima_core.organization.features import Module, register
from nerima_core.organization.permissions import PARTS

_ALWAYS_ON = {"erase_request", "print_erasure", "look_list"}  # still allowed when the feature is off
_NAMES = {"disclosures", "letter", "address-page", "cost-notice", "cost-receipt", "request-form", "requests"}

register(
    Module(
        "requests", "開示等請求", 12, PARTS["disclosures"].keys() - _ALWAYS_ON | _NAMES,
        duty="請求に対して決定する義務（法第82条、第93条、第101条）",
        words="請求 墨塗り 期限の特例",
        open_cases=lambda: [DisclosureRequest.objects.filter(status__in=[RequestStatus.OPEN, RequestStatus.DECIDED])],
    )
)  # fmt: skip
