"""権限表の中身（開示等請求）: the office works on a request, a department sees what it is asked, others nothing."""

from nerima_core.organization.permissions import irreversible_actions
from nerima_core.organization.permissions.grants import EDITS, READS, Grant, Rule, Scope, office, own, page, ward
from nerima_core.organization.roles import Role

OPEN = "open"
DECIDED = "decided"
CLOSED = "closed"
WITHDRAWN = "withdrawn"
DECEASED = "deceased"

# 監査 sees number, days and decision; name and address by a reasoned, recorded unlock.
_SEE = {
    Role.CLERK: own(),
    Role.HEAD: own(),
    **{role: ward() for role in (Role.OFFICE, Role.AUDITOR, Role.SYSTEM)},
}


# Documents are looked for until the decision, and again once a ruling has quashed it.
_SEARCHING = Grant(Scope.WARD, frozenset({OPEN}), besides=Grant(Scope.REDECIDED, frozenset({DECIDED})))
_ASKED = Grant(Scope.OWN, frozenset({OPEN}), besides=Grant(Scope.OWN_REDECIDED, frozenset({DECIDED})))
_SEARCH = {Role.OFFICE: _SEARCHING, Role.SYSTEM: _SEARCHING}
_ANSWER = {Role.CLERK: _ASKED, Role.HEAD: _ASKED, Role.SYSTEM: _SEARCHING}

DISCLOSURES: dict[str, Rule] = {
    "check_redaction": page("墨塗りの検査", Role.CLERK, Role.HEAD, Role.OFFICE, only=READS),
    # Each opens only to who uploaded the file (files.private).
    "view_redaction": page("墨塗りの検査の結果と写し", Role.CLERK, Role.HEAD, Role.OFFICE, only=READS),
    "flatten_copy": page("交付用の写しの作成", Role.CLERK, Role.HEAD, Role.OFFICE, only=READS),
    "copy_page": page("交付用の写しのページ", Role.CLERK, Role.HEAD, Role.OFFICE),
    "request_figures": page("開示等請求の状況", Role.OFFICE, Role.AUDITOR),
    "view_disclosurerequest": Rule("開示等請求の閲覧", _SEE),
    "view_referral": Rule("開示等請求の照会の閲覧", _SEE),
    "receive_request": Rule("開示等請求の受付", office(), reverse="strike_out_request"),
    "strike_out_request": Rule(
        "開示等請求の受付の取消し",
        office(OPEN, DECIDED, WITHDRAWN, DECEASED),
        needs_reason=True,
        final=irreversible_actions.DESTROYED,
    ),
    # Each step that is taken there asks its own rule as well.
    "advance_request": Rule("開示等請求の処理", {Role.HEAD: own(), **office()}, only=EDITS),
    "edit_request": Rule("開示等請求の編集", office(OPEN), only=EDITS),
    "correct_request_day": Rule("請求のあった日の訂正", office(), needs_reason=True, only=EDITS),
    "look_at_requester": Rule("請求者の閲覧", office(), only=READS),
    "unlock_requester": Rule("請求者の閲覧（監査）", {Role.AUDITOR: ward()}, needs_reason=True, only=READS),
    # Letters bear name and address: they are read by whoever works on the request alone.
    "view_letter": Rule("通知書等の閲覧", office()),
    "draft_letter": Rule("通知書等の作成", office(OPEN, DECIDED, CLOSED), reverse="drop_letter"),
    "edit_letter": Rule("通知書等の編集", office(OPEN, DECIDED, CLOSED), only=EDITS),
    "redraft_letter": Rule(
        "通知書等の再作成",
        office(OPEN, DECIDED, CLOSED),
        final="現在の下書きは取りやめとなり、入力した内容は新しい下書きに引き継がれます。",
    ),
    "issue_letter": Rule("通知書等の発出", office(OPEN, DECIDED, CLOSED), final=irreversible_actions.ISSUED),
    "drop_letter": Rule("通知書等の取りやめ", office(), reverse="draft_letter", caution=irreversible_actions.DROPPED),
    "print_letter": Rule("通知書等の印刷", office()),
    "export_letter": Rule("通知書等のWord出力", office()),
    "print_enclosure": Rule("通知書等に同封する用紙の印刷", office()),
    "print_address": Rule("宛名の印刷", office()),
    "print_request_form": Rule("請求書の印刷", office()),
    "export_blank_request_form": page("請求書の用紙のWord出力", Role.CLERK, Role.HEAD, Role.OFFICE),
    "blank_request_form": page("請求書の用紙", Role.CLERK, Role.HEAD, Role.OFFICE),
}

# 照会から決定、実施、審査請求まで. After the end of a request complaints and notices still come.
_RUNNING = office(OPEN, DECIDED)
_AFTERWARDS = office(OPEN, DECIDED, CLOSED)
_HOLDER = {role: own(OPEN, DECIDED, CLOSED) for role in (Role.CLERK, Role.HEAD)}
DISCLOSURES |= {
    # Departments see what they were asked; the course of a request is the office's, and an auditor's without its texts.
    "view_request_outcome": Rule(
        "開示等請求の決定の閲覧", {role: ward() for role in (Role.OFFICE, Role.AUDITOR, Role.SYSTEM)}
    ),
    "referral_list": page("自課への開示等請求の照会の一覧", Role.CLERK, Role.HEAD),
    "refer_request": Rule("所管課への照会", _SEARCH, reverse="remove_referral"),
    "answer_referral": Rule("開示等請求の照会への回答", _ANSWER, reverse="return_referral"),
    # While the department has something to do (disclosures.decisions.services.referring.may_identify).
    "identify_person": Rule("照会の対象者の閲覧", _HOLDER, only=READS),
    "record_remedy": Rule("所管課による訂正・利用停止の実施", _HOLDER | {Role.SYSTEM: ward()}, only=EDITS),
    "record_request_remedy": Rule("照会のない訂正・利用停止の実施", _AFTERWARDS, only=EDITS),
    "return_referral": Rule("照会への回答の差戻し", _SEARCH, reverse="answer_referral"),
    "remove_referral": Rule(
        "所管課への照会の取消し",
        _SEARCH,
        needs_reason=True,
        reverse="refer_request",
        caution=irreversible_actions.REMOVED,
    ),
    "edit_documents": Rule("対象文書の編集", _SEARCH, only=EDITS),
    "draft_decision": Rule("決定案の保存", office(OPEN), only=EDITS),
    "decide_request": Rule("開示等請求の決定", office(OPEN), reverse="remove_outcome"),
    "withdraw_request": Rule("開示等請求の取下げ", office(OPEN), reverse="remove_outcome"),
    "notify_outcome": Rule("決定の通知", _RUNNING, only=EDITS),
    "remove_outcome": Rule(
        "決定の取消し", office(OPEN, DECIDED, WITHDRAWN, DECEASED), needs_reason=True, reverse="decide_request"
    ),
    "revise_outcome": Rule("決定の見直し", _AFTERWARDS, reverse="abandon_revision"),
    "abandon_revision": Rule("決定の見直しの取りやめ", office(OPEN), needs_reason=True, reverse="revise_outcome"),
    "report_authority_loss": Rule("代理人の資格喪失の届出の登録", _RUNNING, reverse="revoke_authority_loss"),
    "revoke_authority_loss": Rule(
        "代理人の資格喪失の届出の取消し",
        office(OPEN, DECIDED, WITHDRAWN),
        needs_reason=True,
        reverse="report_authority_loss",
    ),
    "record_death": Rule("本人の死亡の登録", _RUNNING, reverse="revoke_death"),
    "revoke_death": Rule(
        "本人の死亡の登録の取消し", office(DECIDED, DECEASED), needs_reason=True, reverse="record_death"
    ),
    "ask_third_party": Rule("第三者への意見照会", office(OPEN), reverse="remove_third_party"),
    "reschedule_hearing": Rule("意見照会の期限・送付日の登録", _RUNNING, only=EDITS),
    "answer_third_party": Rule("第三者の意見の登録", _RUNNING, only=EDITS),
    "edit_third_party_address": Rule("第三者の住所の訂正", office(), only=EDITS),
    "tell_third_party": Rule("第三者への開示決定の通知", _RUNNING, only=EDITS),
    "remove_third_party": Rule(
        "第三者への意見照会の取消し",
        _RUNNING,
        needs_reason=True,
        reverse="ask_third_party",
        caution=irreversible_actions.REMOVED,
    ),
    "execute_disclosure": Rule("開示の実施", _RUNNING, reverse="remove_execution"),
    "record_application": Rule("実施の申出の登録", _RUNNING, reverse="remove_application"),
    "remove_application": Rule("実施の申出の取消し", _RUNNING, needs_reason=True, reverse="record_application"),
    "record_payment": Rule("費用の受領・減免・還付の登録", _RUNNING, reverse="remove_payment"),
    "remove_payment": Rule("費用の受領・減免・還付の取消し", _RUNNING, needs_reason=True, reverse="record_payment"),
    "tell_cost": Rule("費用のお知らせの記録", _RUNNING, only=EDITS),
    "print_cost_notice": Rule("費用のお知らせの印刷", _RUNNING),
    "print_receipt": Rule("領収書の印刷", office()),
    "record_request_return": Rule("通知書等または写しの返戻の登録", _AFTERWARDS, reverse="revoke_copy_return"),
    "revoke_copy_return": Rule("写しの返戻の取消し", _RUNNING, needs_reason=True, reverse="record_request_return"),
    "remove_execution": Rule("開示の実施の取消し", _RUNNING, needs_reason=True, reverse="execute_disclosure"),
    "file_appeal": Rule("審査請求の受付", _AFTERWARDS, reverse="remove_appeal"),
    "file_inaction_appeal": Rule("不作為についての審査請求の受付", _AFTERWARDS, reverse="remove_appeal"),
    "join_appeal": Rule("審査請求の参加人の登録", _AFTERWARDS, reverse="remove_participant"),
    "remove_participant": Rule("審査請求の参加人の取消し", _AFTERWARDS, needs_reason=True, reverse="join_appeal"),
    "edit_party_address": Rule("審査請求の関係人の住所の訂正", _AFTERWARDS, only=EDITS),
    "edit_party_agent": Rule("審査請求の代理人の登録", _AFTERWARDS, only=EDITS),
    "notify_party": Rule("審査請求の関係人への通知", _AFTERWARDS, only=EDITS),
    "consult_appeal": Rule("審査請求の諮問", _AFTERWARDS, only=EDITS),
    "report_appeal": Rule("審査請求の答申", _AFTERWARDS, only=EDITS),
    "appeal_report_pdf": Rule("答申書のダウンロード", office()),
    "rule_appeal": Rule("審査請求の裁決", _AFTERWARDS, reverse="undo_appeal_ruling"),
    "undo_appeal_ruling": Rule("裁決の登録の取消し", _AFTERWARDS, needs_reason=True, reverse="rule_appeal"),
    "record_appeal_event": Rule("審理の経過の登録", _AFTERWARDS, reverse="remove_appeal_event"),
    "remove_appeal_event": Rule("審理の経過の取消し", _AFTERWARDS, needs_reason=True, reverse="record_appeal_event"),
    "stay_disclosure": Rule("執行停止", _AFTERWARDS, reverse="remove_appeal_event"),
    "decide_stay": Rule("執行停止の申立てに対する決定", _AFTERWARDS, reverse="remove_appeal_event"),
    "move_appeal_review": Rule("答申の状況を確認する日の変更", _AFTERWARDS, only=EDITS),
    "begin_public_notice": Rule("裁決書の公示送達の開始", _AFTERWARDS, reverse="remove_appeal_event"),
    "complete_public_notice": Rule("裁決書の公示送達の完了", _AFTERWARDS, only=EDITS),
    "lift_stay": Rule("執行停止の解除", _AFTERWARDS, reverse="remove_appeal_event"),
    "withdraw_appeal": Rule("審査請求の取下げ", _AFTERWARDS, reverse="undo_appeal_ruling"),
    "withdraw_consultation": Rule("諮問の取下げの通知", _AFTERWARDS, only=EDITS),
    "redecide_appeal": Rule("裁決に基づく決定", _AFTERWARDS, only=EDITS),
    "remove_appeal": Rule(
        "審査請求の取消し", _AFTERWARDS, needs_reason=True, reverse="file_appeal", caution=irreversible_actions.REMOVED
    ),
    "list_recipients": Rule("訂正した情報の提供先の登録", _AFTERWARDS, reverse="remove_recipient"),
    "tell_recipient": Rule("訂正した情報の提供先への通知", _AFTERWARDS, only=EDITS),
    "remove_recipient": Rule("提供先の取消し", _AFTERWARDS, needs_reason=True, reverse="list_recipients"),
}

# 受付から終了まで: what the office does about every request, whatever is decided.
_NOT_CLOSED = office(OPEN, DECIDED, WITHDRAWN, DECEASED)
DISCLOSURES |= {
    "request_list": Rule("開示等請求の一覧", _SEE),
    "find_requests": Rule("氏名による検索", {Role.OFFICE: ward()}, only=READS),
    "look_list": page("閲覧履歴", Role.AUDITOR),
    "repeat_request": Rule("同一請求者の別の請求の受付", office(), reverse="strike_out_request"),
    "read_request_subject": Rule(
        "請求の内容の閲覧", {Role.CLERK: own(), Role.HEAD: own(), Role.OFFICE: ward(), Role.SYSTEM: ward()}, only=READS
    ),
    # Letters still go out after the closing.
    "edit_requester": Rule("請求者の氏名・住所の編集", office(OPEN, DECIDED, WITHDRAWN, DECEASED, CLOSED), only=EDITS),
    "add_case_note": Rule("対応記録の追加", office(), reverse="remove_case_note"),
    "settle_exposures": Rule("送付・交付済みの情報への対応の登録", office(), only=EDITS),
    "record_own_wish": Rule("本人の意思の確認の登録", office(), reverse="remove_case_note"),
    "remove_case_note": Rule("対応記録の取消し", office(), needs_reason=True, reverse="add_case_note"),
    "record_request_fee": Rule("開示請求の手数料の登録", _NOT_CLOSED, only=EDITS),
    "ask_request_correction": Rule("補正の求め", office(OPEN), reverse="take_back_request_correction"),
    "reschedule_correction": Rule("補正の期限・送付日の登録", office(OPEN), only=EDITS),
    "settle_request_correction": Rule("補正の完了", office(OPEN), only=EDITS),
    "take_back_request_correction": Rule(
        "補正の取消し", office(OPEN), needs_reason=True, reverse="ask_request_correction"
    ),
    "extend_request": Rule("決定の期限の延長", office(OPEN), reverse="take_back_extension"),
    "extend_again": Rule("決定の期限の再延長", office(OPEN), reverse="take_back_extension"),
    "notify_mass": Rule("期限の特例の通知", office(OPEN), reverse="take_back_extension"),
    "take_back_extension": Rule("延長・期限の特例の取消し", office(OPEN), needs_reason=True, reverse="extend_request"),
    "remind_request_ends": Rule("開示等請求の期限の通知", {Role.SYSTEM: ward()}, final=irreversible_actions.SENT),
    "close_request": Rule("開示等請求の終了", _NOT_CLOSED, reverse="reopen_request"),
    "reopen_request": Rule("開示等請求の終了の取消し", office(CLOSED), needs_reason=True, reverse="close_request"),
    "erase_request": Rule("開示等請求の消去", office(CLOSED), final=irreversible_actions.DESTROYED),
    "print_erasure": Rule("消去証明の印刷", {role: ward(CLOSED) for role in (Role.OFFICE, Role.AUDITOR, Role.SYSTEM)}),
}
