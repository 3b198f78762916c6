"""主なメニュー: the navigation's lines in the order of the mockups, each with the action that shows it."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Entry:
    """One line: label, its short form for the narrow rail, icon, where it leads, and the pages it stands for."""

    label: str
    short: str
    icon: str
    action: str
    url: str
    pages: frozenset[str]


def _entry(label: str, short: str, icon: str, action: str, *pages: str, url: str = "") -> Entry:
    return Entry(label, short, icon, action, url or action, frozenset({action, *pages}))


_PROPOSAL_PAGES = [
    "view_proposal", "proposal_history", "create_proposal", "edit_proposal", "add_record", "edit_record",
    "copy_proposal", "end_record", "end_activity_records", "edit_end",
    "request_approval", "submit_proposal", "approve_proposal", "send_back_proposal", "return_proposal",
    "comment_on_proposal",
    "accept_proposal", "decide_proposal", "report_proposal", "withdraw_proposal", "confirm_provision",
    "object_to_provision", "ask_inquiry", "view_inquiry", "answer_inquiry", "ask_again", "number_proposal",
    "answer_ending", "filing_text",
]  # fmt: skip
_ACTIVITY_PAGES = [
    "view_activity", "activity_history", "create_activity", "edit_activity", "edit_collecting_forms", "submit_activity",
    "return_activity", "withdraw_activity", "register_activity", "revise_activity", "abolish_activity",
    "print_activity", "print_activities", "registration_status", "view_impact", "attach_activity_scan",
    "remove_activity_scan",
]  # fmt: skip
_FILE_PAGES = [
    "view_personalfile", "personal_file_history", "create_personal_file", "edit_personal_file", "submit_personal_file",
    "return_personal_file", "withdraw_personal_file", "register_personal_file", "revise_personal_file",
    "abolish_personal_file", "count_personal_file", "correct_file_count", "publish_file_entry", "correct_file_entry",
    "remove_file_entry", "correct_entry_days", "rename_file_section", "attach_file_scan", "print_file_entries",
    "remove_file_scan",
]  # fmt: skip
_SUPERVISION_PAGES = ["supervision", "add_supervision", "correct_supervision"]
_SURVEY_SHEET_PAGES = ["view_surveysheet", "answer_survey", "submit_survey", "return_survey"]
_SURVEY_PAGES = [
    "view_survey", "survey_row_list", "open_survey", "refresh_survey", "remind_survey", "close_survey",
    *_SURVEY_SHEET_PAGES,
]  # fmt: skip

_MEETING_PAGES = [
    "view_meeting", "create_meeting", "edit_meeting", "convene_meeting", "close_meeting", "cancel_meeting",
    "meeting_attendance", "record_presence", "take_chair", "name_ward_side", "view_agenda", "add_agenda_block",
    "edit_agenda_block", "add_agenda_item", "put_on_agenda", "edit_agenda_item", "remove_agenda_item",
    "number_consultation", "correct_consultation_number", "run_meeting", "undo_outcome", "meeting_minutes",
    "view_minutes", "edit_minutes", "add_utterance", "edit_utterance", "settle_minutes", "return_minutes",
    "import_minutes", "confirm_minutes_import", "meeting_papers", "add_meeting_paper", "edit_meeting_paper",
    "attach_to_paper", "distribute_papers",
]  # fmt: skip

_AMENDMENT_PAGES = [
    "view_amendment",
    "create_amendment",
    "edit_amendment",
    "enact_amendment",
    "correct_enactment",
    "file_amendment",
]
_MEMBER_PAGES = [
    "begin_term", "appoint_member", "appoint_members", "view_member", "edit_appointment", "hold_office", "edit_office",
]  # fmt: skip
_INCIDENT_PAGES = [
    "view_incident", "similar_incident_list", "report_incident", "edit_incident", "reopen_incident", "cancel_incident",
    "edit_timeline", "edit_event", "edit_tellings", "edit_telling", "remove_telling", "edit_measures", "edit_measure",
    "answer_duties", "exempt_notice", "incident_figures", "incident_year", "edit_yearly_table", "decide_publication",
    "publish_incident", "publish_batch", "draft_statement", "view_statement", "compare_statements", "edit_statement",
    "issue_statement", "drop_statement",
]  # fmt: skip
_REQUEST_PAGES = [
    "view_disclosurerequest", "receive_request", "repeat_request", "edit_request",
    "look_at_requester", "unlock_requester", "edit_requester", "ask_request_correction", "settle_request_correction",
    "take_back_request_correction", "extend_request", "notify_mass", "take_back_extension", "close_request",
    "reopen_request", "erase_request",
]  # fmt: skip
_ASSESSMENT_PAGES = [
    "view_assessedwork", "register_assessed_work", "edit_assessed_work", "end_assessed_work", "remove_assessed_work",
    "count_assessed_work", "remove_work_figure", "look_at_assessment", "remove_look", "start_assessment",
    "hear_assessment", "review_assessment", "submit_assessment", "publish_assessment", "drop_assessment",
    "take_over_assessment", "correct_assessment", "attach_assessment_sheet", "remove_assessment_sheet",
]  # fmt: skip
_REPORT_PAGES = ["annual_report_pictures", "annual_report_trends", "edit_annual_report", "issue_annual_report"]
_MATTER_PAGES = ["view_commissionmatter", "record_matter", "edit_matter", "answer_matter", "commission_answers"]
_SPREAD_ANSWER_PAGES = ["view_spreadanswer", "answer_spread", "report_found"]
_SPREAD_PAGES = [
    "open_spread", "view_spread", "remind_spread", "close_spread", "move_spread_due", "reopen_spread",
    "enter_spread_answer", *_SPREAD_ANSWER_PAGES,
]  # fmt: skip
# Of the request's page: those of the office; a department has the list of what it was asked.
_REFERRAL_PAGES = ["view_referral", "answer_referral"]
_AUDIT_PAGES = [
    "plan_audit", "view_audit", "edit_audit", "name_auditor", "audit_precheck", "answer_audit",
    "attach_audit_evidence", "settle_audit", "reopen_audit", "drop_audit", "add_finding", "finding_list",
    "view_auditfinding", "edit_finding", "move_finding_due", "withdraw_finding", "report_improvement",
    "confirm_improvement", "return_improvement", "draft_audit_paper", "view_auditpaper", "edit_audit_paper",
    "issue_audit_paper", "drop_audit_paper",
]  # fmt: skip
_DISPOSAL_PAGES = [
    "view_disposal", "extend_retention", "take_back_retention", "decide_disposal", "disposal_record",
]  # fmt: skip
_TRAIL_PAGES = ["check_trail", "view_trailcheck"]
_TRAINING_PAGES = ["record_training", "view_training", "edit_training", "cancel_training"]
_FOLLOW_UP_PAGES = [
    "view_followup", "create_followup", "edit_followup", "answer_followup", "report_followup", "drop_followup",
]  # fmt: skip

SECTIONS: list[tuple[str, list[Entry]]] = [
    (
        "仕事",
        [
            _entry("はじめの画面", "はじめ", "home", "home"),
            _entry("期限の暦", "期限", "clock", "due_calendar"),
            _entry("案件", "案件", "doc", "proposal_list", *_PROPOSAL_PAGES),
            _entry("処理の状況", "処理", "clock", "job_list", "view_job"),
            _entry("開示等請求", "請求", "inbox", "request_list", *_REQUEST_PAGES),
            _entry("墨塗りの検査", "墨塗り", "shield", "check_redaction", "view_redaction", "flatten_copy"),
        ],
    ),
    (
        "台帳",
        [
            _entry("業務登録", "業務", "docs", "activity_list", *_ACTIVITY_PAGES),
            _entry("個人情報ファイル", "ファイル", "db", "personal_file_list", *_FILE_PAGES),
            _entry("目的外利用", "利用", "flow", "out_of_purpose_list", "view_outofpurposeuseversion"),
            _entry("外部提供", "提供", "flow", "provision_list", "view_provisionversion"),
            _entry("外部委託", "委託", "people", "outsourcing_list", "view_outsourcingversion"),
            _entry("電算結合", "結合", "link", "linkage_list", "view_linkageversion"),
            _entry("情報の流れ", "流れ", "map", "flow_map"),
            _entry("監督と検証", "検証", "shield", "supervision_list", *_SUPERVISION_PAGES),
            _entry("相手方", "相手", "docs", "partner_list", "view_partner", "create_partner", "edit_partner"),
            _entry("状況調査", "調査", "chart", "survey_list", *_SURVEY_PAGES),
            _entry("状況調査票", "調査票", "chart", "survey_sheet_list", *_SURVEY_SHEET_PAGES),
            _entry("承認基準", "基準", "doc", "criterion_list"),
            _entry("事故", "事故", "alert", "incident_list", *_INCIDENT_PAGES),
            _entry("特定個人情報保護評価", "評価", "shield", "assessed_work_list", *_ASSESSMENT_PAGES),
            _entry("監査", "監査", "shield", "audit_list", *_AUDIT_PAGES),
            _entry("研修", "研修", "people", "training_list", *_TRAINING_PAGES),
            _entry("開示等請求の状況", "請求", "chart", "request_figures"),
            _entry("横展開", "横展開", "out", "spread_list", *_SPREAD_PAGES),
            _entry("横展開の照会", "照会", "out", "spread_answer_list", *_SPREAD_ANSWER_PAGES),
            _entry("開示等請求の照会", "開示", "msg", "referral_list", *_REFERRAL_PAGES),
            _entry("廃棄予定一覧", "廃棄", "docs", "disposal_list", *_DISPOSAL_PAGES),
        ],
    ),
    (
        "審議会",
        [
            _entry("会議", "会議", "people", "meeting_list", *_MEETING_PAGES),
            _entry("要望・宿題", "宿題", "msg", "followup_list", *_FOLLOW_UP_PAGES),
            _entry("先例", "先例", "search", "precedent_list", "similar_consultations"),
            _entry("条例改正", "改正", "doc", "amendment_list", *_AMENDMENT_PAGES),
            _entry("委員", "委員", "people", "member_list", *_MEMBER_PAGES),
        ],
    ),
    (
        "報告",
        [
            _entry("運用状況", "年報", "chart", "annual_report", *_REPORT_PAGES),
            _entry("委員会とのやりとり", "委員会", "msg", "matter_list", *_MATTER_PAGES),
            _entry("変更の記録", "記録", "history", "change_list", "recorded_changes", "unusual_changes"),
        ],
    ),
    (
        "管理",
        [
            _entry("はじめての設定", "設定", "check", "first_steps", "starting_choices"),
            _entry("組織", "組織", "db", "department_list", "view_department", "reorganize"),
            _entry("担当と異動", "担当", "people", "people_list", "hand_over", "stand_in", "access_change_list"),
            _entry("履歴の検証", "履歴", "shield", "trail_check_list", *_TRAIL_PAGES),
            _entry("閲覧の記録", "閲覧", "people", "look_list"),
            _entry("稼働状況", "稼働", "chart", "system_state", "work_queue"),
            _entry("取込み", "取込", "inbox", "import_list", "import_register", "view_import"),
            _entry("基礎データ", "管理", "shield", "admin", url="admin:index"),
        ],
    ),
]
