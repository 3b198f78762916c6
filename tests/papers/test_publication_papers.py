"""What the annual report and the other public pages show of what was entered."""

import re
from datetime import date
from functools import partial

import pytest
from django.utils import timezone

from disclosures.models import FeeSchedule
from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.history.write_context import SYSTEM
from nerima_privacy.public import setting
from nerima_privacy.public.site.attachments import assessment_notice
from nerima_privacy.reports import sheets
from nerima_privacy.reports.models import AnnualReport, Erratum
from nerima_privacy.reports.texts import BLOCKS
from oversight.assessments.models.assessments import STEPS
from oversight.assessments.services.public_entries import show_assessment
from tests.assessments import factories as assessments
from tests.papers.declarations import Fields, Variant, public_page
from tests.papers.markers import check
from tests.papers.rows import stored, with_values
from tests.printing.papers import text_of
from tests.public.factories import public_policy, ward
from tests.reports import factories as reports
from tests.seeds import seed_layouts
from tests.wards import shared

YEAR = 2024
STOCKS = "activities files outsourcings linkages"
FIGURES = f"requests incidents {STOCKS}"
FURTHER_FIGURES = "requesters appeals published_files out_of_purpose_persons provision_persons reviews leak_reports"


def build():
    seed_layouts(SYSTEM)
    ward()
    report = stored(AnnualReport(fiscal_year=YEAR, texts={key: "見本" for key in BLOCKS if key != "reviews"}))
    return {
        "policy": public_policy(publishes_reports=True),
        "figures": reports.carried(YEAR, **dict.fromkeys(f"{FIGURES} {FURTHER_FIGURES}".split(), 500)),
        "report": report,
        "erratum": stored(Erratum(report=report, place="見本", wrong="誤", right="正", published_on=reports.TODAY)),
        "fees": stored(FeeSchedule(request_fee=0, sheet_cost=10, payment="現金", position=1)),
    }


_rows, rows = shared(build)


def issued_page(route, *args):
    def render(rows):
        reports.issued(YEAR, remark=rows["report"].remark or "見本の注記")
        return public_page(route, *args)

    return render


def with_assessment(rows, *, is_published):
    work = assessments.work(persons=400_000)
    assessment = (
        assessments.assessed(work, AssessmentLevel.ALL)
        if is_published
        else assessments.heard(assessments.started(work))
    )
    assessments.with_sheet(assessment)
    return {"work": work, "assessment": assessment, "sheet": assessment.sheets.get(level=AssessmentLevel.ALL)}


def assessments_page(rows):
    show_assessment(rows["assessment"], is_shown=True, opinions_to="見本の提出先", actor=SYSTEM)
    return public_page("public_assessments")


def assessments_attachment(rows):
    assessments_page(rows)
    return text_of(assessment_notice(setting.read(timezone.localdate())))


REPORT = Fields(
    shown="texts remark",
    says={"fiscal_year": "令和6年度"},
    steers={"the issue sets it": "status issued_on printed"},
)
CARRIED = Fields(shown=f"{FIGURES} {FURTHER_FIGURES} source", says={"fiscal_year": "令和6年度"})
IN_THE_REPORT = "the report itself has it"
CHARTED = CARRIED.but(left_out={IN_THE_REPORT: f"{FURTHER_FIGURES} source"})
WITHOUT_TEXTS = REPORT.but(left_out={IN_THE_REPORT: "texts remark"})
ERRATUM = Fields(
    shown="place wrong right note published_on",
    left_out={"it tells the office whether the line follows the registers": "is_computed"},
    steers={"a withdrawn line is not shown": "withdrawn_on"},
)
POLICY = Fields(
    shown="contact notice",
    left_out={
        "the office's own record": "basis",
        "another public page has it": "licence licence_url request_url request_hours postal_guide",
    },
    steers={"it decides what is public": "valid_from valid_to activity_fields keeps_names publishes_reports"},
)
GUIDE = {
    "policy": POLICY.but(shown="request_url request_hours postal_guide"),
    "fees": Fields(
        shown="request_fee sheet_cost colour_cost disc_cost other_costs payment reduction",
        steers={"today's fees are shown": "valid_from valid_to"},
    ),
}


def with_links(route):
    """Return a `Variant.render` in whose text the targets of the links stand too."""

    def render(rows):
        page = public_page(route)
        return page + " ".join(re.findall(r'href="([^"]*)"', page))

    return render


IN_THE_SHEET = "the 評価書 says it, or it is the office's own record"
ASSESSMENT = {
    "work": Fields(
        shown="name",
        left_out={IN_THE_SHEET: "activity number legal_basis systems network_use exemption held_from"},
        steers={"a 事務 that has ended leaves the page": "ended_on end_notified_on unpublished_on"},
    ),
    "assessment": Fields(
        shown="published_on",
        says={"level": "全項目"},
        left_out={
            IN_THE_SHEET: "occasion_note change_on is_emergency planned_on judged_on judgement heard_from heard_until "
            "short_hearing_reason heard_opinions reviewed_on review_body review_opinions submitted_on drop_reason",
            "the annual report prints it": "printed_name printed_departments",
        },
        steers={
            "it says what is put on the page": "status occasion shown",
            "it says which days are required": "is_taken_over",
        },
        values={name: [date(2023, month, 1)] for month, name in enumerate(STEPS, start=1)},
    ),
    "sheet": Fields(
        says={"level": "全項目評価書"},
        left_out={IN_THE_SHEET: "note", "the name of the upload is not public": "file"},
        steers={"it orders the files": "dated_on"},
    ),
}
HEARING = ASSESSMENT | {
    "assessment": ASSESSMENT["assessment"].but(
        shown="heard_from heard_until",
        steers={"it ends the hearing's entry": "published_on"},
        values={
            "heard_from": [date(2024, 6, 4)],
            "heard_until": [date(2024, 7, 9)],
            "reviewed_on": [date(2024, 8, 1)],
            "submitted_on": [date(2024, 9, 1)],
        },
    )
}
VARIANTS = [
    Variant(
        "annual report",
        "layout:annual-report kind:annual-report",
        lambda rows: sheets.unpaged(rows["report"], reports.TODAY),
        {"figures": CARRIED},
        with_values("report", texts={}),
    ),
    Variant(
        "public report in the office's words",
        "page:public_report page:public_report_pdf template:reports/_sheet_errata.html",
        issued_page("public_report", YEAR),
        {"report": REPORT, "erratum": ERRATUM},
    ),
    Variant(
        "list of reports",
        "page:public_report_list",
        issued_page("public_report_list"),
        {"report": WITHOUT_TEXTS, "erratum": ERRATUM.but(left_out={IN_THE_REPORT: "place wrong right note"})},
    ),
    Variant(
        "charts",
        "page:public_report_pictures",
        issued_page("public_report_pictures", YEAR),
        {"report": WITHOUT_TEXTS, "figures": CHARTED},
    ),
    Variant(
        "charts as CSV",
        "page:public_report_csv",
        issued_page("public_report_csv", YEAR),
        {"figures": CHARTED.but(steers={"the file's name has it": "fiscal_year"})},
    ),
    Variant(
        "charts as JSON",
        "page:public_report_json",
        issued_page("public_report_json", YEAR),
        {"report": WITHOUT_TEXTS, "erratum": ERRATUM},
    ),
    Variant("guide to requests", "page:public_request_guide", with_links("public_request_guide"), GUIDE),
    Variant(
        "open data",
        "page:public_open_data",
        with_links("public_open_data"),
        {"policy": POLICY.but(shown="licence licence_url")},
    ),
    Variant(
        "published assessment",
        "page:public_assessments",
        assessments_page,
        ASSESSMENT,
        partial(with_assessment, is_published=True),
    ),
    Variant(
        "assessment open for opinions",
        "page:public_assessments",
        assessments_page,
        HEARING,
        partial(with_assessment, is_published=False),
    ),
    Variant(
        "assessments as an attachment",
        "template:public/_sheet_assessments.html",
        assessments_attachment,
        HEARING,
        partial(with_assessment, is_published=False),
    ),
]
NO_FIELDS = {
    "page:public_assessment_file": "it is the uploaded file",
    "page:public_request_form_pdf": "it is a blank form, which at most names a public entry",
    "page:public_request_form_word": "it is the same blank form",
    "template:disclosures/redaction/added_page.html": "its texts are read from an original, and nobody enters them",
}


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize("variant", VARIANTS, ids=str)
def test_each_field_is_printed_or_left_out_on_purpose(variant, rows):
    check(variant, rows)
