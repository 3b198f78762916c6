"""Publishes and withdraws the errata (正誤表) of an issued annual report. The report itself is never modified."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date

from django.db import transaction

from incidents.models import YearlyTable
from nerima_core.history.conflicts import Difference
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_privacy.reports import errata
from nerima_privacy.reports.corrections import corrections, incident_places
from nerima_privacy.reports.models import AnnualReport, Erratum
from nerima_privacy.reports.services.meeting_papers import updating_papers


@transaction.atomic
def publish_errata(
    year: int,
    *,
    chosen: Sequence[Difference] = (),
    typed: Sequence[Difference] = (),
    note: str = "",
    on: date,
    actor: Actor,
) -> list[Erratum]:
    """Publish errata for the issued annual report of `year`, and return the new rows.

    `chosen` are differences from `corrections`, and `typed` are entered by hand. Those already published are skipped,
    and DomainError is raised if none is left. `note` is public too, and `on` is today.
    """
    rules.require_action(actor, "publish_errata")
    report = _locked(year)
    if not chosen and not typed:
        raise DomainError("掲載する相違を選択するか、箇所、誤および正を入力してください。")
    differences = corrections(report) if chosen else []
    if any(one not in differences for one in chosen):
        raise DomainError("選択した後に記録が変わりました。現在の相違を確認し、もう一度選択してください。")
    if any(one.before == one.after for one in typed):
        raise DomainError("誤と正が同じです。正には、訂正後の内容を入力してください。")
    rows: list[Erratum] = []
    standing = errata.in_effect(report)
    for one in [*chosen, *typed]:
        if errata.unpublished([one], [*standing, *rows]):
            row = Erratum(report=report, place=one.label, wrong=one.before, right=one.after, published_on=on)
            row.note, row.is_computed = note.strip(), one in chosen
            rows.append(row)
    if not rows:
        raise DomainError(
            "この内容は、既に正誤表に掲載しています。説明を改める場合は、先にその行を取り消してください。"
        )
    with updating_papers(report, on, actor):
        return [row.store_as(actor, action="publish_errata") for row in rows]


@transaction.atomic
def withdraw_errata(year: int, *, rows: Collection[Erratum], reason: str, on: date, actor: Actor) -> list[Erratum]:
    """Withdraw published errata from the annual report of `year`.

    They stay in the audit trail. Raises ReasonRequired.
    """
    rules.require_action(actor, "withdraw_errata")
    report = _locked(year)
    found = [row for row in errata.in_effect(report) if row in rows]
    if not found or len(found) != len(set(rows)):
        raise DomainError("掲載中の行から、取り消す行を選択してください。")
    with updating_papers(report, on, actor):
        for row in found:
            row.withdrawn_on = on
            row.save_as(actor, action="withdraw_errata", reason=reason)
    return found


def follow_corrected_table(
    *,
    table: YearlyTable,
    before: Mapping[str, object],
    reason: str,
    public_reason: str,
    on: date,
    actor: Actor,
    **signal: object,
) -> None:
    """Bring the errata of the year's issued report in line with its corrected table of incidents (表6).

    Differences that come from other registers are left for the office to publish.
    """
    report = AnnualReport.objects.select_for_update().of_year(table.fiscal_year)
    if report.printed is None:
        return
    places = incident_places(report.printed["sheet"]["incidents"], before, table.printed)
    differences = [difference for difference in corrections(report) if difference.label in places]
    published = [row for row in errata.in_effect(report) if row.place in places]
    if outdated := errata.outdated(differences, published):
        withdraw_errata(report.fiscal_year, rows=outdated, reason=reason, on=on, actor=actor)
    if chosen := errata.unpublished(differences, errata.in_effect(report)):
        publish_errata(report.fiscal_year, chosen=chosen, note=public_reason, on=on, actor=actor)


def _locked(year: int) -> AnnualReport:
    report: AnnualReport = AnnualReport.objects.select_for_update().of_year(year)
    if report.issued_on is None:
        raise DomainError(f"{report}は発行前のため、正誤表はありません。台帳または本文を修正してください。")
    return report
