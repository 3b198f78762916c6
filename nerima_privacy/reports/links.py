"""数の行き先: each figure of the report leads to the list that it counts, on the day that it counts."""

from urllib.parse import urlencode

from django.urls import reverse

from disclosures.statistics.behind import APPEALS, REQUESTERS, REQUESTS, Figure
from nerima_core.common.wareki import format_date
from nerima_privacy.reports.facts import Facts
from registry.records.models import Survey

LISTS = {
    "activities": "activity_list",
    "files": "personal_file_list",
    "outsourcings": "outsourcing_list",
    "linkages": "linkage_list",
}


def links_of(facts: Facts) -> dict[str, str]:
    """{code of a figure: address}; `counted` begins the address of a disclosures.statistics.behind.Figure.

    One statement.
    """
    on_the_day = urlencode({"as_of": format_date(facts.last_day, "short")})
    counted = f"{reverse('request_list')}?figure="
    found = {code: f"{reverse(page)}?{on_the_day}" for code, page in LISTS.items()}
    found |= {
        "counted": counted,
        **{table: f"{counted}{Figure(facts.year, table).key}" for table in (REQUESTS, REQUESTERS, APPEALS)},
        "published_files": f"{reverse('personal_file_list')}?{on_the_day}&register=act",
        "incidents": f"{reverse('incident_list')}?year={facts.year}&slips=1",
        "leak_reports": f"{reverse('incident_list')}?told={facts.year}",
        "works": reverse("assessed_work_list"),
        "reviews": reverse("assessed_work_list", query={"reviewed": facts.year}),
    }
    if survey := Survey.objects.filter(fiscal_year=facts.year).first():
        rows = reverse("survey_row_list", args=[survey.pk])
        found |= {"out_of_purpose_persons": f"{rows}?kind=use", "provision_persons": f"{rows}?kind=provision"}
    return found
