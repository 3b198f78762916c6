"""終了: a file that takes records out of force, by decision, by report or by notification, as any other file.

A 終了 is a version of the record whose sheet stays as it is; it has a last day and a reason, and is itself never in
force. Several records, of several kinds, may end with one file (業務の廃止).
"""

from collections.abc import Sequence
from datetime import date

from django.db import transaction
from django.db.models import Exists, OuterRef
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import municipality
from nerima_core.history import actions, side_effects
from nerima_core.history.write_context import Actor
from nerima_core.notices.services import tell
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Department, Role
from nerima_core.organization.models.departments import heir_for
from registry.activities.models import ActivityVersion
from registry.filing.timeline import timeline_of
from registry.records.linked_contracts.sheets import paired_among, paired_sheet_errors, paired_sheet_lasting_beyond
from registry.records.models import Proposal, RecordVersion
from registry.records.models.record_versions import end_in_effect
from registry.records.proposals.services.drafting import begin_file, create_proposal
from registry.records.proposals.services.errors import NotInForce
from registry.records.proposals.services.locks import lock_record, locked_record
from registry.records.register.services.amending import require_latest
from registry.records.register.services.validity import require_fitting_end
from registry.records.sheets.kinds import KINDS, kind_of

# What the new version does not take over from the one that ends: its place in the procedure.
_OWN = frozenset(
    {"id", "proposal", "position", "status", "route", "replaces", "valid_from", "valid_to", "lock", "reported_on"}
) | {"transferred_to", "is_superseded"}


def records_of_activity(activity: ActivityVersion, day: date, *, actor: Actor) -> list[RecordVersion]:
    """The records of all kinds in force on `day` for the business itself that `actor` may end; a statement a kind.

    Those whose end is already accepted are left out. The office, which ends no records, prepares the file for all.
    """
    found: list[RecordVersion] = []
    for kind in KINDS.values():
        ends = kind.model.objects.filter(end_in_effect(), ends_on__gte=day, **{kind.identity: OuterRef(kind.identity)})
        rows = kind.model.objects.as_of(day).filter(~Exists(ends), activity=activity.activity_id)
        rows = rules.permitted(rows, actor, "end_record") if rules.may(actor, "end_record") else rows
        found += rows.select_related("proposal__department__parent", *kind.related).order_by("pk")
    return found


def department_of(activity: ActivityVersion, actor: Actor) -> Department:
    """Whose draft the file will be."""
    return heir_for(actor, activity.department, timezone.localdate())


@transaction.atomic
def end_record(
    record: RecordVersion, *, title: str, ends_on: date, reason: str, actor: Actor, with_pair: bool = False
) -> Proposal:
    """記録の終了の起案: a new file with the end of one record; `ends_on` is its last day in force.

    Raises DomainError, Ended, NotInForce, RecordContradictory (a day on which the record is not in
    force).
    """
    record = locked_record(record, actor, "end_record")
    department = heir_for(actor, record.owner, timezone.localdate())
    proposal = create_proposal(title=title, department=department, actor=actor)
    _add_ends(proposal, [record], ends_on, reason, actor, "end_record")
    if with_pair and (other := paired_sheet_lasting_beyond(record, ends_on)):
        with paired_sheet_errors(other):
            add_end(locked_record(other, actor, "end_record"), proposal, 2, ends_on, reason, actor, "end_record")
    return proposal


@transaction.atomic
def end_activity_records(
    activity: ActivityVersion,
    *,
    records: Sequence[RecordVersion],
    title: str,
    ends_on: date,
    reason: str,
    actor: Actor,
) -> Proposal:
    """業務の記録をまとめた終了の起案: one file with the ends of `records`, all of them of the business, or nothing.

    The file is a draft of the department of the business, also when the office makes it; then the department is told.
    Raises as `end_record`.
    """
    activity = lock_and_authorize(activity, actor, "end_activity_records", ["department__parent"])
    sheets = [lock_record(record) for record in records]
    if not sheets or any(record.activity_id != activity.activity_id for record in sheets):
        raise NotInForce([str(record) for record in records] or [activity.name])
    if rules.may(actor, "end_record"):
        for record in sheets:
            rules.require(actor, "end_record", record)
    department = department_of(activity, actor)
    action = "end_activity_records"
    proposal = begin_file(title=title, department=department, actor=actor, action=action, reason=reason)
    _add_ends(proposal, sheets, ends_on, reason, actor, action)
    if not rules.may_on(actor, "edit_proposal", proposal):  # the clerks learn of a draft that was begun for them
        words = f"{municipality.last_read().office}が、案件「{proposal.title}」の下書きを作成しました。"
        for user in holders([Role.CLERK], timezone.localdate(), proposal.department):
            tell(user, words, reverse("view_proposal", args=[proposal.pk]))
    return proposal


@transaction.atomic
def edit_end(record: RecordVersion, *, ends_on: date, reason: str, lock: int, actor: Actor) -> RecordVersion:
    """終了の編集: its day and its reason. Raises StaleEdit, RecordContradictory."""
    record = locked_record(record, actor, "edit_end")
    record.check_lock(lock)
    other = paired_among(record, record.proposal.records())
    if other and other.ends_on == record.ends_on != ends_on:
        _store_end(other, ends_on, other.end_reason, actor)
        side_effects.report(f"{kind_of(other).label}の終了する日")
    return _store_end(record, ends_on, reason, actor)


def _store_end(end: RecordVersion, ends_on: date, reason: str, actor: Actor) -> RecordVersion:
    end.ends_on = ends_on
    end.end_reason = reason
    end.replaces = timeline_of(end).base(end.replaces, ends_on)
    require_fitting_end(end)
    return end.store_as(actor, action="edit_end")


def _add_ends(
    proposal: Proposal, records: Sequence[RecordVersion], ends_on: date, reason: str, actor: Actor, action: str
) -> None:
    if absent := [str(record) for record in records if record.valid_from is None or record.is_end]:
        raise NotInForce(absent)
    for position, record in enumerate(records, start=1):
        add_end(record, proposal, position, ends_on, reason, actor, action)


def add_end(
    record: RecordVersion,
    proposal: Proposal,
    position: int,
    ends_on: date,
    reason: str,
    actor: Actor,
    action: str,
    filed_on: date | None = None,
) -> RecordVersion:
    """The end of `record` in the draft `proposal`; part of a step that has asked the table."""
    words = actions.reason_or_label(action, reason)
    require_latest(record, is_end=True, today=filed_on)
    record = timeline_of(record).base(record, ends_on, filed_on)
    end = _copy(record)
    end.proposal, end.position, end.replaces = proposal, position, record
    end.ends_on, end.end_reason = ends_on, words
    require_fitting_end(end, filed_on)
    return end.store_as(actor, action=action, reason=reason)


def _copy(record: RecordVersion) -> RecordVersion:
    """The sheet as it stands, with the bracket of the first decision only where a change has one of its own."""
    fields = [field for field in record._meta.concrete_fields if field.name not in _OWN]
    end = type(record)(**{field.name: getattr(record, field.name) for field in fields})
    blank = kind_of(record).change_bracket or ("council_date", "consultation_number")
    for name in blank:
        setattr(end, name, record._meta.get_field(name).get_default())
    return end
