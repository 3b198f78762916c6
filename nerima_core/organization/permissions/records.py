"""Rules for proposals and their records (案件, 記録票), inquiries and supervision."""

from nerima_core.organization.permissions import irreversible_actions
from nerima_core.organization.permissions.grants import EDITS, READS, STAFF, Grant, Rule, Scope, own, page, ward
from nerima_core.organization.permissions.states import (
    ACCEPTED,
    AWAITING_HEAD,
    CONCLUDED,
    DRAFT,
    LEFT_THE_DEPARTMENT,
    MIGRATED,
    OPEN,
    REJECTED,
    SCHEDULED,
    SETTLED,
    SUBMITTED,
    WAITING,
    WITHDRAWN,
)
from nerima_core.organization.roles import Role

_SEE_PROPOSAL = {
    Role.CLERK: Grant(Scope.OWN_OR_SHARED),
    Role.HEAD: Grant(Scope.OWN_OR_SHARED),
    Role.OFFICE: ward(),
    # A draft withdrawn before it was ever submitted never left its department.
    Role.IT: Grant(Scope.ONCE_SUBMITTED, frozenset(LEFT_THE_DEPARTMENT)),
    Role.SECRETARIAT: ward(*WAITING, *SETTLED, REJECTED),
    Role.AUDITOR: ward(),
    Role.SYSTEM: ward(),
}
# All staff may see records that have been in force. A record of an open proposal is as visible as the proposal.
_SEE_RECORD = {
    **_SEE_PROPOSAL,
    **{role: Grant(Scope.OWN_OR_SHARED, besides=_SEE_PROPOSAL[role]) for role in (Role.IT, Role.SECRETARIAT)},
    Role.ADMIN: Grant(Scope.OWN_OR_SHARED),
}


def _council(*states: str) -> dict[Role, Grant]:
    """Return grants for the office, the council secretariat and the system on all rows in `states`."""
    return {role: ward(*states) for role in (Role.OFFICE, Role.SECRETARIAT, Role.SYSTEM)}


_WRITE = {Role.CLERK: own(DRAFT), Role.HEAD: own(DRAFT)}
# Papers that the department head approved are frozen. Only a paper added after acceptance can be edited later.
_REQUESTED = Grant(Scope.REQUESTED, frozenset(WAITING))
_WRITE_PAPER = {
    **dict.fromkeys(_WRITE, Grant(Scope.OWN, frozenset({DRAFT}), besides=_REQUESTED)),
    **dict.fromkeys((Role.OFFICE, Role.SECRETARIAT), Grant(Scope.SUPPLEMENT, frozenset(WAITING))),
}
_WITH_RESULT = [*WAITING, "decided", "reported"]
_CONDITIONS = {**dict.fromkeys(_WRITE, own(*_WITH_RESULT)), **_council(*_WITH_RESULT)}
_ANSWER_CHECK = {Role.CLERK: own(DRAFT), Role.HEAD: own(DRAFT, AWAITING_HEAD)}
RECORDS = {
    "proposal_list": page("案件の一覧", *[role for role in STAFF if role != Role.ADMIN]),
    "linkage_list": page("電算結合の一覧", only=READS),
    "out_of_purpose_list": page("目的外利用の一覧", only=READS),
    "outsourcing_list": page("外部委託の一覧", only=READS),
    "provision_list": page("外部提供の一覧", only=READS),
    "flow_map": page("情報の流れ"),
    "partner_list": page("相手方の一覧"),
    "view_partner": page("相手方の閲覧"),
    "view_partner_name": page("名称による相手方の閲覧"),
    "create_partner": Rule(
        "相手方の登録",
        {Role.CLERK: ward(), Role.HEAD: ward(), Role.OFFICE: ward(), Role.SYSTEM: ward()},
        reverse="strike_out_partner",
    ),
    "strike_out_partner": Rule(
        "相手方の取消し",
        {Role.CLERK: ward(), Role.HEAD: ward(), Role.OFFICE: ward()},
        needs_reason=True,
        reverse="create_partner",
        caution=irreversible_actions.REMOVED,
    ),
    "edit_partner": Rule("相手方の編集", {Role.CLERK: ward(), Role.HEAD: ward(), Role.OFFICE: ward()}, only=EDITS),
    # Checked when a partner is created, edited or imported, because all departments share its names and address.
    "rename_partner": Rule("相手方の名称・住所の変更", {Role.OFFICE: ward(), Role.SYSTEM: ward()}, only=EDITS),
    "criterion_list": page("審議会事前一括承認基準", only=READS),
    "view_proposal": Rule("案件の閲覧", _SEE_PROPOSAL, only=READS),
    "proposal_history": Rule("案件の履歴の閲覧", _SEE_PROPOSAL, only=READS),
    "view_linkageversion": Rule("電算結合記録票の閲覧", _SEE_RECORD, only=READS),
    "view_outofpurposeuseversion": Rule("目的外利用記録票の閲覧", _SEE_RECORD, only=READS),
    "view_outsourcingversion": Rule("外部委託記録票の閲覧", _SEE_RECORD, only=READS),
    "view_provisionversion": Rule("外部提供記録票の閲覧", _SEE_RECORD, only=READS),
    "record_history": Rule("記録票の履歴の閲覧", _SEE_RECORD, only=READS),
    "print_record": Rule("記録票の印刷", _SEE_RECORD, only=READS),
    "print_records": page("記録票の一括印刷", only=READS),
    "create_proposal": Rule(
        "案件の起案", {Role.CLERK: own(), Role.HEAD: own(), Role.SYSTEM: ward()}, reverse="withdraw_proposal"
    ),
    "find_procedures": page("手続を始める", Role.CLERK, Role.HEAD, reverse="withdraw_proposal"),
    "resume_proposal": Rule("案件の入力の再開", _SEE_PROPOSAL),
    "answer_questions": Rule("質問への回答", _WRITE, only=EDITS),
    "open_sheet": Rule("下書きの記録票の確認", _WRITE),
    "answer_cell": Rule("記録票の欄の変更", _WRITE, only=EDITS),
    "edit_proposal": Rule("案件の編集", {**_WRITE, Role.SYSTEM: ward(DRAFT)}, only=EDITS),
    # The number comes from the municipality's document management system, before or after the decision.
    "number_proposal": Rule(
        "文書番号・保存年限の記入",
        {Role.CLERK: own(), Role.HEAD: own(), Role.OFFICE: ward(*LEFT_THE_DEPARTMENT), Role.SYSTEM: ward()},
        only=EDITS,
    ),
    "filing_text": Rule("起案文", _SEE_PROPOSAL, only=READS),
    "export_filing_text": Rule("起案文のテキスト出力", _SEE_PROPOSAL, only=READS),
    "export_filing_word": Rule("起案文のWord出力", _SEE_PROPOSAL, only=READS),
    "add_record": Rule("記録票の追加", {**_WRITE, Role.SYSTEM: ward(DRAFT)}, reverse="remove_record"),
    "remove_record": Rule("記録票の削除", _WRITE, reverse="undo_record_removal"),
    "discard_buffer": Rule("一時保存の破棄", _WRITE, only=EDITS),
    "edit_record": Rule("記録票の編集", {**_WRITE, Role.SYSTEM: ward(DRAFT)}, only=EDITS),
    "attach_clauses": Rule("特記事項の添付", _WRITE, only=EDITS),
    "remove_clauses": Rule("特記事項の添付の削除", _WRITE, only=EDITS),
    "view_paper": Rule("資料の閲覧", _SEE_PROPOSAL, only=READS),
    "print_paper": Rule("資料の印刷", _SEE_PROPOSAL, only=READS),
    "export_paper": Rule("資料のWord出力", _SEE_PROPOSAL, only=READS),
    "create_paper": Rule("資料の追加", {**_WRITE, Role.SYSTEM: ward(DRAFT)}, reverse="remove_paper"),
    "edit_paper": Rule("資料の編集", {**_WRITE_PAPER, Role.SYSTEM: ward(DRAFT)}, only=EDITS),
    "autosave_paper": Rule("資料の自動保存", _WRITE_PAPER, only=EDITS),
    "discard_paper_buffer": Rule("資料の一時保存の破棄", _WRITE_PAPER, only=EDITS),
    "remove_paper": Rule("資料の削除", _WRITE_PAPER, reverse="create_paper", caution=irreversible_actions.DROPPED),
    "request_paper": Rule("資料の提出依頼", _council(*WAITING), reverse="cancel_paper_request"),
    "cancel_paper_request": Rule("資料の提出依頼の取消し", _council(*WAITING), reverse="request_paper"),
    "supplement_paper": Rule(
        "受理後の資料の追加", {**dict.fromkeys(_WRITE, _REQUESTED), **_council(*WAITING)}, reverse="remove_paper"
    ),
    "submit_papers": Rule("依頼された資料の提出", dict.fromkeys(_WRITE, _REQUESTED), reverse="request_paper"),
    "view_attachment": Rule("添付資料の閲覧", _SEE_PROPOSAL, only=READS),
    "edit_attachment": Rule("添付資料の編集", {**_WRITE_PAPER, Role.SYSTEM: ward(DRAFT)}, only=EDITS),
    "own_attachment": Rule(
        "添付資料の資料専用への変更",
        {**_WRITE_PAPER, Role.SYSTEM: ward(DRAFT)},
        final="他の資料との共有には戻せません。",
    ),
    "attach_policies": Rule("相手方の文書の添付", {**_WRITE_PAPER, Role.SYSTEM: ward(DRAFT)}, only=EDITS),
    "view_checklist": Rule("チェックリストの閲覧", _SEE_PROPOSAL, only=READS),
    "edit_checklist": Rule("チェックリストの記入", {**_WRITE_PAPER, Role.SYSTEM: ward(DRAFT)}, only=EDITS),
    "print_checklist": Rule("チェックリストの印刷", _SEE_PROPOSAL, only=READS),
    "proposal_checks": Rule("提出前の点検の閲覧", _SEE_PROPOSAL, only=READS),
    # The department answers the checks on its proposal. Its head may also do so while the proposal awaits approval.
    "answer_check": Rule("点検への回答（該当なし）", _ANSWER_CHECK, reverse="take_back_answer"),
    "take_back_answer": Rule("点検への回答の取消し", _ANSWER_CHECK, reverse="answer_check"),
    # During a review, whoever may write comments may read them. Afterwards `read_cell_comments` applies.
    "comment_on_proposal": Rule(
        "欄へのコメント", {Role.HEAD: own(AWAITING_HEAD), Role.OFFICE: ward(SUBMITTED)}, only=EDITS
    ),
    "review_proposal": Rule("案件の審査", {Role.HEAD: own(AWAITING_HEAD), Role.OFFICE: ward(SUBMITTED)}, only=EDITS),
    "answer_comments": Rule("コメントへの対応", _WRITE, only=EDITS),
    "keep_templates": Rule("空欄の書式の引継ぎ", {Role.SYSTEM: ward(DRAFT)}, only=EDITS),
    "request_approval": Rule(
        "承認依頼", {Role.CLERK: own(DRAFT), Role.SYSTEM: ward(DRAFT)}, reverse="send_back_proposal"
    ),
    "submit_proposal": Rule("自ら起案した案件の提出", {Role.HEAD: own(DRAFT)}, reverse="return_proposal"),
    "approve_proposal": Rule(
        "課長承認", {Role.HEAD: own(AWAITING_HEAD), Role.SYSTEM: ward(AWAITING_HEAD)}, reverse="return_proposal"
    ),
    "send_back_proposal": Rule(
        "課内での差戻し", {Role.HEAD: own(AWAITING_HEAD)}, needs_reason=True, reverse="request_approval"
    ),
    "confirm_provision": Rule(
        "提供課の確認",
        {
            Role.CLERK: Grant(Scope.PROVIDER, frozenset({SUBMITTED})),
            Role.HEAD: Grant(Scope.PROVIDER, frozenset({SUBMITTED})),
            Role.SYSTEM: ward(SUBMITTED),
        },
        reverse="undo_provider_answer",
    ),
    "object_to_provision": Rule(
        "提供課の異議",
        {
            Role.CLERK: Grant(Scope.PROVIDER, frozenset({SUBMITTED})),
            Role.HEAD: Grant(Scope.PROVIDER, frozenset({SUBMITTED})),
        },
        needs_reason=True,
        reverse="undo_provider_answer",
    ),
    "return_proposal": Rule(
        "差戻し",
        {Role.OFFICE: Grant(Scope.WARD, frozenset({SUBMITTED}), besides=Grant(Scope.DEFERRED, frozenset({ACCEPTED})))},
        needs_reason=True,
        reverse="request_approval",
    ),
    "accept_proposal": Rule(
        "受理", {Role.OFFICE: ward(SUBMITTED), Role.SYSTEM: ward(SUBMITTED)}, reverse="undo_acceptance"
    ),
    # Referral to the council (付議) and its results. A meeting's agenda and outcomes trigger these actions; a decision
    # or report can also be entered by hand.
    "schedule_proposal": Rule("付議", _council(ACCEPTED), reverse="unschedule_proposal"),
    "unschedule_proposal": Rule("付議の取りやめ", _council(SCHEDULED), reverse="schedule_proposal"),
    "report_instead": Rule(
        "諮問から報告への変更", _council(*WAITING), final="諮問できる会議がないため、元の手続区分には戻せません。"
    ),
    "decide_proposal": Rule("審議会の決定の記入", _council(*WAITING), reverse="undo_decision"),
    "report_proposal": Rule("審議会への報告の記入", _council(*WAITING), reverse="undo_decision"),
    "reject_proposal": Rule("審議会の不承認の記入", _council(*WAITING), needs_reason=True, reverse="undo_decision"),
    "undo_decision": Rule(
        "結果の取消し", _council(*WAITING, *CONCLUDED, REJECTED), needs_reason=True, reverse="decide_proposal"
    ),
    "undo_acceptance": Rule(
        "受理の取消し",
        dict.fromkeys((Role.OFFICE, Role.SYSTEM), ward(*WAITING, "notified")),
        needs_reason=True,
        reverse="accept_proposal",
    ),
    "reopen_proposal": Rule(
        "諮問する案件の修正", dict.fromkeys(_WRITE, own(ACCEPTED)), needs_reason=True, reverse="request_approval"
    ),
    "fulfil_conditions": Rule("条件への対応の報告", _CONDITIONS, reverse="undo_fulfilment"),
    "undo_fulfilment": Rule("条件への対応の報告の取消し", _CONDITIONS, needs_reason=True, reverse="fulfil_conditions"),
    "undo_withdrawal": Rule(
        "取下げの取消し",
        {**dict.fromkeys(_WRITE, own("withdrawn")), Role.OFFICE: ward("withdrawn")},
        needs_reason=True,
        reverse="withdraw_proposal",
    ),
    "withdraw_proposal": Rule(
        "取下げ",
        {Role.CLERK: own(*OPEN), Role.HEAD: own(*OPEN), Role.OFFICE: ward(SUBMITTED, *WAITING)},
        needs_reason=True,
        reverse="undo_withdrawal",
    ),
    "revise_record": Rule(
        "記録の変更の起案",
        {
            Role.CLERK: own(*SETTLED, *WAITING),
            Role.HEAD: own(*SETTLED, *WAITING),
            Role.SYSTEM: ward(*SETTLED, *WAITING),
        },
        needs_reason=True,
        reverse="withdraw_proposal",
    ),
    "end_record": Rule(
        "記録の終了の起案",
        {
            Role.CLERK: own(*SETTLED, *WAITING),
            Role.HEAD: own(*SETTLED, *WAITING),
            Role.SYSTEM: ward(*SETTLED, *WAITING),
        },
        needs_reason=True,
        reverse="withdraw_proposal",
    ),
    # Checked against the activity. The office, which abolishes it, may draft the proposal for its department.
    "end_activity_records": Rule(
        "業務の記録の一括終了の起案",
        {Role.CLERK: own("registered"), Role.HEAD: own("registered"), Role.OFFICE: ward("registered")},
        needs_reason=True,
        reverse="withdraw_proposal",
    ),
    "edit_end": Rule("終了の編集", _WRITE, only=EDITS),
    "correct_record": Rule(
        "正誤（決定後の訂正）", {Role.OFFICE: ward(*SETTLED, *WAITING)}, needs_reason=True, only=EDITS
    ),
    "correct_paper": Rule("資料の正誤", {Role.OFFICE: ward(*SETTLED)}, needs_reason=True, only=EDITS),
    # Part of `correct_record` and `correct_paper`: applies the correction to a pending change that copied the error.
    "carry_correction": Rule("変更前の正誤の引継ぎ", {Role.OFFICE: ward(*OPEN)}, needs_reason=True, only=EDITS),
}

# Migration (移行): the office imports the previous register's records, and their departments fill in the gaps.
RECORDS |= {
    "migrate_record": Rule(
        "既存の記録票の登録（移行）", {Role.OFFICE: ward(), Role.SYSTEM: ward()}, reverse="undo_migration"
    ),
    "incomplete_record_list": page("未記入の項目がある記録票の一覧", Role.CLERK, Role.HEAD, Role.OFFICE),
    "complete_record": Rule(
        "移行した記録票の追加入力",
        {Role.CLERK: own(MIGRATED), Role.HEAD: own(MIGRATED), Role.OFFICE: ward(MIGRATED)},
        reverse="undo_completion",
    ),
}

# Inquiries (照会) are visible to those who may see the proposal and are involved in it. In the grants of
# `answer_inquiry`, the "state" is the party whose answer is awaited.
_SEE_INQUIRY = {
    Role.CLERK: Grant(Scope.OWN_OR_SHARED),
    Role.HEAD: Grant(Scope.OWN_OR_SHARED),
    Role.OFFICE: ward(),
    Role.IT: Grant(Scope.TECHNICAL),
    Role.AUDITOR: ward(),
    Role.SYSTEM: ward(),
}
_INQUIRY_PARTIES = {role: _SEE_INQUIRY[role] for role in (Role.CLERK, Role.HEAD, Role.OFFICE, Role.IT)}
_ASK = frozenset([*OPEN, *SETTLED, REJECTED])
INQUIRIES = {
    "ask_inquiry": Rule(
        "照会",
        {
            Role.CLERK: Grant(Scope.OWN_OR_SHARED, _ASK),
            Role.HEAD: Grant(Scope.OWN_OR_SHARED, _ASK),
            Role.OFFICE: ward(SUBMITTED, *WAITING, *SETTLED, REJECTED),
            Role.IT: Grant(Scope.ONCE_SUBMITTED, frozenset([SUBMITTED, *WAITING, *SETTLED, REJECTED])),
        },
        final=irreversible_actions.SENT,
    ),
    "view_inquiry": Rule("照会の閲覧", _SEE_INQUIRY, only=READS),
    "answer_inquiry": Rule(
        "照会への回答",
        {
            Role.CLERK: Grant(Scope.ADDRESSED),
            Role.HEAD: Grant(Scope.ADDRESSED),
            Role.OFFICE: ward("office"),
            Role.IT: Grant(Scope.TECHNICAL, frozenset({"it"})),
        },
        final=irreversible_actions.SENT,
    ),
    # Only the party that made the inquiry may perform these actions. The service checks that.
    "ask_again": Rule("再度の照会", _INQUIRY_PARTIES, final=irreversible_actions.SENT),
    "close_inquiry": Rule("照会の終了", _INQUIRY_PARTIES, reverse="reopen_inquiry"),
    "reopen_inquiry": Rule("照会の終了の取消し", _INQUIRY_PARTIES, needs_reason=True, reverse="close_inquiry"),
}
RECORDS |= INQUIRIES

# Supervision (監督) covers records that are or were in force. It may mention complaints, so not all staff see it.
_SEE_SUPERVISION = {
    Role.CLERK: own(),
    Role.HEAD: own(),
    **{role: ward() for role in (Role.OFFICE, Role.IT, Role.SECRETARIAT, Role.AUDITOR, Role.SYSTEM)},
}
_IN_FORCE = [*SETTLED, *WAITING]
_ATTACH_SUPERVISION = {Role.CLERK: own(), Role.HEAD: own(), Role.OFFICE: ward(), Role.SYSTEM: ward()}
SUPERVISION = {
    "supervision": Rule("監督の記録", _SEE_SUPERVISION),
    "view_supervisionentry": Rule("監督の記録の閲覧", _SEE_SUPERVISION),
    "add_supervision": Rule(
        "監督の記録の追加",
        {
            Role.CLERK: own(*_IN_FORCE),
            Role.HEAD: own(*_IN_FORCE),
            Role.OFFICE: ward(*_IN_FORCE),
            Role.SYSTEM: ward(*_IN_FORCE),
        },
        reverse="correct_supervision",
    ),
    "correct_supervision": Rule(
        "監督の記録の訂正", {Role.CLERK: own(), Role.HEAD: own(), Role.OFFICE: ward()}, needs_reason=True, only=EDITS
    ),
    "attach_supervision_file": Rule("監督の記録への添付", _ATTACH_SUPERVISION, reverse="remove_supervision_file"),
    "remove_supervision_file": Rule(
        "監督の記録の添付の削除", _ATTACH_SUPERVISION, needs_reason=True, reverse="attach_supervision_file"
    ),
    "inspection_list": page("外部委託の実地検査の一覧", Role.CLERK, Role.HEAD, Role.OFFICE, Role.AUDITOR),
    "supervision_list": page("未検証の委託・結合", Role.OFFICE, Role.AUDITOR),
}
RECORDS |= SUPERVISION

# When a record's period ends, its department is asked whether the work continues.
RECORDS["answer_ending"] = Rule(
    "事業の継続の確認", {Role.CLERK: own(*_IN_FORCE), Role.HEAD: own(*_IN_FORCE)}, reverse="undo_ending_answer"
)

# The contract is signed and the data is returned only after acceptance, so these details are entered later.
RECORDS["record_contract"] = Rule(
    "委託の契約内容の登録",
    {Role.CLERK: own(*_IN_FORCE), Role.HEAD: own(*_IN_FORCE), Role.OFFICE: ward(*_IN_FORCE)},
    reverse="undo_contract",
)
RECORDS["refresh_record"] = Rule(
    "記録票への最新の内容の反映",
    {
        **dict.fromkeys((Role.CLERK, Role.HEAD), own(DRAFT, AWAITING_HEAD, SUBMITTED, *_IN_FORCE)),
        Role.OFFICE: ward(SUBMITTED, *_IN_FORCE),
    },
    only=EDITS,
)
RECORDS["confirm_data_categories"] = Rule("取扱いの確認", RECORDS["record_contract"].grants, only=EDITS)

# Later changes to a single record or partner, and the actions that undo them.
_MAINTAIN_PARTNERS = {Role.OFFICE: ward()}


def _provider(*states: str) -> dict[Role, Grant]:
    return dict.fromkeys((Role.CLERK, Role.HEAD), Grant(Scope.PROVIDER, frozenset(states)))


RECORDS |= {
    "withdraw_consent": Rule(
        "提供課の同意の撤回",
        {**_provider(*_IN_FORCE), Role.OFFICE: ward(*_IN_FORCE)},
        needs_reason=True,
        reverse="undo_consent_withdrawal",
    ),
    "undo_consent_withdrawal": Rule(
        "提供課の同意の撤回の取消し",
        {**_provider(SUBMITTED, *_IN_FORCE), Role.OFFICE: ward(SUBMITTED, *_IN_FORCE)},
        needs_reason=True,
        reverse="withdraw_consent",
    ),
    "undo_provider_answer": Rule(
        "提供課の回答の取消し", _provider(SUBMITTED), needs_reason=True, reverse="confirm_provision"
    ),
    "undo_record_removal": Rule(
        "記録票の削除の取消し", dict.fromkeys(_WRITE, own(WITHDRAWN)), needs_reason=True, reverse="remove_record"
    ),
    "undo_ending_answer": Rule(
        "事業の継続の確認への回答の取消し", RECORDS["answer_ending"].grants, needs_reason=True, reverse="answer_ending"
    ),
    "undo_contract": Rule(
        "委託の契約内容の取消し", RECORDS["record_contract"].grants, needs_reason=True, reverse="record_contract"
    ),
    "undo_completion": Rule(
        "移行した記録票の追加入力の取消し",
        RECORDS["complete_record"].grants,
        needs_reason=True,
        reverse="complete_record",
    ),
    "undo_migration": Rule(
        "記録票の移行の取消し", {Role.OFFICE: ward(MIGRATED)}, needs_reason=True, reverse="migrate_record"
    ),
    "succeed_partner": Rule(
        "相手方の合併・承継の登録", _MAINTAIN_PARTNERS, needs_reason=True, reverse="undo_partner_succession"
    ),
    "undo_partner_succession": Rule(
        "相手方の合併・承継の取消し", _MAINTAIN_PARTNERS, needs_reason=True, reverse="succeed_partner"
    ),
    "undo_partner_rename": Rule(
        "相手方の名称の変更の取消し", _MAINTAIN_PARTNERS, needs_reason=True, reverse="edit_partner"
    ),
    "explain_late_filing": Rule(
        "事後届出の理由の入力",
        {
            **dict.fromkeys(_WRITE, own(*OPEN, *CONCLUDED, REJECTED)),
            Role.OFFICE: ward(SUBMITTED, *WAITING, *CONCLUDED, REJECTED),
        },
        only=EDITS,
    ),
}

# A new activity is registered alongside its proposal. Linking a record that has taken effect also requires
# `correct_record`.
_NOT_CLOSED = [*OPEN, *CONCLUDED]
_REGISTER = {Role.CLERK: own(*_NOT_CLOSED), Role.HEAD: own(*_NOT_CLOSED)}
RECORDS["start_registration"] = Rule("案件からの業務登録の起案", _REGISTER, reverse="withdraw_activity")
RECORDS["link_activity"] = Rule(
    "記録票と業務登録の関連付け", {**_REGISTER, Role.OFFICE: ward(*_NOT_CLOSED)}, only=EDITS
)
