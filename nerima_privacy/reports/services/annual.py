"""運用状況の編集と発行: the words of a year, and the day from which the report stays as it is."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from incidents.publication.services.yearly_tables import publish_yearly_table, require_publishable
from nerima_core.common import fiscal_year
from nerima_core.common.validators import MAX_TEXT
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.services import approvals, issuance
from nerima_core.dispatches.services.issuance import NO_ISSUE_DETAILS, IssueDetails
from nerima_core.files import issued_pdfs
from nerima_core.history.anchors import Anchor
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import features, rules
from nerima_privacy.reports import checks, sheets
from nerima_privacy.reports.annual import data_of
from nerima_privacy.reports.facts import PAPER_KIND, Facts, facts_of, facts_to_issue
from nerima_privacy.reports.models import AnnualReport, ReportStatus
from nerima_privacy.reports.texts import BLOCKS, unknown_places


class DoesNotAddUp(DomainError):
    """検算のあわない報告: issued only with a word of reason, which is printed as its note."""

    def __init__(self, faults: Sequence[str]) -> None:
        super().__init__(
            f"一致しない数があります：{'、'.join(faults)}。このまま発行する場合は、理由を注記に入力してください（報告に掲載します）。"
        )


@transaction.atomic
def edit_annual_report(year: int, *, texts: Mapping[str, str], lock: int, actor: Actor) -> AnnualReport:
    """運用状況の文の編集: the blocks that this year says in other words than the layout.

    Raises DomainError, StaleEdit, and ValidationError for a place in braces that stands for nothing.
    """
    rules.require_action(actor, "edit_annual_report")
    report = _locked(year)
    report.check_lock(lock)
    usual = sheets.wording_of(report)[sheets.CODE]["wording"]["phrases"]
    given = {key: _typed(texts[key]) for key in BLOCKS if key in texts}
    if faults := _faults(given):
        raise ValidationError(faults)
    hidden = {key: text for key, text in report.texts.items() if not features.is_on(key)}
    report.texts = hidden | {key: text for key, text in given.items() if text != usual[key]}
    report.store_as(actor, action="edit_annual_report")
    approvals.void(PAPER_KIND, report, actor=actor, action="edit_annual_report")
    return report


def _typed(text: str) -> str:
    return text.strip().replace("\r\n", "\n")  # a browser's line ends


def _faults(texts: Mapping[str, str]) -> dict[str, str]:
    found = {}
    for key, text in texts.items():
        if wrong := unknown_places(text):
            found[key] = (
                f"{'、'.join(wrong)}は、差込み項目にありません。「差込み項目」にある名称を｛｝で囲んでください。"
            )
        elif len(text) > MAX_TEXT:
            found[key] = f"{MAX_TEXT:,}文字以内で入力してください。"
    return found


@transaction.atomic
def issue_annual_report(
    year: int,
    *,
    issued_on: date,
    remark: str,
    lock: int,
    on: date,
    actor: Actor,
    particulars: IssueDetails = NO_ISSUE_DETAILS,
) -> AnnualReport:
    """運用状況の発行: frozen with its figures, its words and the wording of the day, and kept as PDF; `on` is today.

    An unpublished 表6 is published with it. Raises DomainError, StaleEdit, DoesNotAddUp, NotReady, and ValidationError
    for a day before the year's end or in the future.
    """
    rules.require_action(actor, "issue_annual_report")
    report = _locked(year)
    report.check_lock(lock)
    if not is_over_by(year, issued_on):
        raise ValidationError({"issued_on": "発行日には、年度の終了後の日を入力してください。"})
    if issued_on > on:
        raise ValidationError({"issued_on": f"発行日は、本日（{format_date(on)}）までの日にしてください。"})
    report.remark = _typed(remark)
    facts = facts_of(year)
    if facts.awaits_table:  # first, so that the approval is compared with the very rows that are frozen
        publish_yearly_table(year, on=issued_on, actor=actor)
        facts = facts_of(year)
    told = sheets.as_it_stands(report, facts)
    _require_sums(facts, told, report.remark)
    layouts = sheets.wording_of(report)
    anchor = Anchor.now(timezone.now()).printed
    given = {"particulars": replace(particulars, sent_on=issued_on), "options": {"remark": report.remark}}
    with issuance.issue(PAPER_KIND, report, on=on, actor=actor, **given):
        report.printed = {"sheet": told, "data": data_of(facts), "layouts": layouts, "anchor": anchor}
        report.printed["explains_anchor"] = bool(anchor)  # a report of an earlier release prints as it was issued
        report.status, report.issued_on = ReportStatus.ISSUED, issued_on
        report.store_as(actor, action="issue_annual_report", reason=report.remark)
    issued_pdfs.keep(sheets.CODE, report, actor=actor)
    return report


def require_ready(year: int, remark: str, on: date, actor: Actor) -> None:
    """Raise as `issue_annual_report` would today."""
    rules.require_action(actor, "issue_annual_report")
    report = _locked(year)
    facts = facts_to_issue(year)
    if not is_over_by(year, on):
        raise DomainError("年度が終了していないため、決裁は依頼できません。")
    if facts.awaits_table:
        require_publishable(facts.table, on)
    _require_sums(facts, sheets.as_it_stands(report, facts), _typed(remark))


def is_over_by(year: int, day: date) -> bool:
    """Whether the fiscal year has ended before `day`."""
    return day > fiscal_year.last_day(year)


def _require_sums(facts: Facts, values: Mapping[str, Any], remark: str) -> None:
    if (faults := checks.mismatches(checks.checks(facts, values))) and not remark:
        raise DoesNotAddUp(faults)


def _locked(year: int) -> AnnualReport:
    report = AnnualReport.objects.select_for_update().filter(fiscal_year=year).first() or AnnualReport(fiscal_year=year)
    if report.status == ReportStatus.ISSUED:
        raise DomainError(
            f"{report}は発行済みです。発行後に変わった数は、正誤に表示します。誤りは「正誤表に掲載」で訂正します。"
        )
    return report
