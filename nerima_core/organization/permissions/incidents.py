"""権限表の中身（事故）: a department reports its own, the office completes; others do not see them."""

from nerima_core.organization.permissions import irreversible_actions
from nerima_core.organization.permissions.grants import DEPARTMENT, EDITS, Grant, Rule, Scope, office, own, page, ward
from nerima_core.organization.roles import Role

REPORTED = "reported"
OPEN = "open"
CLOSED = "closed"
CANCELLED = "cancelled"
_STANDING = (REPORTED, OPEN, CLOSED)

_SEE_ALL = {role: ward() for role in (Role.OFFICE, Role.AUDITOR, Role.SYSTEM)}
_SEE = {Role.CLERK: own(), Role.HEAD: own(), **_SEE_ALL}


# While the office works on the case its department goes on telling what happened.
_OWN = {Role.CLERK: own(REPORTED, OPEN), Role.HEAD: own(REPORTED, OPEN)}
_OWN_OR_OFFICE = {**_OWN, **office(REPORTED, OPEN)}
_ALSO_CLOSED = {**_OWN, **office(REPORTED, OPEN, CLOSED)}
# Whoever was told of an incident is told of its cancellation.
_TELLINGS = {**_OWN, **office(REPORTED, OPEN, CANCELLED)}
# A cancelled incident still withdraws its reports; the services refuse it every other paper.
_PAPERS = office(OPEN, CANCELLED)

INCIDENTS: dict[str, Rule] = {
    "incident_list": Rule("事故の一覧", _SEE),
    "view_incident": Rule("事故の閲覧", _SEE),
    # Each step checks its own permission; a head only approves there.
    "advance_incident": Rule("事故の対応の手順", {Role.HEAD: own(), **office()}, only=EDITS),
    "report_incident": Rule(
        "事故の報告",
        {Role.CLERK: own(), Role.HEAD: own(), Role.OFFICE: ward(), Role.SYSTEM: ward()},
        reverse="cancel_incident",
    ),
    "report_related_incident": Rule("他の実施機関の事故の登録", office(*_STANDING), reverse="cancel_incident"),
    "link_related_incident": Rule("他の実施機関の事故との関連付け", office(*_STANDING), only=EDITS),
    "review_knowing_day": Rule("事故の起算日の確認", office(REPORTED, OPEN), only=EDITS),
    "check_subcontract": Rule("再委託の承諾の確認", office(OPEN, CLOSED), only=EDITS),
    "occurrence_echo": page("発生日の読み取り", *DEPARTMENT, Role.OFFICE),
    "edit_incident": Rule(
        "事故の編集", {Role.CLERK: own(REPORTED), Role.HEAD: own(REPORTED), **office(REPORTED, OPEN)}, only=EDITS
    ),
    "edit_timeline": Rule("経緯の編集", _OWN_OR_OFFICE, only=EDITS),
    "edit_event": Rule("経緯の行の編集", _OWN_OR_OFFICE, only=EDITS),
    "move_event": Rule("経緯の並べ替え", _OWN_OR_OFFICE, only=EDITS),
    "remove_event": Rule("経緯の行の取消し", _OWN_OR_OFFICE, only=EDITS),
    "send_new_facts": Rule("新しい事実の報告", dict.fromkeys((Role.CLERK, Role.HEAD), own(OPEN, CLOSED)), only=EDITS),
    "review_new_facts": Rule("追加の報告の確認", office(OPEN, CLOSED), only=EDITS),
    "waive_update": Rule(
        "続報・再通知を行わない理由の登録", office(OPEN, CLOSED, CANCELLED), needs_reason=True, only=EDITS
    ),
    "edit_tellings": Rule("報告・通知先の登録", _TELLINGS, reverse="remove_telling"),
    "edit_telling": Rule("報告・通知先の編集", _TELLINGS, only=EDITS),
    "remove_telling": Rule("報告・通知先の取消し", _TELLINGS, needs_reason=True, reverse="edit_tellings"),
    "edit_measures": Rule("再発防止策の登録", _ALSO_CLOSED, only=EDITS),
    "edit_measure": Rule("再発防止策の編集", _ALSO_CLOSED, only=EDITS),
    "remove_measure": Rule("再発防止策の取消し", _ALSO_CLOSED, only=EDITS),
    "view_measure": Rule("再発防止策の閲覧", _SEE),
    "report_measure": Rule(
        "再発防止策の完了の報告",
        dict.fromkeys(DEPARTMENT, own(*_STANDING)) | office(*_STANDING),
        only=EDITS,
    ),
    "accept_incident": Rule("事故の受付", office(REPORTED), reverse="undo_incident_acceptance"),
    "undo_incident_acceptance": Rule("事故の受付の取消し", office(OPEN), needs_reason=True, reverse="accept_incident"),
    "answer_duties": Rule(
        "報告義務の判定", {Role.CLERK: own(REPORTED), Role.HEAD: own(REPORTED), **office(REPORTED, OPEN)}, only=EDITS
    ),
    "exempt_notice": Rule("本人通知を行わない理由の登録", office(OPEN), only=EDITS),
    "limit_added_items": Rule("追加した項目に該当しない本人の数の入力", office(OPEN), only=EDITS),
    "settle_severity": Rule("重大事故の判定", office(REPORTED, OPEN, CLOSED), needs_reason=True, only=EDITS),
    "close_incident": Rule("事故の終了", office(OPEN), reverse="reopen_incident"),
    "settle_incident": Rule("事故の確認と終了", office(REPORTED, OPEN), reverse="reopen_incident"),
    "reopen_incident": Rule("事故の終了の取消し", office(CLOSED), needs_reason=True, reverse="close_incident"),
    # The table is the ward's: its numbers run over all departments.
    "incident_year": Rule("事故の年度別一覧", _SEE_ALL),
    "print_incident_year": Rule("事故の年度別一覧の印刷", _SEE_ALL),
    "export_incident_year": Rule("事故の年度別一覧のWord出力", _SEE_ALL),
    "edit_yearly_table": Rule("事故の年度別一覧の編集", office(), only=EDITS),
    "publish_yearly_table": Rule("事故の年度別一覧の公表", office(), reverse="edit_yearly_table"),
    "decide_publication": Rule("事故の公表方法の決定", office(OPEN, CLOSED), only=EDITS),
    "confirm_account": Rule("事故の対外説明の確定", office(OPEN, CLOSED), only=EDITS),
    "confirm_accounts": Rule("事故の対外説明の一括確定", office(OPEN, CLOSED), only=EDITS),
    "publish_incident": Rule("事故の公表", office(OPEN, CLOSED), final=irreversible_actions.PUBLISHED),
    "publish_batch": Rule("事故の一括公表", office(OPEN, CLOSED), final=irreversible_actions.PUBLISHED),
    "post_release": Rule(
        "プレスリリースの公表ページへの掲載", office(REPORTED, OPEN, CLOSED, CANCELLED), reverse="take_down_release"
    ),
    "take_down_release": Rule(
        "プレスリリースの掲載の取りやめ",
        office(REPORTED, OPEN, CLOSED, CANCELLED),
        needs_reason=True,
        reverse="post_release",
    ),
    "cancel_incident": Rule(
        "事故の取消し", office(REPORTED, OPEN), needs_reason=True, reverse="undo_incident_cancellation"
    ),
    "undo_incident_cancellation": Rule(
        "取り消した事故の復元", office(CANCELLED), needs_reason=True, reverse="cancel_incident"
    ),
    "draft_statement": Rule("書類の作成", _PAPERS, reverse="drop_statement"),
    "view_statement": Rule("書類の閲覧", _SEE),
    "print_statement": Rule("書類の印刷", _SEE),
    "export_statement": Rule("書類のWord出力", _SEE),
    "copy_statement": Rule("漏えい等報告の転記", _SEE),
    "edit_statement": Rule("書類の編集", _PAPERS, only=EDITS),
    "complete_statement": Rule("書類の必要事項の入力", _PAPERS, only=EDITS),
    "redraft_section": Rule("書類の項目の再作成", _PAPERS, only=EDITS),
    "reread_statement": Rule("書類の文の読み直し", _PAPERS, only=EDITS),
    "issue_statement": Rule("書類の発出", _PAPERS, final=irreversible_actions.ISSUED),
    "drop_statement": Rule(
        "書類の取りやめ", _PAPERS, needs_reason=True, reverse="draft_statement", caution=irreversible_actions.DROPPED
    ),
}

# 横展開: the office asks; a department sees what it was asked and its own answer, never the case of another.
_READ_SPREADS = {role: ward() for role in (Role.OFFICE, Role.AUDITOR, Role.SYSTEM)}
_ASKED = {role: Grant(Scope.ADDRESSED) for role in DEPARTMENT}
_ASKED_WHILE_OPEN = {role: Grant(Scope.ADDRESSED, frozenset({OPEN})) for role in DEPARTMENT}
INCIDENTS |= {
    "open_spread": Rule("横展開の照会", office(OPEN), final=irreversible_actions.SENT),
    "spread_list": page("横展開の一覧", Role.OFFICE, Role.AUDITOR),
    "view_spread": Rule("横展開の照会の閲覧", _READ_SPREADS),
    "remind_spread": Rule("横展開の督促", office(OPEN), final=irreversible_actions.SENT),
    "close_spread": Rule("横展開の締切り", office(OPEN), reverse="reopen_spread"),
    "move_spread_due": Rule("横展開の回答期限の変更", office(OPEN), needs_reason=True, only=EDITS),
    "reopen_spread": Rule("横展開の締切りの取消し", office(CLOSED), needs_reason=True, reverse="close_spread"),
    "enter_spread_answer": Rule("横展開の回答の入力", office(OPEN), only=EDITS),
    "spread_answer_list": page("自課への横展開の照会の一覧", *DEPARTMENT),
    "view_spreadanswer": Rule("横展開の回答の閲覧", {**_READ_SPREADS, **_ASKED}),
    "answer_spread": Rule("横展開への回答", {**_ASKED_WHILE_OPEN, Role.SYSTEM: ward(OPEN)}, only=EDITS),
    # Also what was found on the last day, after the closing.
    "report_found": Rule("横展開で判明した事故の報告", {**_ASKED, **office()}, reverse="cancel_incident"),
    "link_found": Rule("横展開の回答と事故の関連付け", {**_ASKED, **office()}, only=EDITS),
}
