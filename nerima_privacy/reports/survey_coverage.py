"""Describes how many departments the report's gross counts of persons (延べ人数) cover, if the survey is incomplete."""

from collections.abc import Mapping

from nerima_privacy.reports.facts import Facts
from registry.records.models import SheetStatus, SurveySheet

KEY = "survey_coverage"
SUMS = {"out_of_purpose_persons": "目的外利用", "provision_persons": "外部提供"}


def coverage(facts: Facts) -> dict[str, str]:
    """Return two phrases on how far the yearly survey of departments covers the annual report's totals.

    `sums` names the counts of persons that are summed from the survey, and `share` says how many departments answered.
    """
    provenance = facts.provenance
    summed = [code for code in SUMS if code not in provenance.carried and provenance.number(code) is not None]
    return {
        "sums": "および".join(SUMS[code] for code in summed),
        "share": f"{facts.persons.sheets:,}課のうち{facts.persons.submitted:,}課",
    }


def gap_values(facts: Facts) -> dict[str, dict[str, str]]:
    """Return {KEY: `coverage(facts)`} if the annual report prints a total from an incomplete survey, else {}.

    The result is stored in the report's values.
    """
    found = coverage(facts)
    return {KEY: found} if found["sums"] and not facts.persons.is_complete else {}


def note(gap: Mapping[str, str] | None) -> str:
    """Return the annual report's footnote that its counts of persons omit departments that did not answer.

    `gap` is a result of `coverage`. Without it, return "".
    """
    if not gap:
        return ""
    return f"{gap['sums']}の延べ人数は、調査の対象とした{gap['share']}の回答の合計であり、未回答の課の分を含まない。"


def cautions(year: int) -> list[str]:
    """Return a warning for the approver that names the departments yet to submit the year's survey, or []."""
    sheets = list(SurveySheet.objects.filter(survey__fiscal_year=year).select_related("department__parent"))
    missing = [sheet.department.full_name for sheet in sheets if sheet.status != SheetStatus.SUBMITTED]
    if not missing:
        return []
    share = f"{len(sheets):,}課のうち{len(sheets) - len(missing):,}課"
    return [f"状況調査票を提出したのは、{share}です（未提出：{'、'.join(missing)}）。"]


def is_being_corrected(year: int) -> bool:
    """Return whether a survey sheet of `year` has been returned to its department, so that the sums lack it for the
    moment.
    """
    drafts = SurveySheet.objects.filter(survey__fiscal_year=year, status=SheetStatus.DRAFT)
    return drafts.exclude(return_reason="").exists()
