"""Queries for the yearly renewal (年度更新): which contracts a department must renew, and when each expires."""

from collections.abc import Collection, Iterable, Mapping
from copy import copy
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any, cast
from zlib import crc32

from django.db.models import Exists, F, OuterRef, Q, QuerySet, Value
from django.db.models.functions import Coalesce
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.history.approvals import SIGNATURES, Line
from nerima_core.history.fact_snapshots import ChangedFact
from nerima_core.organization import features
from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import with_predecessors
from registry.records.linked_contracts.renewals import linkages_of
from registry.records.models import (
    EndingAnswer,
    OutsourcingVersion,
    PeriodEnd,
    Proposal,
    RecordVersion,
    Renewal,
    RenewalBatch,
    RenewalLine,
    RenewalSheetLine,
)
from registry.records.models.endings import activity_abolished_by
from registry.records.models.record_versions import end_in_effect
from registry.records.models.renewals import (
    AHEAD,
    OPEN,
    BatchStatus,
    RenewalChoice,
    has_change_or_end,
    is_held,
    lines_with_batch_drafts,
)
from registry.records.register import facts
from registry.records.register.services.revisions import NEW_TERM, set_start
from registry.records.review.comparing import between
from registry.records.sheets.kinds import OUTSOURCING, kind_of
from registry.records.states import UNDECIDED, Status

_YEAR, _DAY = timedelta(days=365), timedelta(days=1)


@dataclass(frozen=True)
class Contract:
    """The latest version of an outsourcing, with the last day of its current contract."""

    record: OutsourcingVersion
    last_day: date

    @property
    def title(self) -> str:
        """The contract's subject, or the record's name if it has none, as may happen with a migrated record."""
        return self.record.subject or str(self.record)

    @property
    def is_assumed(self) -> bool:
        """Whether `last_day` is assumed to be the end of the fiscal year, because the sheet does not
        state that date.
        """
        return self.last_day not in (self.record.contract_to.end, self.record.last_day)

    @property
    def next_period(self) -> tuple[date, date]:
        """The first and last day of the one-year term that follows the current contract."""
        first = self.last_day + _DAY
        return first, date(first.year + 1, first.month, 1) + (first.day - 2) * _DAY


def renewal_candidates(day: date) -> QuerySet[OutsourcingVersion]:
    """Return the outsourcing versions that may be due for renewal around `day`; `due` narrows them further.

    Excluded are versions that ended over a year ago, have a change or an end filed, are confirmed to end, or end
    with their activity.
    """
    return _running_out(day).filter(~has_change_or_end(OutsourcingVersion))


def pending_renewals(day: date) -> QuerySet[OutsourcingVersion]:
    """Return the expiring outsourcing versions whose change or end is undecided, or whose renewal awaits approval."""
    return _running_out(day).filter(is_requested())


def is_requested() -> Q:
    """Return a filter for versions whose change or end is undecided, or whose renewal awaits the department head."""
    undecided = OutsourcingVersion.objects.filter(replaces=OuterRef("pk"), status__in=UNDECIDED, valid_from=None)
    lines = RenewalLine.objects.filter(record=OuterRef("pk"), batch__status=BatchStatus.AWAITING_HEAD)
    awaits_head = Exists(lines.exclude(choice=RenewalChoice.NONE)) & ~has_change_or_end(OutsourcingVersion)
    return Q(Exists(undecided.exclude(end_in_effect()).exclude(is_held())) | awaits_head)


def undecided(records: Iterable[OutsourcingVersion], day: date) -> set[int]:
    """Return the pks of the expiring `records` whose renewal or end has not yet been entered or decided.

    The set is empty if the yearly renewal feature is switched off.
    """
    if not features.is_on("renew_contracts"):
        return set()
    keys = [contract.record.pk for contract in expiring_contracts(records, day)]
    return set((renewal_candidates(day) | pending_renewals(day)).filter(pk__in=keys).values_list("pk", flat=True))


def may_run_out(record: OutsourcingVersion, day: date) -> bool:
    """Return whether the record's own fields allow it to be due for renewal, without a query.

    False means that it is in neither `renewal_candidates` nor `pending_renewals`.
    """
    if record.valid_from is None or record.contract_renewal == Renewal.NONE:
        return False
    if (record.valid_to or date.max) <= day - _YEAR:
        return False
    last_day = min(record.last_day or date.max, record.contract_to.end or date.max)
    return record.contract_renewal == Renewal.YEARLY or last_day <= day + AHEAD


def _running_out(day: date) -> QuerySet[OutsourcingVersion]:
    since, until = day - _YEAR, day + AHEAD
    may_end = (
        Q(contract_renewal=Renewal.YEARLY)
        | Q(valid_to__lte=until + _DAY)
        | Q(contract_to__end__gte=since.isoformat(), contract_to__end__lte=until.isoformat())
    )
    # A record that had already ended when it was migrated needs no renewal.
    lasted = Q(valid_to__gt=since) & (Q(proposal__migrated_on=None) | Q(proposal__migrated_on__lt=F("valid_to")))
    answers = PeriodEnd.objects.filter(outsourcingversion=OuterRef("pk"), until=OuterRef("valid_to"))
    next_term = Coalesce(OuterRef("valid_to"), Value(max(day, _last_year_end(day) + _DAY)))
    return OutsourcingVersion.objects.filter(
        may_end,
        ~activity_abolished_by(next_term),
        Q(valid_to=None) | lasted,
        ~Exists(answers.filter(answer=EndingAnswer.ENDS)),
        valid_from__isnull=False,
        is_superseded=False,
    ).exclude(contract_renewal=Renewal.NONE)


def runs_out_for_renewal(day: date) -> Q:
    """Return a filter for outsourcings whose period ends soon or has ended, and that are likely to be renewed.

    They are marked as renewing yearly or automatically, or have no such setting and end with the fiscal year.
    """
    last_day = fiscal_year.last_day(fiscal_year.of(day))
    lasts = Q(contract_to__end="") | Q(contract_to__end__gte=last_day.isoformat())
    seems_yearly = Q(lasts, contract_renewal="", valid_to=last_day + _DAY)
    return Q(
        Q(contract_renewal__in=[Renewal.YEARLY, Renewal.AUTOMATIC]) | seems_yearly, valid_to__lte=day + AHEAD + _DAY
    )


def due(rows: QuerySet[OutsourcingVersion], day: date) -> list[Contract]:
    """Return a Contract for those of `rows` that expire soon or have expired, earliest first, in one query.

    `rows` should come from `renewal_candidates`. A row with no renewal setting counts only if it ends with a fiscal
    year.
    """
    return expiring_contracts(rows.select_related("proposal__department__parent", "transferred_to__parent"), day)


def expiring_contracts(records: Iterable[OutsourcingVersion], day: date) -> list[Contract]:
    """Return a Contract for the already loaded records that expire soon or have expired, earliest first.

    A record with no renewal setting counts only if it ends with a fiscal year.
    """
    found = [Contract(record, last) for record in records if (last := _last_day(record, day))]
    return sorted(found, key=lambda one: (one.last_day, one.record.activity_number, one.record.pk))


def _last_day(record: Any, day: date) -> date | None:
    """Return the last day of the record's current contract, for the yearly renewal.

    Returns None if that day is unknown or more than `AHEAD` away, or if nothing suggests a yearly contract.
    """
    named = None if record.contract_renewal == Renewal.AUTOMATIC else record.contract_to.end
    if named is not None and named < max(record.valid_from, day - _YEAR):
        named = None  # the date is an earlier contract's: the sheet was never updated
    if named is None and record.contract_renewal == Renewal.YEARLY:
        named = _end_of_year(record, day)
    last: date | None = min(filter(None, (named, record.last_day)), default=None)
    if last is None or last > day + AHEAD:
        return None
    return last if record.contract_renewal or _ends_a_year(last) else None


def _last_year_end(day: date) -> date:
    """Return the latest end of a fiscal year that is past on `day`, or at most `AHEAD` away."""
    return fiscal_year.last_day(fiscal_year.of(day + AHEAD + _DAY) - 1)


def _end_of_year(record: Any, day: date) -> date | None:
    last = _last_year_end(day)
    goes_by_years = record.last_day is None or _ends_a_year(record.last_day)
    return last if goes_by_years and last >= max(record.valid_from, record.proposal.migrated_on or date.min) else None


def _ends_a_year(day: date) -> bool:
    return day == fiscal_year.last_day(fiscal_year.of(day))


def contracts_of(department: Department, day: date) -> list[Contract]:
    """Return the contracts due for renewal in the department and in the departments whose work it took over."""
    owned = OutsourcingVersion.owned_by(with_predecessors([department.pk], day=day))
    return due(renewal_candidates(day).filter(owned), day)


def awaiting_renewal(record: RecordVersion, day: date) -> Contract | None:
    """Return the Contract of the record's outsourcing if its yearly renewal (年度更新) is on and due, else None.

    `record` may be any version of the outsourcing.
    """
    if not (isinstance(record, OutsourcingVersion) and record.outsourcing_id and features.is_on("renew_contracts")):
        return None
    return next(iter(due(renewal_candidates(day).filter(outsourcing=record.outsourcing_id), day)), None)


def possible_successors(contracts: Collection[Contract]) -> dict[int, OutsourcingVersion]:
    """Return a dict from record pk to a new outsourcing that may replace that contract, in one query.

    Such an outsourcing has the same activity and starts during the contract's next term.
    """
    is_live = Q(valid_from__isnull=False, is_superseded=False) | Q(valid_from=None, status__in=UNDECIDED)
    activities = {contract.record.activity_id for contract in contracts} - {None}
    rows = OutsourcingVersion.objects.filter(is_live, activity__in=activities, replaces=None, is_called_off=False)
    found: dict[int, OutsourcingVersion] = {}
    for other in rows.select_related("proposal").order_by("pk"):
        begins = other.valid_from or OUTSOURCING.period(other)[0] or date.min
        for contract in contracts:
            first, last = contract.next_period
            if contract.record.activity_id == other.activity_id and first <= begins <= last:
                found.setdefault(contract.record.pk, other)
    return found


def under_way(department: Department, day: date) -> list[OutsourcingVersion]:
    """Return the department's requests, still undecided, to change or end a contract that is due for renewal."""
    owned = OutsourcingVersion.objects.filter(OutsourcingVersion.owned_by(with_predecessors([department.pk], day=day)))
    rows = OutsourcingVersion.objects.filter(~is_held(), replaces__in=owned, valid_from=None, status__in=UNDECIDED)
    rows = rows.exclude(replaces__contract_renewal=Renewal.NONE).select_related("proposal", "replaces__proposal")
    return [row for row in rows.order_by("pk") if _last_day(row.replaces, day)]


def open_batch(department: Department, day: date) -> RenewalBatch | None:
    """Return the department's renewal batch that is a draft or awaits approval, or None.

    After a merger or split there may be several. Its own batch is preferred, then the oldest batch of a predecessor.
    """
    batches = list(RenewalBatch.objects.filter(status__in=OPEN).order_by("pk"))
    if own := next((batch for batch in batches if batch.department_id == department.pk), None):
        return own
    earlier = with_predecessors([department.pk], day=day) if batches else set()
    return next((batch for batch in batches if batch.department_id in earlier), None)


def marked_lines(batch: RenewalBatch) -> list[RenewalLine]:
    """Return the batch's lines that have a choice (renew, change or end), in the order of the renewal table."""
    lines = batch.lines.exclude(choice=RenewalChoice.NONE).select_related(
        "proposal", "linkage", "record__proposal__department__parent", "record__transferred_to__parent"
    )
    return with_drafts(lines.order_by("last_day", "record__activity_number", "record"))


def with_drafts(rows: Iterable[RenewalLine]) -> list[RenewalLine]:
    """Return the renewal batch's lines (one per contract), with `draft` set on those to be renewed with changes.

    `draft` is the contract's draft new version. Such a line takes its term and contract number from the draft, which is
    where they are stored once it exists.
    """
    lines = list(rows)
    changes = {(line.proposal_id, line.record_id): line for line in lines if line.choice == RenewalChoice.CHANGE}
    drafts = OutsourcingVersion.objects.filter(is_held(), proposal__in=[key for key, _ in changes], status=Status.DRAFT)
    for draft in drafts.select_related("proposal"):
        if line := changes.get((draft.proposal_id, draft.replaces_id or 0)):
            line.draft = draft
            line.starts_on = OUTSOURCING.period(draft)[0] or line.starts_on
            line.ends_on = draft.contract_to.end or line.ends_on
            line.contract_number = draft.contract_number
    return lines


def holding_batch(proposal: Proposal, records: Iterable[RecordVersion]) -> RenewalBatch | None:
    """Return the open renewal batch with which this draft proposal goes to the department head, or None."""
    if not any(isinstance(record, OutsourcingVersion) and record.is_change for record in records):
        return None
    line = lines_with_batch_drafts().filter(proposal=proposal).select_related("batch").first()
    return line.batch if line else None


def approval_in_batch(proposal: Proposal) -> list[Line]:
    """Return the summary line on the department head's approval of the renewal batch that submitted the proposal.

    The list is empty if no approved batch contains the proposal.
    """
    is_in_it = Q(pk__in=RenewalLine.objects.filter(proposal=proposal).values("batch"))
    is_in_it |= Q(pk__in=RenewalSheetLine.objects.filter(proposal=proposal).values("batch"))
    batches = RenewalBatch.objects.filter(is_in_it).select_related("approved_by")
    batch = batches.first()
    if batch is None or batch.approved_by is None or batch.approved_on is None:
        return []
    return [(SIGNATURES[-1], f"{batch.approver_name}（{format_date(batch.approved_on)}、{batch}で承認）")]


def entered_changes(line: RenewalLine) -> list[ChangedFact]:
    """Return what the user changed, apart from the new term, in the draft proposal for one contract's renewal."""
    sheets = line.draft.proposal.records() if line.draft else []
    return [change for sheet in sheets for change in _entered_on(sheet, line)]


def _entered_on(sheet: RecordVersion, line: RenewalLine) -> list[ChangedFact]:
    label = kind_of(sheet).label
    if sheet.replaces is None:
        return [ChangedFact(f"{label}の追加", after=sheet.shown_title)]
    cells = between(cast(RecordVersion, sheet.replaces), sheet).items()
    if sheet == line.draft:
        return [ChangedFact(cell.label, cell.before, cell.after) for name, cell in cells if name not in NEW_TERM]
    term = [PartialDate.of(day) for day in (line.starts_on, line.ends_on) if day]
    entered = [cell for name, cell in cells if getattr(sheet, name) not in term]
    return [ChangedFact(f"{label}の{cell.label}", cell.before, cell.after) for cell in entered]


def ineffective_line_reasons(lines: Collection[RenewalLine]) -> dict[int, str]:
    """Return a dict from renewal line pk to why the contract's approved new version will never take effect.

    It was either cancelled, or the contract ended first. Other lines are omitted.
    """
    filed = {(line.proposal_id, line.record.outsourcing_id): line.pk for line in lines if line.proposal_id}
    in_its_place = OutsourcingVersion.objects.filter(
        outsourcing=OuterRef("outsourcing"), valid_from=OuterRef("valid_from"), is_superseded=False
    )
    sheets = OutsourcingVersion.objects.filter(
        Q(is_called_off=True) | Q(~Exists(in_its_place), is_superseded=True),
        proposal__in={proposal for proposal, _ in filed},
    )
    return {
        filed[proposal, contract]: "取りやめ" if is_called_off else "効力発生前に終了"
        for proposal, contract, is_called_off in sheets.values_list("proposal", "outsourcing", "is_called_off")
        if (proposal, contract) in filed
    }


def set_exclusions(lines: Collection[RenewalLine], department: Department, day: date) -> None:
    """Set `exclusion` on each contract's renewal line: why `department` cannot renew it, or "". Does not save.

    A line also loses its paired system-linkage record (電算結合) if that was filed separately meanwhile, or was removed
    from the line's draft proposal.
    """
    linkages = linkages_of({line.record: line.last_day for line in lines if line.linkage_id}).offered
    last_days = {one.record.pk: one.last_day for one in contracts_of(department, day)}
    own = with_predecessors([department.pk], day=day)
    for line in lines:
        if line.linkage_id:
            line.linkage = linkages.get(line.record_id)
        if line.draft and line.takes_linkage:
            replaced = [sheet.replaces for sheet in line.draft.proposal.records()]
            line.linkage = line.linkage if line.linkage in replaced else None
        if line.record.owner.pk not in own:
            line.exclusion = "他の課に移管されています。"
        elif line.record_id not in last_days:
            line.exclusion = "別の手続で、変更、終了または訂正が行われています。"
        else:
            line.exclusion = "" if last_days[line.record_id] == line.last_day else "契約期間の末日が変わっています。"


def coming_changes(starts: Mapping[OutsourcingVersion, date], day: date) -> dict[int, list[ChangedFact]]:
    """Return a dict from outsourcing record pk to the copied values, such as names, that a renewal would update.

    `starts` gives the first day of each record's next version. Records with no outdated values are omitted.
    """
    sheets = [copy(record) for record in starts]
    for sheet, (record, first) in zip(sheets, starts.items(), strict=True):
        sheet.pk, sheet.replaces, sheet.valid_from = None, record, None
        set_start(sheet, first)
    found = zip(starts, facts.outdated(sheets, day), strict=True)
    return {record.pk: facts.changes(record, values) for record, values in found if values}


def changes_of(lines: Iterable[RenewalLine], day: date) -> dict[int, list[ChangedFact]]:
    """Return a dict from outsourcing record pk to the changes that approving the contract's renewal would make.

    These are the user's edits if the line has a draft version, and otherwise the automatic updates from
    `coming_changes`. Lines that are excluded or end their contract are omitted.
    """
    going_on = [line for line in lines if line.choice != RenewalChoice.END and not line.exclusion]
    found = coming_changes({line.record: line.starts_on for line in going_on if line.starts_on and not line.draft}, day)
    return found | {line.record_id: entered_changes(line) for line in going_on if line.draft}


def digest(shown: object) -> str:
    """Return a short checksum of `shown`, so that a submitted page can identify the data that it displayed."""
    return f"{crc32(repr(shown).encode()):08x}"


def line_version_token(line: RenewalLine, changes: Mapping[int, list[ChangedFact]]) -> str:
    """Return the renewal line's part of the token by which a stale approval page is detected.

    It is the pk for an excluded line, "pk.digest" for a line with changes, a draft or a linkage, and otherwise "".
    """
    found = changes.get(line.record_id)
    if not line.exclusion and (found or line.draft or line.takes_linkage):
        return f"{line.pk}.{digest([found, line.starts_on, line.ends_on, line.linkage_id])}"
    return str(line.pk) if line.exclusion else ""


def batch_version_token(
    batch: RenewalBatch, lines: Collection[RenewalLine], changes: Mapping[int, list[ChangedFact]] | None = None
) -> str:
    """Return a token for a batch of contract renewals as the department head sees it, to detect a stale page.

    It covers the batch's `lock`, which contracts are excluded, and what approval would change (`changes_of`).
    """
    changes = changes_of(lines, timezone.localdate()) if changes is None else changes
    return "-".join([str(batch.lock), *filter(None, (line_version_token(line, changes) for line in lines))])
