"""請求の種類: what a person may ask of the ward, under the ordinance until 2023-03-31 and under the Act since."""

from datetime import date

from django.db.models import TextChoices

from nerima_core.common import regime
from nerima_core.common.regime import Regime

ACT_BEGINS = min(rules.first for rules in regime.TABLE if rules.first and rules.regime == Regime.ACT)


class RequestKind(TextChoices):
    """請求の種類."""

    DISCLOSURE = "disclosure", "開示請求"
    CORRECTION = "correction", "訂正請求"
    DELETION = "deletion", "削除請求"
    STOP_USE = "stop_use", "目的外利用の中止請求"
    STOP_PROVISION = "stop_provision", "外部提供の中止請求"
    SUSPENSION = "suspension", "利用停止請求"


# Which requests each regime knows (domain §3.6; 表2 of the 運用状況).
KINDS = {
    Regime.ORDINANCE: (
        RequestKind.DISCLOSURE,
        RequestKind.CORRECTION,
        RequestKind.DELETION,
        RequestKind.STOP_USE,
        RequestKind.STOP_PROVISION,
    ),
    Regime.ACT: (RequestKind.DISCLOSURE, RequestKind.CORRECTION, RequestKind.SUSPENSION),
}


def kinds_on(day: date) -> tuple[RequestKind, ...]:
    """請求の種類 that one may file on a day."""
    return KINDS[regime.on(day).regime]
