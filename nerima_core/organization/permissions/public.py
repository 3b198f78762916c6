"""The pages that anybody may open without a permission rule, and the rules for maintaining the public site."""

from nerima_core.organization.permissions.grants import EDITS, READS, Rule, page, ward
from nerima_core.organization.roles import Role

_OFFICE = {Role.OFFICE: ward(), Role.SYSTEM: ward()}
SITE = {
    "site_status": page("公表サイトの状況", Role.OFFICE, Role.AUDITOR),
    "view_siteexport": Rule("公表サイトの出力の閲覧", {**_OFFICE, Role.AUDITOR: ward()}),
    "edit_site": Rule("公表サイトの設定", _OFFICE, only=EDITS),
    "publish_reports": Rule("運用状況の公表ページへの掲載", _OFFICE, only=EDITS),
    "export_site": Rule("公表サイトのZIPの作成", _OFFICE, only=READS),
    "record_site_upload": Rule("公表サイトへの掲載の記録", _OFFICE, reverse="undo_site_upload"),
    "undo_site_upload": Rule(
        "公表サイトへの掲載の記録の取消し", _OFFICE, needs_reason=True, reverse="record_site_upload"
    ),
}
# Actions that only publish or withdraw something. If the site is published by exporting files, their usual success
# message is replaced, because nothing is public yet.
PUBLISHING = frozenset({
    "publish_file_entry", "publish_migrated_files", "correct_file_entry", "remove_file_entry",
    "publish_minutes", "republish_minutes", "unpublish_minutes", "publish_opinion",
    "announce_meeting", "withdraw_announcement",
    "publish_incident", "publish_batch", "publish_yearly_table", "post_release",
    "publish_reports", "publish_errata", "withdraw_errata", "show_assessment",
})  # fmt: skip
# The publishing actions, plus those that may change a public page as a side effect.
AFFECTING_THE_SITE = PUBLISHING | {
    "clear_file", "withhold_opinion", "issue_council_letter",
    "register_activity", "undo_activity_registration", "number_activity", "abolish_activity", "transfer_activity",
    "correct_activity", "correct_collecting_forms", "correct_activity_day", "correct_activity_abolition",
    "undo_activity_abolition", "update_entries", "undo_entry_update", "correct_entry_days",
    "return_minutes", "edit_correction_note", "cancel_incident", "undo_incident_cancellation", "edit_yearly_table",
    "issue_annual_report", "edit_reference", "decide_publication", "correct_publication", "take_down_release",
    "publish_assessment", "drop_assessment", "remove_assessment_sheet", "end_assessed_work",
}  # fmt: skip

# The published registers (app `public`): the same for everybody.
PUBLISHED = frozenset(
    {
        "public_front",
        "public_search",
        "public_request_guide",
        "public_request_form_pdf",
        "public_request_form_word",
        "public_open_data",
        "public_feed",
        "public_schema",
        "public_register",
        "public_register_csv",
        "public_register_json",
        "public_entry",
        "public_entry_json",
        "public_entry_pdf",
        "public_minutes_list",
        "public_minutes",
        "public_minutes_pdf",
        "public_meeting",
        "public_opinion",
        "public_opinion_pdf",
        "public_incident_year",
        "public_incident_year_pdf",
        "public_incident_year_csv",
        "public_incident_year_json",
        "public_assessments",
        "public_assessment_file",
        "public_report_list",
        "public_report",
        "public_report_pdf",
        "public_report_pictures",
        "public_report_csv",
        "public_report_json",
    }
)
# Pages that anybody may open, signed in or not.
PUBLIC_PAGES = PUBLISHED | {
    "login",
    "account_login",
    "mfa_authenticate",
    "openid_connect_login",
    "openid_connect_callback",
    "logout",
    "health_live",
    "health_ready",
    "metrics",
}
