"""権限表の中身（審議会）: the secretariat and the office keep the meetings; all staff may read them."""

from dataclasses import replace

from nerima_core.organization.permissions import irreversible_actions
from nerima_core.organization.permissions.grants import EDITS, READS, STAFF, Grant, Rule, Scope, own, ward
from nerima_core.organization.permissions.irreversible_actions import Cause
from nerima_core.organization.permissions.states import SCHEDULED
from nerima_core.organization.roles import Role

PREPARING = "preparing"
CONVENED = "convened"
OPEN = "open"
CLOSED = "closed"
CANCELLED = "cancelled"
BEFORE = [PREPARING, CONVENED]

KEEPERS = [Role.SECRETARIAT, Role.OFFICE, Role.SYSTEM]


def keepers(*states: str) -> dict[Role, Grant]:
    """What the secretariat, the office and the system may, in `states` (else in all)."""
    return {role: ward(*states) for role in KEEPERS}


_READ = {role: Grant() for role in [*STAFF, Role.SYSTEM]}
# What was said on a 非公開 item is shared with no 課 but the one that presents it.
_READ_UNLESS_CLOSED = {**{role: Grant(Scope.OWN_OR_SHARED) for role in STAFF}, **keepers(), Role.AUDITOR: ward()}

MEETINGS = {
    "view_meeting": Rule("会議の閲覧", _READ),
    "meeting_results": Rule("会議の結果の閲覧", _READ),
    "meeting_list": Rule("会議の一覧", _READ),
    "create_meeting": Rule("会議の登録", keepers(), reverse="cancel_meeting"),
    "edit_meeting": Rule("会議の編集", keepers(*BEFORE, OPEN, CLOSED), only=EDITS),
    "convene_meeting": Rule(
        "開催通知の発出",
        keepers(*BEFORE),
        final=Cause.ISSUED.because("発出した通知は保管されます。誤りは、再発出で改めます。"),
    ),
    "print_convocation": Rule("開催通知の印刷", _READ),
    "announce_meeting": Rule("開催案内の掲載", keepers(*BEFORE), reverse="withdraw_announcement"),
    "withdraw_announcement": Rule("開催案内の掲載停止", keepers(), needs_reason=True, reverse="announce_meeting"),
    "open_meeting": Rule("開会", keepers(*BEFORE), reverse="undo_opening"),
    "close_meeting": Rule("閉会", keepers(OPEN), reverse="reopen_meeting"),
    "cancel_meeting": Rule("会議の中止", keepers(*BEFORE), needs_reason=True, reverse="undo_cancellation"),
    "abandon_meeting": Rule("流会", keepers(*BEFORE, OPEN), reverse="reopen_meeting"),
    "undo_opening": Rule("開会の取消し", keepers(OPEN), needs_reason=True, reverse="open_meeting"),
    "reopen_meeting": Rule("閉会・流会の取消し", keepers(CLOSED), needs_reason=True, reverse="close_meeting"),
    "undo_cancellation": Rule("中止の取消し", keepers(CANCELLED), needs_reason=True, reverse="cancel_meeting"),
}

MEMBERS = {
    "member_list": Rule("委員の名簿", _READ),
    "create_body": Rule("審議体の登録", {**keepers(), Role.ADMIN: ward()}, reverse="strike_out_body"),
    "strike_out_body": Rule(
        "審議体の取消し",
        {**keepers(), Role.ADMIN: ward()},
        needs_reason=True,
        reverse="create_body",
        caution=irreversible_actions.REMOVED,
    ),
    "edit_member_categories": Rule("委員の区分の編集", {**keepers(), Role.ADMIN: ward()}, only=EDITS),
    "begin_term": Rule("期の登録", keepers(), reverse="strike_out_term"),
    "strike_out_term": Rule(
        "期の取消し",
        {**keepers(), Role.ADMIN: ward()},
        needs_reason=True,
        reverse="begin_term",
        caution=irreversible_actions.REMOVED,
    ),
    "appoint_member": Rule("委員の委嘱", keepers(), reverse="strike_out_appointment"),
    "appoint_members": Rule("名簿による委嘱", keepers(), reverse="strike_out_appointment"),
    "strike_out_appointment": Rule(
        "委嘱の取消し", keepers(), needs_reason=True, reverse="appoint_member", caution=irreversible_actions.REMOVED
    ),
    "edit_appointment": Rule("委嘱の編集", keepers(), only=EDITS),
    "replace_member": Rule(
        "委員の交代",
        keepers(),
        reverse="strike_out_appointment",
        caution="誤りは、後任の委嘱を取り消し、前任の解嘱の日を編集して改めます。",
    ),
    "view_member": Rule("委員の閲覧", _READ),
    "hold_office": Rule("役職の就任", keepers(), only=EDITS),
    "edit_office": Rule("役職の編集", keepers(), only=EDITS),
    "remove_office": Rule("役職の取消し", keepers(), only=EDITS),
}

# 出欠: before and during the meeting; afterwards what was wrong is put right in the same place.
ATTENDANCE = {
    "meeting_attendance": Rule("出欠の閲覧", _READ, only=READS),
    "call_members": Rule("名簿の読込み", keepers(*BEFORE, OPEN), only=EDITS),
    "record_presence": Rule("出欠の記録", keepers(*BEFORE, OPEN, CLOSED), only=EDITS),
    "record_all_present": Rule("全員出席の記録", keepers(*BEFORE, OPEN, CLOSED), only=EDITS),
    "record_exception": Rule("欠席・遅参・早退の記録", keepers(*BEFORE, OPEN, CLOSED), only=EDITS),
    "record_replies": Rule("書面の回答の記録", keepers(*BEFORE, OPEN, CLOSED), only=EDITS),
    "take_chair": Rule("議長の登録", keepers(*BEFORE, OPEN, CLOSED), only=EDITS),
    "remove_chairing": Rule("議長の登録の取消し", keepers(*BEFORE, OPEN, CLOSED), only=EDITS),
    "name_ward_side": Rule("区側の出席者の登録", keepers(*BEFORE, OPEN, CLOSED), only=EDITS),
}

AGENDA = {
    "arrange_agenda": Rule("次第の編成", keepers(*BEFORE, OPEN), only=EDITS),
    "add_agenda_block": Rule("区分の追加", keepers(*BEFORE, OPEN), only=EDITS),
    "edit_agenda_block": Rule("区分の編集", keepers(*BEFORE, OPEN), only=EDITS),
    "add_agenda_item": Rule("議題の追加", keepers(*BEFORE, OPEN), reverse="remove_agenda_item"),
    "bring_matter": Rule("評価書・報告書の次第への追加", keepers(), reverse="remove_agenda_item"),
    "report_register_changes": Rule("異動一覧の次第への追加", keepers(*BEFORE, OPEN), reverse="remove_agenda_item"),
    "choose_meeting": Rule("付議する会議の選択", keepers()),
    "put_on_agenda": Rule("案件の付議", keepers(*BEFORE, OPEN), reverse="remove_agenda_item"),
    "add_carried_items": Rule("持ち越された議題の追加", keepers(*BEFORE, OPEN), reverse="remove_agenda_item"),
    "refresh_agenda": Rule("次第への最新の内容の反映", keepers(*BEFORE), only=EDITS),
    "edit_agenda_item": Rule("議題の編集", keepers(*BEFORE, OPEN), only=EDITS),
    "remove_agenda_item": Rule(
        "議題の削除",
        keepers(*BEFORE, OPEN),
        reverse="add_agenda_item",
        caution="議題の資料も削除されます。議題は、改めて追加できます。",
    ),
    "number_consultation": Rule("諮問番号の付番", keepers(*BEFORE, OPEN), reverse="strike_out_consultation"),
    "strike_out_consultation": Rule("諮問番号の取消し", keepers(), needs_reason=True, reverse="number_consultation"),
    "correct_consultation_number": Rule("諮問番号の訂正", keepers(*BEFORE, OPEN), needs_reason=True, only=EDITS),
    "consult_on_point": Rule("論点の諮問", keepers(*BEFORE, OPEN), reverse="withdraw_point"),
    "withdraw_point": Rule(
        "論点の諮問の取りやめ", keepers(*BEFORE, OPEN), needs_reason=True, reverse="consult_on_point"
    ),
    "choose_ground": Rule("諮問の根拠の選択", keepers(), only=EDITS),
    "view_agenda": Rule("次第の閲覧", _READ, only=READS),
    "print_agenda": Rule("次第の印刷", _READ, only=READS),
}

MEETING_PAPERS = {
    "add_meeting_paper": Rule("会議資料の追加", keepers(*BEFORE, OPEN), only=EDITS),
    "number_file_papers": Rule("案件の資料の付番", keepers(*BEFORE, OPEN), only=EDITS),
    "edit_meeting_paper": Rule("会議資料の編集", keepers(*BEFORE, OPEN), only=EDITS),
    "remove_meeting_paper": Rule("会議資料の削除", keepers(*BEFORE, OPEN), only=EDITS),
    "attach_to_paper": Rule("会議資料の添付", keepers(*BEFORE, OPEN), only=EDITS),
    "remove_paper_attachment": Rule("会議資料の添付の削除", keepers(*BEFORE, OPEN), only=EDITS),
    # Its row is the proposal.
    "add_to_paper": Rule(
        "会議資料の補足", {Role.CLERK: own(SCHEDULED), Role.HEAD: own(SCHEDULED), **keepers(SCHEDULED)}, only=EDITS
    ),
    "record_distribution": Rule("会議資料の送付の登録", keepers(*BEFORE, OPEN, CLOSED), only=EDITS),
    "print_meeting_paper": Rule("会議資料の印刷", _READ),
    "print_packet": Rule("資料一式の印刷", _READ),
    "distribute_papers": Rule(
        "配布用の会議資料の作成",
        keepers(*BEFORE, OPEN, CLOSED),
        final=Cause.ISSUED.because("作成したPDFは保管されます。誤りは、再作成で改めます。"),
    ),
}

# The meeting itself: what is dealt with, how it was voted on, what came of it.
RUNNING = {
    "run_meeting": Rule("会議の進行", {**keepers(), Role.AUDITOR: ward()}, reverse="undo_outcome"),
    "begin_items": Rule("審議開始の記録", keepers(OPEN), only=EDITS),
    "record_outcome": Rule("採決・結果の記録", keepers(OPEN, CLOSED), reverse="undo_outcome"),
    "view_outcome": Rule("結果の閲覧", _READ),
    "undo_outcome": Rule("結果の訂正", keepers(OPEN, CLOSED), needs_reason=True, reverse="record_outcome"),
}

DRAFT = "draft"
CHECKING = "checking"
SETTLED = "settled"
PUBLISHED = "published"

# What is still being written is the secretariat's; what is settled, everybody's.
_READ_MINUTES = {
    **{role: ward(SETTLED, PUBLISHED) for role in STAFF},
    **{role: ward() for role in [*KEEPERS, Role.AUDITOR]},
}

MINUTES = {
    "meeting_minutes": Rule("会議の要録", _READ),
    "begin_minutes": Rule("会議要録の作成", keepers(OPEN, CLOSED), only=EDITS),
    "import_minutes": Rule("会議要録の取込み", keepers(), only=READS),
    "confirm_minutes_import": Rule("会議要録の取込みの確認", keepers(), reverse="strike_out_meeting"),
    "strike_out_meeting": Rule(
        "取り込んだ会議の取消し",
        keepers(),
        needs_reason=True,
        reverse="confirm_minutes_import",
        caution=irreversible_actions.REMOVED,
    ),
    "view_minutes": Rule("会議要録の閲覧", _READ_MINUTES),
    "print_minutes": Rule("会議要録の印刷", _READ_MINUTES),
    "export_minutes": Rule("会議要録のWord出力", _READ_MINUTES),
    # Its row is the item.
    "read_speech": Rule("議題の発言・意見の閲覧", _READ_UNLESS_CLOSED, only=READS),
    "save_minutes": Rule("会議要録の保存", keepers(DRAFT, CHECKING), only=EDITS),
    "edit_minutes": Rule("会議要録の見出しの編集", keepers(DRAFT, CHECKING), only=EDITS),
    "refresh_minutes": Rule("会議要録への最新の内容の反映", keepers(DRAFT, CHECKING, SETTLED), only=EDITS),
    "add_utterance": Rule("発言の追加", keepers(DRAFT, CHECKING), only=EDITS),
    "edit_utterance": Rule("発言の編集", keepers(DRAFT, CHECKING), only=EDITS),
    "move_utterance": Rule("発言の並べ替え", keepers(DRAFT, CHECKING), only=EDITS),
    "remove_utterance": Rule("発言の削除", keepers(DRAFT, CHECKING), only=EDITS),
    "send_minutes": Rule("会議要録の確認依頼", keepers(DRAFT), reverse="return_minutes"),
    "settle_minutes": Rule("会議要録の確定", keepers(CHECKING), reverse="return_minutes"),
    "publish_minutes": Rule("会議要録の公開", keepers(SETTLED), reverse="unpublish_minutes"),
    "confirm_publication": Rule("会議要録の公開の確認", keepers(SETTLED), reverse="unpublish_minutes"),
    "return_minutes": Rule(
        "会議要録の差戻し", keepers(CHECKING, SETTLED, PUBLISHED), needs_reason=True, reverse="send_minutes"
    ),
    "correct_minutes": Rule(
        "会議要録の訂正の開始", keepers(PUBLISHED), needs_reason=True, reverse="abandon_minutes_correction"
    ),
    "republish_minutes": Rule(
        "訂正した会議要録の公開",
        keepers(SETTLED),
        final=Cause.PUBLISHED.because("訂正した日と説明が公開されます。誤りは、改めて訂正します。"),
    ),
    "abandon_minutes_correction": Rule(
        "会議要録の訂正の取りやめ",
        keepers(DRAFT, CHECKING, SETTLED),
        needs_reason=True,
        reverse="correct_minutes",
        caution="訂正中に行った修正は失われます。",
    ),
    "unpublish_minutes": Rule("会議要録の公開停止", keepers(), needs_reason=True, reverse="publish_minutes"),
    "edit_correction_note": Rule("会議要録の訂正の説明の編集", keepers(), needs_reason=True, only=EDITS),
}

ISSUED = "issued"
_READ_LETTERS = {
    **{role: Grant(Scope.OWN_OR_SHARED, frozenset({ISSUED})) for role in STAFF},
    **keepers(),
    Role.AUDITOR: ward(),
}

LETTERS = {
    "draft_consultation_letter": Rule("審議会の諮問書の作成", keepers(), reverse="drop_council_letter"),
    "draft_opinion": Rule("審議会の答申書の作成", keepers(), reverse="drop_council_letter"),
    "view_councilletter": Rule("諮問書・答申書の閲覧", _READ_LETTERS),
    "print_council_letter": Rule("諮問書・答申書の印刷", _READ_LETTERS),
    "export_council_letter": Rule("諮問書・答申書のWord出力", _READ_LETTERS),
    "edit_council_letter": Rule("諮問書・答申書の編集", keepers(DRAFT), only=EDITS),
    "drop_council_letter": Rule(
        "諮問書・答申書の取りやめ",
        keepers(DRAFT),
        needs_reason=True,
        reverse="draft_opinion",
        caution="下書きは、改めて作成できます。入力した文は、引き継ぎません。",
    ),
    "confirm_opinion": Rule("会長の確認の記録", keepers(DRAFT), reverse="undo_opinion_confirmation"),
    "undo_opinion_confirmation": Rule(
        "会長の確認の取消し", keepers(DRAFT), needs_reason=True, reverse="confirm_opinion"
    ),
    "issue_council_letter": Rule(
        "諮問書・答申書の発出",
        keepers(DRAFT),
        final=Cause.ISSUED.because("発出した書類は保管されます。誤りは、訂正の書類で改めます。"),
    ),
    "publish_opinion": Rule("答申書の公開", keepers(ISSUED), reverse="withhold_opinion"),
    "withhold_opinion": Rule("答申書の非公開の登録", keepers(ISSUED), needs_reason=True, reverse="publish_opinion"),
}

# The department that owes the answer writes it; the secretariat may in its place.
FOLLOW_UPS = {
    "view_followup": Rule("要対応事項の閲覧", _READ_UNLESS_CLOSED),
    "followup_list": Rule("要対応事項の一覧", _READ),
    "create_followup": Rule("要対応事項の登録", keepers(OPEN, CLOSED), reverse="drop_followup"),
    "edit_followup": Rule("要対応事項の編集", keepers("open"), only=EDITS),
    "answer_followup": Rule(
        "要対応事項への回答",
        {Role.CLERK: own("open", "answered"), Role.HEAD: own("open", "answered"), **keepers("open", "answered")},
        reverse="undo_followup_answer",
    ),
    "undo_followup_answer": Rule(
        "要対応事項への回答の取消し",
        {Role.CLERK: own("answered"), Role.HEAD: own("answered"), **keepers("answered")},
        needs_reason=True,
        reverse="answer_followup",
    ),
    "report_followup": Rule("要対応事項の報告", keepers("answered"), reverse="reopen_followup"),
    "drop_followup": Rule(
        "要対応事項の対応不要の登録", keepers("open", "answered"), needs_reason=True, reverse="reopen_followup"
    ),
    "reopen_followup": Rule(
        "要対応事項の報告・対応不要の取消し",
        keepers("reported", "dropped"),
        needs_reason=True,
        reverse="report_followup",
    ),
}

PRECEDENTS = {
    "precedent_list": Rule("審議会の先例", _READ),
}

AMENDMENTS = {
    "amendment_list": Rule("条例改正の一覧", _READ),
    "view_amendment": Rule("条例改正の閲覧", _READ),
    "print_amendment": Rule("条例改正の印刷", _READ),
    "create_amendment": Rule("条例改正の登録", keepers(), reverse="strike_out_amendment"),
    "strike_out_amendment": Rule(
        "条例改正の取消し",
        keepers(),
        needs_reason=True,
        reverse="create_amendment",
        caution=irreversible_actions.REMOVED,
    ),
    "edit_amendment": Rule("条例改正の編集", keepers("draft"), only=EDITS),
    "enact_amendment": Rule("条例改正の公布", keepers("draft"), reverse="undo_enactment"),
    "undo_enactment": Rule(
        "条例改正の公布の登録の取消し", keepers("enacted"), needs_reason=True, reverse="enact_amendment"
    ),
    "correct_enactment": Rule("条例改正の公布日・施行日の訂正", keepers("enacted"), needs_reason=True, only=EDITS),
    "file_amendment": Rule("条例改正の届出", keepers("enacted"), only=EDITS),
}

_WAYS_TO_THE_AGENDA = {
    CLOSED: "議題や資料を変更するには、会議のページの「その他の操作」で「閉会の取消し」を行ってください。"
    "会議要録を公開している場合は、先に会議要録のページで「公開を停止」を行います。"
    "開催案内を掲載している場合は、「開催案内の掲載を停止」で、公表ページから除けます。",
    CANCELLED: "開催する場合は、先に会議のページの「その他の操作」で「中止の取消し」を行ってください。",
}

COUNCILS: dict[str, Rule] = {
    **MEETINGS,
    **MEMBERS,
    **ATTENDANCE,
    **{action: replace(rule, ways_out=_WAYS_TO_THE_AGENDA) for action, rule in (AGENDA | MEETING_PAPERS).items()},
    **RUNNING,
    **MINUTES,
    **LETTERS,
    **FOLLOW_UPS,
    **AMENDMENTS,
    **PRECEDENTS,
}
