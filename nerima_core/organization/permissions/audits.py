"""権限表の中身（監査・研修）: the office and 監査 plan and settle, whoever audits writes, a department puts right."""

from nerima_core.organization.permissions import irreversible_actions
from nerima_core.organization.permissions.grants import (
    DEPARTMENT,
    EDITS,
    READS,
    STAFF,
    Grant,
    Rule,
    Scope,
    own,
    page,
    ward,
)
from nerima_core.organization.roles import Role

PLANNED = "planned"
SETTLED = "settled"
DROPPED = "dropped"
OPEN = "open"
REPORTED = "reported"
DRAFT = "draft"


def _desk(*states: str) -> dict[Role, Grant]:
    return {role: ward(*states) for role in (Role.OFFICE, Role.AUDITOR, Role.SYSTEM)}


# A department sees its own audits and those that its people carry out.
_SEE = {**{role: Grant(Scope.OWN_OR_SHARED) for role in DEPARTMENT}, **_desk()}
_CARRIED_OUT = Grant(Scope.ADDRESSED, frozenset({PLANNED, SETTLED, DROPPED}))
# The result of its own audit it sees once that is settled. So does the office, which audits.visibility decides.
_SEE_RESULT = {
    **{role: Grant(Scope.OWN, frozenset({SETTLED}), besides=_CARRIED_OUT) for role in DEPARTMENT},
    **_desk(),
}


def _team(state: str) -> dict[Role, Grant]:
    """Whoever carries out the audit, also people of other departments (相互監査)."""
    return {**{role: Grant(Scope.ADDRESSED, frozenset({state})) for role in DEPARTMENT}, **_desk(state)}


AUDITS: dict[str, Rule] = {
    "audit_list": page("監査の一覧", *DEPARTMENT, Role.OFFICE, Role.AUDITOR),
    "view_audit": Rule("監査の閲覧", _SEE),
    "print_audit": Rule("監査結果の印刷", _SEE_RESULT),
    "audit_precheck": Rule("監査の事前点検", _SEE),
    "plan_audit": Rule("監査の計画", _desk(), reverse="drop_audit"),
    "edit_audit": Rule("監査の計画の編集", _desk(PLANNED), only=EDITS),
    "name_auditor": Rule("監査員の指名", _desk(PLANNED), only=EDITS),
    "remove_auditor": Rule("監査員の取消し", _desk(PLANNED), only=EDITS),
    "answer_audit": Rule("監査の結果の記入", _team(PLANNED), only=EDITS),
    "attach_audit_evidence": Rule("確認資料の写しの添付", _team(PLANNED), only=EDITS),
    "add_finding": Rule("指摘事項の記入", _team(PLANNED), reverse="withdraw_finding"),
    "settle_audit": Rule("監査の結果の確定", _desk(PLANNED), reverse="reopen_audit"),
    "reopen_audit": Rule("監査の結果の確定の取消し", _desk(SETTLED), needs_reason=True, reverse="settle_audit"),
    "drop_audit": Rule(
        "監査の取りやめ", _desk(PLANNED), needs_reason=True, reverse="plan_audit", caution=irreversible_actions.DROPPED
    ),
    "finding_list": page("指摘事項の一覧", *DEPARTMENT, Role.OFFICE, Role.AUDITOR),
    "view_auditfinding": Rule("指摘事項の閲覧", _SEE),
    "print_improvement": Rule("改善報告の印刷", _SEE),
    "edit_finding": Rule("指摘事項の編集", _team(OPEN), only=EDITS),
    "withdraw_finding": Rule(
        "指摘事項の取消し",
        _desk(OPEN, REPORTED),
        needs_reason=True,
        reverse="add_finding",
        caution=irreversible_actions.REMOVED,
    ),
    "move_finding_due": Rule("改善の期限の変更", _desk(OPEN), needs_reason=True, only=EDITS),
    "report_improvement": Rule(
        "改善の報告", {**{role: own(OPEN) for role in DEPARTMENT}, **_desk(OPEN)}, reverse="return_improvement"
    ),
    "confirm_improvement": Rule("改善の確認", _desk(REPORTED), reverse="undo_improvement_confirmation"),
    "undo_improvement_confirmation": Rule(
        "改善の確認の取消し", _desk("done"), needs_reason=True, reverse="confirm_improvement"
    ),
    "return_improvement": Rule("改善の報告の差戻し", _desk(REPORTED), needs_reason=True, reverse="report_improvement"),
}

AUDITS |= {
    "rotation_list": page("中期監査計画", *DEPARTMENT, Role.OFFICE, Role.AUDITOR),
    "view_auditrotation": Rule("中期監査計画の閲覧", _desk()),
    "plan_rotation": Rule("中期監査計画の作成", _desk(), reverse="cancel_rotation"),
    "assign_turn": Rule("監査の割当年度の変更", _desk(), needs_reason=True, only=EDITS),
    "cancel_rotation": Rule("中期監査計画の取消し", _desk(), needs_reason=True, reverse="restore_rotation"),
    "restore_rotation": Rule("中期監査計画の復元", _desk(), needs_reason=True, reverse="cancel_rotation"),
}

_READ_PAPERS = {role: ward() for role in (Role.OFFICE, Role.SECRETARIAT, Role.AUDITOR, Role.SYSTEM)}
_WRITE_PAPERS = {Role.OFFICE: ward(DRAFT), Role.SYSTEM: ward(DRAFT)}
AUDITS |= {
    "draft_audit_paper": Rule(
        "監査の資料の作成", {Role.OFFICE: ward(), Role.SYSTEM: ward()}, reverse="drop_audit_paper"
    ),
    "view_auditpaper": Rule("監査の資料の閲覧", _READ_PAPERS),
    "print_audit_paper": Rule("監査の資料の印刷", _READ_PAPERS),
    "edit_audit_paper": Rule("監査の資料の編集", _WRITE_PAPERS, only=EDITS),
    "issue_audit_paper": Rule("監査の資料の発出", _WRITE_PAPERS, final=irreversible_actions.ISSUED),
    "drop_audit_paper": Rule(
        "監査の資料の取りやめ",
        _WRITE_PAPERS,
        needs_reason=True,
        reverse="draft_audit_paper",
        caution=irreversible_actions.DROPPED,
    ),
}

_RECORD_TRAINING = {**{role: own() for role in DEPARTMENT}, Role.OFFICE: ward(), Role.SYSTEM: ward()}
# What one department has done, another may do too.
AUDITS |= {
    "training_list": page("研修の一覧"),
    "view_training": Rule("研修の閲覧", {role: ward() for role in [*STAFF, Role.SYSTEM]}),
    "record_training": Rule("研修の記録", _RECORD_TRAINING, reverse="cancel_training"),
    "edit_training": Rule("研修の記録の編集", _RECORD_TRAINING, only=EDITS),
    "cancel_training": Rule(
        "研修の記録の取消し",
        _RECORD_TRAINING,
        needs_reason=True,
        reverse="record_training",
        caution=irreversible_actions.REMOVED,
    ),
}

# The trail is held against its chain by the worker each night; the office and 監査 may ask for it, and are told.
_TRAIL = {role: ward() for role in (Role.OFFICE, Role.AUDITOR, Role.SYSTEM)}
AUDITS |= {
    "trail_check_list": page("履歴の検証の一覧", Role.OFFICE, Role.AUDITOR),
    "view_trailcheck": Rule("履歴の検証の結果の閲覧", _TRAIL),
    "check_trail": Rule("履歴の検証", _TRAIL, only=READS),
    # 変更の記録: the whole trail, for whoever audits and for nobody else.
    "change_list": page("変更履歴", Role.AUDITOR),
    "role_list": page("役割の一覧", Role.AUDITOR),
    "recorded_changes": page("記録別の変更履歴の閲覧", Role.AUDITOR),
    "unusual_changes": page("通常と異なる操作", Role.AUDITOR),
    "change_evidence": page("変更履歴の証拠ファイル", Role.AUDITOR),
    "record_evidence": page("記録別の変更履歴の証拠ファイル", Role.AUDITOR),
}
