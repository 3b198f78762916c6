"""Every page of the yearly report and of the correspondence, in a state in which somebody can open it."""

from nerima_core.history.conflicts import Difference
from nerima_core.history.write_context import SYSTEM
from nerima_privacy.public.site.services import record_site_upload
from nerima_privacy.reports.services.errata import publish_errata
from tests.e2e.page import Page
from tests.public.factories import listed_export
from tests.reports.factories import TODAY, carried, issued, matter, table_issued


def reports():
    """運用状況: a year that was issued, one that was not, one that runs; a matter that waits."""
    issued(2021)
    publish_errata(2021, typed=[Difference("前文", "見本の誤り", "見本の訂正")], on=TODAY, actor=SYSTEM)
    table_issued(2022)
    row, office, auditor = matter(), "kokai-tanto", "kansa"
    export = record_site_upload(listed_export(), actor=SYSTEM)
    return [
        *[Page("site_status", username) for username in (office, auditor)],
        Page("edit_site", office),
        Page("undo_site_upload", office, [export.pk]),
        *[Page("annual_report", username, query="?year=2021") for username in (office, auditor)],
        Page("annual_report", office),
        Page("annual_report", office, query="?year=2026"),
        Page("annual_report_trends", office),
        *[Page("annual_report_pictures", office, query=query) for query in ("?year=2021", "?year=2026")],
        Page("public_report_list", ""),
        Page("public_report", "", [2021]),
        Page("public_report_pictures", "", [2021]),
        *[Page(name, office, [2021]) for name in ("publish_errata", "withdraw_errata")],
        Page("edit_annual_report", office, [2022]),
        Page("enter_report_figures", office, [2022]),
        Page("issue_annual_report", office, [2022]),
        *[Page("commission_answers", office, query=query) for query in ("", "?of=my_number")],
        Page("carried_over_list", office),
        Page("record_carried_over", office),
        Page("edit_carried_over", office, [carried(2020, requests=300, activities=490).pk]),
        Page("declare_registers", office),
        Page("matter_list", office),
        Page("record_matter", office),
        *[Page(name, office, [row.pk]) for name in ("view_commissionmatter", "edit_matter", "answer_matter")],
        Page("strike_out_matter", office, [row.pk]),
    ]
