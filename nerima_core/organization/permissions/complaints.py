"""Permission rules for complaints (苦情).

The office handles them. An auditor sees their basic data and access log, but not their text. A department sees only
what was referred to it.
"""

from nerima_core.organization.permissions.grants import DEPARTMENT, EDITS, READS, Rule, office, own, ward
from nerima_core.organization.roles import Role

OPEN, ANSWERED, CANCELLED = "open", "answered", "cancelled"


_SEE = {**office(), Role.AUDITOR: ward()}
_NOT_ERASED = office(OPEN, ANSWERED, CANCELLED)
_NOT_CANCELLED = office(OPEN, ANSWERED)

COMPLAINTS: dict[str, Rule] = {
    "complaint_list": Rule("苦情の一覧", _SEE),
    "view_complaint": Rule("苦情の閲覧", _SEE),
    "read_complaint": Rule("苦情の内容の閲覧", _NOT_ERASED, only=READS),
    "look_at_complainant": Rule("申出者の閲覧", _NOT_ERASED, only=READS),
    "receive_complaint": Rule("苦情の受付", office(), reverse="cancel_complaint"),
    "edit_complaint": Rule("苦情の編集", office(OPEN), only=EDITS),
    "edit_complainant": Rule("申出者の編集", office(OPEN), only=EDITS),
    "add_complaint_note": Rule("経過の追加", office(OPEN), reverse="remove_complaint_note"),
    "remove_complaint_note": Rule("経過の取消し", office(OPEN), needs_reason=True, reverse="add_complaint_note"),
    "answer_complaint": Rule("苦情への回答の登録", office(OPEN), reverse="reopen_complaint"),
    "cancel_complaint": Rule("苦情の取消し", office(OPEN), needs_reason=True, reverse="reopen_complaint"),
    "reopen_complaint": Rule("対応の再開", office(ANSWERED, CANCELLED), needs_reason=True, reverse="answer_complaint"),
    "refer_complaint": Rule("苦情の所管課への照会", _NOT_CANCELLED, reverse="cancel_complaint_referral"),
    "view_complaintreferral": Rule("苦情の照会の閲覧", {**dict.fromkeys(DEPARTMENT, own()), **office()}),
    "answer_complaint_referral": Rule(
        "苦情の照会への回答", {**dict.fromkeys(DEPARTMENT, own(OPEN, ANSWERED)), **_NOT_CANCELLED}, only=EDITS
    ),
    "cancel_complaint_referral": Rule(
        "苦情の照会の取消し", _NOT_CANCELLED, needs_reason=True, reverse="refer_complaint"
    ),
    "report_complaint_incident": Rule("苦情からの事故の報告", _NOT_CANCELLED, reverse="cancel_incident"),
    "link_complaint_incident": Rule("苦情と事故の関連付け", _NOT_CANCELLED, only=EDITS),
    "dismiss_complaint_leak": Rule("苦情の報告不要", _NOT_CANCELLED, needs_reason=True, reverse="undo_leak_dismissal"),
    "undo_leak_dismissal": Rule(
        "苦情の報告不要の取消し", _NOT_CANCELLED, needs_reason=True, reverse="dismiss_complaint_leak"
    ),
}
