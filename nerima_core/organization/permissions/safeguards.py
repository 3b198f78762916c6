"""Rules for the safeguards (安全管理措置): the office plans and reminds, each department records its own."""

from nerima_core.organization.permissions import irreversible_actions
from nerima_core.organization.permissions.grants import DEPARTMENT, EDITS, Grant, Rule, office, own, page, ward
from nerima_core.organization.permissions.states import DRAFT, SUBMITTED
from nerima_core.organization.roles import Role

_AWAITING, _OPEN, _REPORTED, _DONE = "awaiting_head", "open", "reported", "done"


def _department(*states: str) -> dict[Role, Grant]:
    return {**{role: own(*states) for role in DEPARTMENT}, Role.SYSTEM: ward(*states)}


_WRITE = _department() | office()
_READ = _WRITE | {Role.AUDITOR: ward()}
_READ_ALL = office() | {Role.AUDITOR: ward()}

SAFEGUARDS: dict[str, Rule] = {
    "safeguard_board": Rule("安全管理措置の実施状況", _READ),
    "safeguard_department": Rule("課の安全管理措置", _READ),
    "safeguard_report": Rule("定期報告の下書き", _READ_ALL),
    "print_safeguard_evidence": Rule("安全管理措置の実施記録の印刷", _READ),
    "plan_safeguards": Rule("安全管理措置の計画と期限", office(), only=EDITS),
    "remind_safeguards": Rule("安全管理措置の督促", office(), final=irreversible_actions.SENT),
    "close_safeguards": Rule("安全管理措置の年度の締切り", office(), reverse="reopen_safeguards"),
    "reopen_safeguards": Rule("安全管理措置の締切りの取消し", office(), needs_reason=True, reverse="close_safeguards"),
    # The roster
    "designation_list": Rule("責任者・担当者の名簿", _READ),
    "view_designation": Rule("責任者・担当者の指定の閲覧", _READ),
    "print_designations": Rule("指定書の印刷", _READ),
    "designate_staff": Rule("責任者・担当者の指定", _WRITE, reverse="cancel_designation"),
    "edit_designation": Rule("指定の編集・解除", _WRITE, only=EDITS),
    "cancel_designation": Rule("指定の取消し", _WRITE, needs_reason=True, reverse="designate_staff"),
    # Training
    "trainee_list": Rule("研修の受講状況", _READ),
    "view_course": page("研修の計画の閲覧", *_READ),
    "plan_course": Rule("研修の計画", office(), reverse="cancel_course"),
    "edit_course": Rule("研修の計画の編集", office(), only=EDITS),
    "cancel_course": Rule("研修の計画の取消し", office(), needs_reason=True, reverse="plan_course"),
    "view_courseattendance": Rule("受講記録の閲覧", _READ),
    "import_attendance": Rule("受講記録の取込み", office(), reverse="cancel_attendance"),
    "record_attendance": Rule("受講の登録", _WRITE, reverse="cancel_attendance"),
    "cancel_attendance": Rule("受講記録の取消し", _WRITE, needs_reason=True, reverse="record_attendance"),
    # Self-checks
    "self_check_list": Rule("自己点検の一覧", _READ),
    "view_selfcheck": Rule("自己点検票の閲覧", _READ),
    "answer_self_check": Rule("自己点検の回答", _department(DRAFT), only=EDITS),
    "submit_self_check": Rule("自己点検の承認依頼", _department(DRAFT), reverse="return_self_check"),
    "approve_self_check": Rule(
        "自己点検の承認", {Role.HEAD: own(_AWAITING), Role.SYSTEM: ward(_AWAITING)}, reverse="return_self_check"
    ),
    "return_self_check": Rule(
        "自己点検の差戻し",
        _department(_AWAITING) | office(_AWAITING, SUBMITTED),
        needs_reason=True,
        reverse="submit_self_check",
    ),
    "remedy_list": Rule("自己点検の改善事項の一覧", _READ),
    "view_selfcheckanswer": Rule("自己点検の改善事項の閲覧", _READ),
    "report_remedy": Rule("自己点検の改善の報告", _department(_OPEN) | office(_OPEN), reverse="return_remedy"),
    "confirm_remedy": Rule("自己点検の改善の確認", office(_REPORTED), reverse="return_remedy"),
    "return_remedy": Rule(
        "自己点検の改善の報告の差戻し", office(_REPORTED, _DONE), needs_reason=True, reverse="report_remedy"
    ),
    "move_remedy_due": Rule("自己点検の改善の期限の変更", office(_OPEN), needs_reason=True, only=EDITS),
    # Log reviews
    "log_period_list": Rule("ログの点検の状況", _READ),
    "log_review_list": Rule("ログの点検の記録の一覧", _READ),
    "view_loggedsystem": Rule("ログを点検するシステムの閲覧", _READ),
    "view_logreview": Rule("ログの点検の記録の閲覧", _READ),
    "record_log_review": Rule("ログの点検の記録", _WRITE, reverse="cancel_log_review"),
    "edit_log_review": Rule("ログの点検の記録の編集", _WRITE, only=EDITS),
    "cancel_log_review": Rule("ログの点検の記録の取消し", _WRITE, needs_reason=True, reverse="record_log_review"),
    "dismiss_log_anomaly": Rule("ログの異常の報告不要", office(), needs_reason=True, reverse="undo_anomaly_dismissal"),
    "undo_anomaly_dismissal": Rule(
        "ログの異常の報告不要の取消し", office(), needs_reason=True, reverse="dismiss_log_anomaly"
    ),
    "link_log_incident": Rule("ログの異常と事故の関連付け", _WRITE, only=EDITS),
    "report_log_incident": Rule("ログの異常からの事故の報告", _WRITE, reverse="cancel_incident"),
}
