"""Rules for activities (業務登録) and personal information files (個人情報ファイル)."""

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
from nerima_core.organization.permissions.states import (
    AWAITING_HEAD,
    DRAFT,
    SUBMITTED,
    WITHDRAWN,
)
from nerima_core.organization.roles import Role

_SEE_ACTIVITY = {
    **{role: Grant(Scope.OWN_OR_SHARED) for role in [*DEPARTMENT, Role.IT, Role.SECRETARIAT, Role.ADMIN]},
    Role.OFFICE: ward(),
    Role.AUDITOR: ward(),
    Role.SYSTEM: ward(),
}
# The office may withdraw a submitted filing, but not a department's draft.
_WITHDRAW = {
    Role.CLERK: own(DRAFT, AWAITING_HEAD, SUBMITTED),
    Role.HEAD: own(DRAFT, AWAITING_HEAD, SUBMITTED),
    Role.OFFICE: ward(SUBMITTED),
    Role.SYSTEM: ward(DRAFT, AWAITING_HEAD, SUBMITTED),
}
_ANSWER = {Role.CLERK: own(DRAFT), Role.HEAD: own(DRAFT), Role.OFFICE: ward(DRAFT)}
_APPROVE = {Role.HEAD: own(AWAITING_HEAD), Role.SYSTEM: ward(AWAITING_HEAD)}
_RETURN = {Role.HEAD: own(AWAITING_HEAD), Role.OFFICE: ward(SUBMITTED)}
_REQUEST_END = {Role.CLERK: own("registered"), Role.HEAD: own("registered")}
_UNDO_WITHDRAWAL = {
    Role.CLERK: own(WITHDRAWN),
    Role.HEAD: own(WITHDRAWN),
    Role.OFFICE: ward(WITHDRAWN),
    Role.SYSTEM: ward(WITHDRAWN),
}
_CORRECT = {Role.OFFICE: ward("registered"), Role.SYSTEM: ward("registered")}
_TRANSFER = {Role.OFFICE: ward(), Role.SYSTEM: ward()}
_DISMISS = {Role.CLERK: own(), Role.HEAD: own(), Role.OFFICE: ward()}
REGISTRY = {
    "register_changes": page("異動一覧"),
    "activity_list": page("業務登録の一覧", only=READS),
    "view_activity": Rule("業務登録の閲覧", _SEE_ACTIVITY, only=READS),
    "view_activityversion": Rule("業務登録票の閲覧", _SEE_ACTIVITY),
    "activity_history": Rule("業務登録の履歴の閲覧", _SEE_ACTIVITY, only=READS),
    "read_cell_comments": Rule(
        "欄へのコメントの閲覧",
        {Role.CLERK: own(), Role.HEAD: own(), Role.OFFICE: ward(), Role.AUDITOR: ward()},
        only=READS,
    ),
    "print_activity": Rule("業務登録票の印刷", _SEE_ACTIVITY, only=READS),
    "print_activities": page("業務登録票の一括印刷", only=READS),
    "attach_activity_scan": Rule(
        "業務登録の写しの添付",
        {Role.CLERK: own(DRAFT), Role.HEAD: own(DRAFT), Role.OFFICE: ward(), Role.SYSTEM: ward()},
        reverse="remove_activity_scan",
    ),
    "remove_activity_scan": Rule(
        "業務登録の写しの削除",
        {Role.CLERK: own(DRAFT), Role.HEAD: own(DRAFT), Role.OFFICE: ward()},
        needs_reason=True,
        reverse="attach_activity_scan",
    ),
    "registration_status": page("登録状況", only=READS),
    "view_impact": page("関連記録一覧", only=READS),
    "print_impact": page("関連記録一覧の印刷", only=READS),
    "create_activity": Rule(
        "業務登録の起案",
        {Role.CLERK: own(), Role.HEAD: own(), Role.OFFICE: ward(), Role.SYSTEM: ward()},
        reverse="withdraw_activity",
    ),
    "edit_activity": Rule(
        "業務登録の編集", {Role.CLERK: own(DRAFT), Role.HEAD: own(DRAFT), Role.OFFICE: ward(DRAFT)}, only=EDITS
    ),
    "answer_activity": Rule(
        "業務登録の質問への回答",
        {Role.CLERK: own(DRAFT), Role.HEAD: own(DRAFT), Role.OFFICE: ward(DRAFT)},
        only=EDITS,
    ),
    "edit_cell_of_activity": Rule("業務登録票の欄の変更", _ANSWER, only=EDITS),
    "review_activity": Rule("業務登録の審査", _RETURN, only=EDITS),
    "reply_on_activity": Rule("業務登録のコメントへの回答", _ANSWER, only=EDITS),
    "discard_buffer_of_activity": Rule("業務登録の一時保存の破棄", _ANSWER, only=EDITS),
    "resume_activity": Rule("業務登録の入力の再開", _SEE_ACTIVITY),
    "choose_change": page("変更する業務・ファイルの選択", *DEPARTMENT, Role.OFFICE),
    "edit_collecting_forms": Rule(
        "帳票の編集",
        {Role.CLERK: own(DRAFT), Role.HEAD: own(DRAFT), Role.OFFICE: ward(DRAFT), Role.SYSTEM: ward(DRAFT)},
        only=EDITS,
    ),
    "collecting_form_list": page("帳票の一覧"),
    "view_collectingform": Rule("登録済みの帳票の閲覧", {role: ward("registered") for role in STAFF}),
    "edit_purpose_notice": Rule(
        "利用目的の明示の入力",
        {
            Role.CLERK: own("registered"),
            Role.HEAD: own("registered"),
            Role.OFFICE: ward("registered"),
            Role.SYSTEM: ward("registered"),
        },
        only=EDITS,
    ),
    "submit_activity": Rule(
        "業務登録の提出",
        {Role.CLERK: own(DRAFT), Role.HEAD: own(DRAFT), Role.OFFICE: ward(DRAFT), Role.SYSTEM: ward(DRAFT)},
        reverse="return_activity",
    ),
    "approve_activity": Rule("業務登録の課長承認", _APPROVE, reverse="return_activity"),
    "return_activity": Rule("業務登録の差戻し", _RETURN, needs_reason=True, reverse="submit_activity"),
    "withdraw_activity": Rule("業務登録の取下げ", _WITHDRAW, needs_reason=True, reverse="undo_activity_withdrawal"),
    "undo_activity_withdrawal": Rule(
        "業務登録の取下げの取消し", _UNDO_WITHDRAWAL, needs_reason=True, reverse="withdraw_activity"
    ),
    "register_activity": Rule(
        "業務の登録", {Role.OFFICE: ward(SUBMITTED), Role.SYSTEM: ward(SUBMITTED)}, reverse="undo_activity_registration"
    ),
    "revise_activity": Rule(
        "業務登録の変更の起案",
        {Role.CLERK: own("registered"), Role.HEAD: own("registered"), Role.OFFICE: ward("registered")},
        needs_reason=True,
        reverse="withdraw_activity",
    ),
    "request_activity_abolition": Rule(
        "業務の廃止の申請", _REQUEST_END, needs_reason=True, reverse="withdraw_activity"
    ),
    "number_activity": Rule("業務登録番号の付番", _CORRECT, only=EDITS),
    "abolish_activity": Rule(
        "業務の廃止",
        {Role.OFFICE: ward("registered"), Role.SYSTEM: ward("registered")},
        needs_reason=True,
        reverse="undo_activity_abolition",
    ),
    "correct_activity": Rule("業務登録の誤記の訂正", _CORRECT, needs_reason=True, only=EDITS),
    "correct_collecting_forms": Rule("帳票の誤記の訂正", _CORRECT, needs_reason=True, only=EDITS),
    "correct_activity_day": Rule("業務登録の効力発生日の訂正", _CORRECT, needs_reason=True, only=EDITS),
    "undo_activity_registration": Rule("業務の登録の取消し", _CORRECT, needs_reason=True, reverse="register_activity"),
    "correct_activity_abolition": Rule("業務の廃止の訂正", _CORRECT, needs_reason=True, only=EDITS),
    "undo_activity_abolition": Rule("業務の廃止の取消し", _CORRECT, needs_reason=True, reverse="abolish_activity"),
    "transfer_activity": Rule("業務の移管", _CORRECT, needs_reason=True, reverse="undo_activity_transfer"),
    "complete_activity_transfer": Rule("業務の移管の実施", _TRANSFER, reverse="undo_activity_transfer"),
    "undo_activity_transfer": Rule("業務の移管の取消し", _TRANSFER, needs_reason=True, reverse="transfer_activity"),
    "entry_update_list": page("変更の一括反映の一覧", Role.OFFICE),
    "update_entries": Rule(
        "変更の一括反映",
        _TRANSFER,
        needs_reason=True,
        reverse="undo_entry_update",
        caution="取り消した場合も、公表した事実は残ります。公表している記載は、取消しの日に再び修正します。",
    ),
    "undo_entry_update": Rule("変更の一括反映の取消し", _TRANSFER, needs_reason=True, reverse="update_entries"),
    # Plan changes (予定の変更): a request is checked against the version concerned, from any register.
    "submit_plan_change": Rule("予定の変更の申請", _DISMISS, reverse="withdraw_plan_change"),
    "view_planchange": Rule("予定の変更の閲覧", _SEE_ACTIVITY),
    "approve_plan_change": Rule("予定の変更の課長承認", _APPROVE, reverse="withdraw_plan_change"),
    "accept_plan_change": Rule(
        "予定の変更の受理", {Role.OFFICE: ward(SUBMITTED), Role.SYSTEM: ward(SUBMITTED)}, reverse="undo_plan_change"
    ),
    "withdraw_plan_change": Rule(
        "予定の変更の差戻し・取下げ", _WITHDRAW, needs_reason=True, reverse="submit_plan_change"
    ),
    "undo_plan_change": Rule("予定の変更の受理の取消し", _CORRECT, needs_reason=True, reverse="submit_plan_change"),
    # Consistency check (台帳の点検): a dismissal is checked against the inconsistent row, from any register.
    "misfit_list": page("台帳の点検の一覧", *DEPARTMENT, Role.OFFICE, Role.AUDITOR),
    "dismiss_misfit": Rule("対応不要の登録", _DISMISS, needs_reason=True, reverse="undo_dismissal"),
    "undo_dismissal": Rule("対応不要の取消し", _DISMISS, needs_reason=True, reverse="dismiss_misfit"),
}

_DRAFT_FILE = {Role.CLERK: own(DRAFT), Role.HEAD: own(DRAFT), Role.OFFICE: ward(DRAFT), Role.SYSTEM: ward(DRAFT)}
_COUNT_FILE = {Role.CLERK: own(), Role.HEAD: own(), Role.OFFICE: ward(), Role.SYSTEM: ward()}
_PUBLISH_FILE = {Role.OFFICE: ward(), Role.SYSTEM: ward()}
# Personal information files are as visible as activities: all staff may see the registered ones.
FILES = {
    "personal_file_list": page("個人情報ファイルの一覧", only=READS),
    "view_personalfile": Rule("個人情報ファイルの閲覧", _SEE_ACTIVITY, only=READS),
    "view_personalfileversion": Rule("個人情報ファイルの登録の閲覧", _SEE_ACTIVITY),
    "personal_file_history": Rule("個人情報ファイルの履歴の閲覧", _SEE_ACTIVITY, only=READS),
    "print_file_entry": Rule("単票の印刷", _SEE_ACTIVITY, only=READS),
    "export_file_entry": Rule("単票のWord出力", _SEE_ACTIVITY, only=READS),
    "print_file_entries": page("単票の一括印刷", only=READS),
    "attach_file_scan": Rule(
        "個人情報ファイルの写しの添付",
        {**_DRAFT_FILE, Role.OFFICE: ward(), Role.SYSTEM: ward()},
        reverse="remove_file_scan",
    ),
    "remove_file_scan": Rule(
        "個人情報ファイルの写しの削除",
        {Role.CLERK: own(DRAFT), Role.HEAD: own(DRAFT), Role.OFFICE: ward()},
        needs_reason=True,
        reverse="attach_file_scan",
    ),
    "create_personal_file": Rule("個人情報ファイルの起案", _COUNT_FILE, reverse="withdraw_personal_file"),
    "edit_personal_file": Rule("個人情報ファイルの編集", _DRAFT_FILE, only=EDITS),
    "answer_personal_file": Rule("個人情報ファイルの質問への回答", _DRAFT_FILE, only=EDITS),
    "edit_cell_of_personal_file": Rule("単票の欄の変更", _ANSWER, only=EDITS),
    "review_personal_file": Rule("個人情報ファイルの審査", _RETURN, only=EDITS),
    "reply_on_personal_file": Rule("個人情報ファイルのコメントへの回答", _ANSWER, only=EDITS),
    "discard_buffer_of_personal_file": Rule("個人情報ファイルの一時保存の破棄", _ANSWER, only=EDITS),
    "resume_personal_file": Rule("個人情報ファイルの入力の再開", _SEE_ACTIVITY),
    "submit_personal_file": Rule("個人情報ファイルの提出", _DRAFT_FILE, reverse="return_personal_file"),
    "approve_personal_file": Rule("個人情報ファイルの課長承認", _APPROVE, reverse="return_personal_file"),
    "return_personal_file": Rule(
        "個人情報ファイルの差戻し", _RETURN, needs_reason=True, reverse="submit_personal_file"
    ),
    "withdraw_personal_file": Rule(
        "個人情報ファイルの取下げ", _WITHDRAW, needs_reason=True, reverse="undo_file_withdrawal"
    ),
    "undo_file_withdrawal": Rule(
        "個人情報ファイルの取下げの取消し", _UNDO_WITHDRAWAL, needs_reason=True, reverse="withdraw_personal_file"
    ),
    "register_personal_file": Rule(
        "個人情報ファイルの登録",
        {Role.OFFICE: ward(SUBMITTED), Role.SYSTEM: ward(SUBMITTED)},
        reverse="undo_file_registration",
    ),
    "revise_personal_file": Rule(
        "個人情報ファイルの変更の起案",
        {Role.CLERK: own("registered"), Role.HEAD: own("registered"), Role.OFFICE: ward("registered")},
        needs_reason=True,
        reverse="withdraw_personal_file",
    ),
    # The successor department knows best which files are its own. This action can change only the names.
    "rename_file_section": Rule(
        "所管課の名称の変更",
        {
            Role.CLERK: own("registered"),
            Role.HEAD: own("registered"),
            Role.OFFICE: ward("registered"),
            Role.SYSTEM: ward("registered"),
        },
        needs_reason=True,
        reverse="undo_file_registration",
    ),
    "request_file_abolition": Rule(
        "個人情報ファイルの廃止の申請", _REQUEST_END, needs_reason=True, reverse="withdraw_personal_file"
    ),
    "link_file_activity": Rule("個人情報ファイルと業務の関連付け", _CORRECT, only=EDITS),
    "abolish_personal_file": Rule(
        "個人情報ファイルの廃止",
        {Role.OFFICE: ward("registered"), Role.SYSTEM: ward("registered")},
        needs_reason=True,
        reverse="undo_file_abolition",
    ),
    "correct_personal_file": Rule("個人情報ファイルの誤記の訂正", _CORRECT, needs_reason=True, only=EDITS),
    "correct_file_day": Rule("個人情報ファイルの効力発生日の訂正", _CORRECT, needs_reason=True, only=EDITS),
    "undo_file_registration": Rule(
        "個人情報ファイルの登録の取消し", _CORRECT, needs_reason=True, reverse="register_personal_file"
    ),
    "correct_file_abolition": Rule("個人情報ファイルの廃止の訂正", _CORRECT, needs_reason=True, only=EDITS),
    "undo_file_abolition": Rule(
        "個人情報ファイルの廃止の取消し", _CORRECT, needs_reason=True, reverse="abolish_personal_file"
    ),
    "count_personal_file": Rule("本人の数の記入", _COUNT_FILE, only=EDITS),
    "correct_file_count": Rule("本人の数の訂正", _COUNT_FILE, needs_reason=True, only=EDITS),
    "publish_file_entry": Rule("個人情報ファイル簿への掲載", _PUBLISH_FILE, final=irreversible_actions.PUBLISHED),
    "publish_migrated_files": Rule("移行したファイルの一括公表", _PUBLISH_FILE, final=irreversible_actions.PUBLISHED),
    "correct_file_entry": Rule("個人情報ファイル簿の修正", _PUBLISH_FILE, final=irreversible_actions.PUBLISHED),
    "remove_file_entry": Rule(
        "個人情報ファイル簿からの消除", _PUBLISH_FILE, needs_reason=True, reverse="correct_entry_days"
    ),
    "correct_entry_days": Rule("公表日・修正日・消除日の訂正", _PUBLISH_FILE, needs_reason=True, only=EDITS),
}
