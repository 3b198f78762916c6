"""監督: entries about a running 外部委託 or 電算結合; what a coming 変更 is asked about (前回承認分の検証)."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any
from uuid import uuid4

from django.db import transaction
from django.db.models import QuerySet
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.files.forms import Upload
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization.locks import lock_and_authorize
from registry.filing.timeline import timeline_of
from registry.records.contracts.services.supervision_files import attach_supervision_file
from registry.records.models import RecordVersion, SupervisionEntry
from registry.records.models.supervision import SELECTION
from registry.records.partners.periods import CompanyPeriod, period_containing, period_of_fact, periods_of
from registry.records.proposals.services.locks import locked_record
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING, kind_of

SUPERVISED = (LINKAGE, OUTSOURCING)
FIELDS = ("kind", "on", "count", "by_whom", "text")
_WRITTEN = (*FIELDS, "checks", "replaces_visit", "contract_version")  # the last three of an outsourcing only
_BEFORE_THE_START = (SELECTION, "pledge", "manager")


def is_supervised(record: RecordVersion) -> bool:
    """Whether records of this kind have entries."""
    return kind_of(record) in SUPERVISED


@transaction.atomic
def add_supervision(
    record: RecordVersion, *, values: Mapping[str, Any], actor: Actor, upload: Upload | None = None
) -> SupervisionEntry:
    """監督の記録の追加: `values` by FIELDS.

    Raises DomainError, ValidationError for what the kind of entry asks.
    """
    record = locked_record(record, actor, "add_supervision")
    entry = SupervisionEntry(token=uuid4(), **_identity(record))
    _fill(entry, values)
    _require_running(record, entry)
    _require_company_begun(entry)
    entry.store_as(actor, action="add_supervision")
    if upload is not None:
        attach_supervision_file(entry, upload=upload, actor=actor)
    return entry


@transaction.atomic
def correct_supervision(
    entry: SupervisionEntry,
    *,
    values: Mapping[str, Any],
    reason: str,
    lock: int,
    is_struck: bool,
    actor: Actor,
) -> SupervisionEntry:
    """監督の記録の訂正, or its being struck out; the trail keeps what stood before.

    Raises StaleEdit, DomainError, ValidationError.
    """
    entry = lock_and_authorize(entry, actor, "correct_supervision")
    entry.check_lock(lock)
    before = (entry.on, entry.kind == SELECTION)
    _fill(entry, values)
    if (entry.on, entry.kind == SELECTION) != before:
        _require_running(newest_version(entry), entry)
    if not is_struck:
        _require_company_begun(entry)
    entry.is_struck = is_struck
    return entry.store_as(actor, action="correct_supervision", reason=reason)


def entries_of(record: RecordVersion) -> QuerySet:
    """All entries of what `record` is a version of, newest first; none for a kind that is not supervised."""
    if not is_supervised(record):
        return SupervisionEntry.objects.none()
    return SupervisionEntry.objects.filter(**_identity(record))


def company_entries(record: RecordVersion, periods: Sequence[CompanyPeriod]) -> QuerySet:
    """Return the entries of the company that `record` names. `periods` are those of its contract."""
    entries = entries_of(record)
    if not periods:
        return entries
    own = period_containing(periods, record.pk)
    facts = entries.values_list("pk", "contract_version", "on")
    return entries.filter(pk__in=[key for key, version, day in facts if period_of_fact(periods, version, day) is own])


def decided_on(record: RecordVersion) -> date | None:
    """The day of the decision about a version: the council's, else that of the report, else its first day in force."""
    council = (record.change_council_date if kind_of(record).change_bracket and record.is_change else None) or (
        record.council_date
    )
    return council.start or record.reported_on or record.valid_from


def newest_version(entry: SupervisionEntry) -> RecordVersion:
    """The version that took effect last of what the entry is about, and of its company."""
    period = period_of_fact(periods_of(entry.outsourcing_id), entry.contract_version_id, entry.on)
    if period:
        return period.latest
    versions = (entry.linkage or entry.outsourcing).versions
    return versions.filter(valid_from__isnull=False).select_related("proposal").order_by("-valid_from", "-pk").first()


def _identity(record: RecordVersion) -> dict[str, Any]:
    if not is_supervised(record):
        raise DomainError("監督の記録は、外部委託と電算結合に付けます。その記録票のページから登録してください。")
    name = kind_of(record).identity
    return {name: getattr(record, name)}


def _fill(entry: SupervisionEntry, values: Mapping[str, Any]) -> None:
    for name in _WRITTEN:
        if name in values:
            setattr(entry, name, values[name])


def _require_running(record: RecordVersion, entry: SupervisionEntry) -> None:
    """In force on that day or today: a 誓約書 is signed before the work begins. A selection may be of any day."""
    on, today = entry.on, timezone.localdate()
    if on > today:
        raise DomainError("本日より後の日付は入力できません。実施した後に登録してください。")
    versions = timeline_of(record).versions(record)
    if entry.kind == SELECTION and versions.filter(valid_from__isnull=False).exists():
        return
    if not (versions.as_of(on) | versions.as_of(today)).exists():
        raise DomainError(f"{format_date(on)}に効力のある委託または結合ではありません。日付を確認してください。")


def _require_company_begun(entry: SupervisionEntry) -> None:
    if entry.contract_version_id is None or entry.kind in _BEFORE_THE_START:
        return
    periods = periods_of(entry.outsourcing_id)
    period = period_containing(periods[1:], entry.contract_version_id)
    if period and entry.on < period.first_day:
        raise DomainError(
            f"「{period.name}」への委託は、{format_date(period.first_day)}からです。実施日と委託先を確認してください。"
            "開始前の確認は、「選定・契約の確認」として登録します。"
        )
