"""事前一括承認基準の手続: the criteria's rows, and the 事例 that a reported case adds to them (domain §1.11)."""

from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any

from django.db import transaction

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from registry.records.models import Criterion, CriterionScope, Ground, Precedent, RecordVersion
from registry.records.sheets.kinds import kind_of
from registry.records.sheets.regimes import criteria_closed_on


def require_open(records: Iterable[RecordVersion]) -> None:
    """Raise DomainError when a record cites the criteria with a 適用日 under the Act."""
    late = [record for record in records if _cites(record) and criteria_closed_on(record.applied_on)]
    if late:
        raise DomainError(
            "審議会事前一括承認基準は、令和5年4月1日から新しい事例に使えません（法の下では、一律の諮問は不要です）："
            + "、".join([str(record) for record in late])
        )


@transaction.atomic
def add_criterion(*, values: Mapping[str, Any], actor: Actor) -> Criterion:
    """類型の登録: a wording as the ward decided it. ValidationError for what the table refuses."""
    rules.require_action(actor, "edit_reference")
    criterion = Criterion(**values)
    return criterion.store_as(actor, action="edit_reference")


def add_precedents(records: Iterable[RecordVersion], *, on: date, actor: Actor, action: str) -> list[Precedent]:
    """事例への追加: each case under the criteria, once; part of the report, which has asked the table and locked."""
    return [_add_precedent(record, on, actor, action) for record in records if _is_new_case(record)]


def _cites(record: RecordVersion) -> bool:
    return not record.is_end and kind_of(record).has_grounds and Ground.PREAPPROVED in record.grounds


def _is_new_case(record: RecordVersion) -> bool:
    if not _cites(record) or record.criterion_id is None:
        return False
    return not Precedent.objects.filter(**_link(record), is_removed=False).exists()


def _link(record: RecordVersion) -> dict[str, Any]:
    identity = kind_of(record).identity
    return {identity: getattr(record, identity)}


def case_words(record: RecordVersion) -> dict[str, str]:
    """A case as the column 事例 writes it: the providing business, and who uses its information."""
    if kind_of(record).criterion_scope == CriterionScope.USE:
        return {
            "providing_number": record.providing_number,
            "providing_name": record.providing_activity_name,
            "using_number": record.activity_number,
            "using_name": record.activity_name,
        }
    return {
        "providing_number": record.activity_number,
        "providing_name": record.activity_name,
        "using_number": "",
        "using_name": record.partner_name,
    }


def _add_precedent(record: RecordVersion, on: date, actor: Actor, action: str) -> Precedent:
    precedent = Precedent.objects.filter(**_link(record)).first() or Precedent(**_link(record))
    values = {**case_words(record), "criterion": record.criterion, "added_on": on}
    return precedent.store_as(actor, action=action, is_removed=False, **values)
