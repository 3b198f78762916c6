"""Rules for the yearly renewal of contracts (年度更新)."""

from nerima_core.organization.permissions import irreversible_actions
from nerima_core.organization.permissions.grants import DEPARTMENT, READS, Rule, own, ward
from nerima_core.organization.permissions.states import AWAITING_HEAD, DRAFT
from nerima_core.organization.roles import Role

_OWN = dict.fromkeys(DEPARTMENT, own())
RENEWALS = {
    "renew_contracts": Rule("年度更新の入力", _OWN, reverse="withdraw_renewal"),
    "view_renewalbatch": Rule("年度更新の閲覧", {**_OWN, Role.OFFICE: ward(), Role.AUDITOR: ward()}, only=READS),
    # The next two actions are buttons on the renewal table and have no page of their own.
    "request_renewal": Rule("年度更新の承認依頼", {Role.CLERK: own(DRAFT)}, reverse="return_renewal"),
    "submit_renewal": Rule("自ら入力した年度更新の承認", {Role.HEAD: own(DRAFT)}, reverse="undo_renewal"),
    "approve_renewal": Rule("年度更新の承認", {Role.HEAD: own(AWAITING_HEAD)}, reverse="undo_renewal"),
    "return_renewal": Rule(
        "年度更新の差戻し", {Role.HEAD: own(AWAITING_HEAD)}, needs_reason=True, reverse="renew_contracts"
    ),
    "withdraw_renewal": Rule(
        "年度更新の取下げ",
        dict.fromkeys(DEPARTMENT, own(DRAFT, AWAITING_HEAD)),
        needs_reason=True,
        reverse="renew_contracts",
        caution=irreversible_actions.DROPPED,
    ),
    "undo_renewal": Rule(
        "年度更新の承認の取消し",
        {Role.HEAD: own("approved"), Role.OFFICE: ward("approved")},
        needs_reason=True,
        reverse="renew_contracts",
    ),
}
