"""手続区分: which routes a record may take, the suggested one first, with reasons (domain §1.10–11, §3.8).

The office decides at the acceptance; nothing here writes.
"""

from collections.abc import Callable
from datetime import date

from django.utils import timezone

from nerima_core.common import regime
from nerima_core.organization import features
from registry.records.models import Ground, RecordVersion
from registry.records.proposals.wording import adapt_to_municipality
from registry.records.sheets.kinds import kind_of
from registry.records.states import Route

_NOTIFY = "法の下では、審議会への一律の諮問は不要です（法第129条）。届出として、受理により手続が完了します。"
_TELL = "審議会に報告します。効力は、期間の初日または適用日からです。"
_ASK = "庁内の管理運営会議に付議します。"
# No source says how an end was dealt with: the office decides.
_NOTIFY_END = "法の下では、審議会への一律の諮問は不要です（法第129条）。終了は届出として扱います。"
_TELL_END = "終了を、審議会に報告します。"
_ASK_END = "終了についても審議会の意見を聴きます。"
_NEW = {Route.NOTIFICATION: _NOTIFY, Route.REPORT: _TELL}
_END = {Route.NOTIFICATION: _NOTIFY_END, Route.REPORT: _TELL_END}
_ASK_BY_KIND = {
    "linkage": "旧条例第17条により、電算結合は審議会に諮問します。",
    "outsourcing": "旧条例第13条により、外部委託は審議会に諮問します。",
}

# Filled by the app above that knows the ward's bodies: whether one is asked about files under the Act.
ASKED_MEETINGS: list[Callable[[date], bool]] = []


def offered_routes(record: RecordVersion, form_date: date) -> dict[Route, str]:
    """The routes open to a record filed on `form_date`, the suggested one first, each with its reason."""
    if not features.is_on("council"):
        return {Route.NOTIFICATION: "届出として、受理により手続が完了します。"}
    by_kind = regime.on(form_date).consults_by_kind
    if record.is_end:
        return {Route.REPORT: _TELL_END, Route.CONSULTATION: _ASK_END} if by_kind else _under_the_act(_END)
    if not kind_of(record).has_grounds:
        return (
            {Route.CONSULTATION: adapt_to_municipality(_ASK_BY_KIND[kind_of(record).code])}
            if by_kind
            else _under_the_act(_NEW)
        )
    if Ground.COUNCIL in record.grounds and (by_kind or _is_anybody_asked()):
        return {Route.CONSULTATION: "根拠が「審議会事項」のため、審議会に諮問します。"}
    if Ground.PREAPPROVED in record.grounds:
        return {Route.REPORT: "事前一括承認基準に該当するため、諮問せずに報告します。効力は適用日からです。"}
    if by_kind:
        return {Route.REPORT: "審議会事項でないため、諮問せずに報告します。"}
    return _under_the_act(_NEW)


def _under_the_act(told: dict[Route, str]) -> dict[Route, str]:
    """`told`, and 諮問 where a meeting of the ward takes it on: a council is told of files, not asked (法129条)."""
    return told | {Route.CONSULTATION: _ASK} if _is_anybody_asked() else told


def _is_anybody_asked() -> bool:
    # A municipality that records 諮問 alone registers no body to ask.
    return not features.is_on("councils") or any(are_asked(timezone.localdate()) for are_asked in ASKED_MEETINGS)


def suggested_route(record: RecordVersion, form_date: date) -> Route:
    """The route that the rules suggest."""
    return next(iter(offered_routes(record, form_date)))
