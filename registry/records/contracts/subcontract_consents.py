"""Finds subcontracting consent dates that are missing, or that a new contract's sheet copied from the previous one."""

from datetime import date

from nerima_core.common.row_fields import date_in
from registry.records.models import OutsourcingVersion, Renewal


def copied_consents(record: OutsourcingVersion) -> list[dict[str, str]]:
    """Return the subcontract rows (再委託) whose consent date (承諾日) was copied from an earlier contract."""
    first_day = record.contract_from.start
    if first_day is None or not record.is_change or record.contract_renewal == Renewal.AUTOMATIC:
        return []
    rows = [row for row in record.subcontracts if (date_in(row, "permitted_on").start or date.max) < first_day]
    if not rows:
        return []
    versions = OutsourcingVersion.objects.filter(outsourcing=record.outsourcing_id, is_superseded=False)
    earlier = versions.filter(valid_from__lt=first_day).exclude(pk=record.pk)
    former_rows = [row for sheet in earlier if _is_of_contract_before(sheet, first_day) for row in sheet.subcontracts]
    return [row for row in rows if row in former_rows]


def _is_of_contract_before(sheet: OutsourcingVersion, first_day: date) -> bool:
    last_day: date = sheet.contract_to.end or sheet.last_day or date.min
    return last_day < first_day and sheet.contract_from.start != first_day


def missing_consent_fields(record: OutsourcingVersion) -> dict[str, int]:
    """Return a dict from form field name to row index for the subcontracts with no consent date under this contract."""
    copied = copied_consents(record)
    return {
        f"permitted_on_{position}": position
        for position, row in enumerate(record.subcontracts)
        if row in copied or not row["permitted_on"]
    }
