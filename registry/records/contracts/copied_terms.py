"""Warnings about outdated terms that a change or a renewal copied from the previous contract."""

from collections.abc import Iterator
from datetime import date
from typing import cast

from nerima_core.common.wareki import format_date
from registry.records.contracts.subcontract_consents import copied_consents
from registry.records.models import OutsourcingVersion, RecordVersion, Renewal
from registry.records.partners.replacements import labels_of, shared_values


def copied_term_remarks(record: RecordVersion) -> Iterator[str]:
    """Yield warnings about possibly outdated contract terms that a change copied from the previous version.

    Nothing is updated automatically, because a longer period may mean either an amended contract or a new one.
    """
    if not isinstance(record, OutsourcingVersion) or not record.is_change or record.is_end:
        return
    if record.contract_renewal != Renewal.AUTOMATIC:
        yield from _unchanged_end_warnings(record)
        yield from _early_end_warnings(record)
        yield from _copied_detail_warnings(record)
        yield from _copied_consent_warnings(record)


def _unchanged_end_warnings(record: OutsourcingVersion) -> Iterator[str]:
    last_day = record.contract_to.end
    if last_day is None or last_day == record.period_to.end:
        return
    former = cast(OutsourcingVersion, record.replaces)
    if last_day == former.contract_to.end == former.period_to.end:
        yield (
            f"委託期間が変わりましたが、契約期間の末日は{format_date(last_day)}のままです。"
            "契約も変更する場合は、契約期間を修正してください。"
        )


def _early_end_warnings(record: OutsourcingVersion) -> Iterator[str]:
    last_day = record.contract_to.end
    former = cast(OutsourcingVersion, record.replaces)
    if record.valid_from or last_day is None or record.contract_renewal != Renewal.NONE:
        return
    is_changed = last_day != former.contract_to.end or former.contract_renewal != Renewal.NONE
    if is_changed and last_day < (record.period_to.end or date.max):
        yield (
            f"契約は{format_date(last_day)}に終わりますが、委託はその後も続く記載です。"
            "委託も終わる場合は、委託期間の末日を修正してください。"
        )


def _copied_detail_warnings(record: OutsourcingVersion) -> Iterator[str]:
    first_day = record.contract_from.start
    if first_day is None:
        return
    former = cast(OutsourcingVersion, record.replaces)
    if first_day == former.contract_from.start or first_day <= (former.valid_from or date.max):
        return
    if names := shared_values(record, former, ["contract_number", "clauses_signed_on"]):
        yield (
            f"契約期間の初日が変わりましたが、{labels_of(names)}は前の契約と同じです。"
            "新しい契約の場合は、修正するか空欄にしてください。"
        )


def _copied_consent_warnings(record: OutsourcingVersion) -> Iterator[str]:
    advice = "その日付に修正してください。"
    if record.valid_from:
        advice = "「契約内容を登録」で、その日付を入力してください。"
    for row in copied_consents(record):
        yield (
            f"「{row['name']}」への再委託の承諾日（{row['permitted_on']}）は、前の契約から引き継いだものです。"
            f"新しい契約で改めて承諾した場合は、{advice}"
        )
