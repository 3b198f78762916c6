"""The pages that need no rule, because anybody may open them."""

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
        "public_incident_year",
        "public_incident_year_pdf",
        "public_incident_year_csv",
        "public_incident_year_json",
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
