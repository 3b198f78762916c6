"""起案: a department writes a proposal and its records."""

from collections.abc import Iterable, Mapping, Sequence
from copy import copy
from typing import Any
from uuid import uuid4

from django.db import IntegrityError, transaction

from nerima_core.common.text import looks_same
from nerima_core.history import no_op_saves, side_effects
from nerima_core.history.errors import DomainError, StaleEdit, in_words
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Department, User
from nerima_core.organization.services import one_at_a_time
from registry.activities.models import ActivityVersion
from registry.filing.checkbox_explanations import drop_unticked
from registry.filing.timeline import timeline_of
from registry.records.models import Proposal, RecordVersion
from registry.records.partners.replacements import apply_partner_change
from registry.records.planning.services.activity_transfers import reassign_after_activity_link
from registry.records.proposals.services.locks import lock_proposal, locked_record
from registry.records.proposals.services.titles import (
    has_original_custom_title,
    title_of_contract,
    update_suggested_title,
)
from registry.records.register.running_periods import follow_corrected_day, update_period_began
from registry.records.sheets.contract_titles import contract_title
from registry.records.sheets.kinds import RecordKind, kind_of
from registry.records.states import Status

CHANGE_SUFFIX = "（変更）"  # ends the title that is offered for a change


@transaction.atomic
def create_proposal(*, title: str, department: Department, actor: Actor, source_note: str = "") -> Proposal:
    """案件の起案: an empty draft."""
    rules.require(actor, "create_proposal", department)
    return begin_file(
        title=title, department=department, actor=actor, action="create_proposal", source_note=source_note
    )


@transaction.atomic
def begin_file(
    *,
    title: str,
    department: Department,
    actor: Actor,
    action: str,
    reason: str = "",
    source_note: str = "",
) -> Proposal:
    """An empty draft for `action`, whose service has asked the table."""
    one_at_a_time(department)
    written_by = actor if isinstance(actor, User) else None
    proposal = Proposal(
        title=title, department=department, token=uuid4(), written_by=written_by, source_note=source_note
    )
    return proposal.store_as(actor, action=action, reason=reason)


@transaction.atomic
def edit_proposal(proposal: Proposal, *, title: str, filing_reason: str, lock: int, actor: Actor) -> Proposal:
    """案件の編集: its title, and why. Raises StaleEdit when somebody saved in between."""
    proposal = lock_and_authorize(proposal, actor, "edit_proposal")
    proposal.check_lock(lock)
    proposal.title = title
    proposal.filing_reason = filing_reason
    return proposal.store_as(actor, action="edit_proposal")


@transaction.atomic
def add_records(
    proposal: Proposal, *, kind: RecordKind, activities: Iterable[ActivityVersion], actor: Actor
) -> list[RecordVersion]:
    """記録票の追加: one sheet for each business, in one step; a further sheet starts as a copy of the last of its kind.

    Without a business one sheet is added whose business is chosen later.
    """
    proposal = lock_and_authorize(proposal, actor, "add_record")
    before = proposal.records()
    added = [begin_record(proposal, kind, activity, actor) for activity in list(activities) or [None]]
    update_suggested_title(proposal, before, [*before, *added], actor)
    return added


def begin_record(
    proposal: Proposal,
    kind: RecordKind,
    activity: ActivityVersion | None,
    actor: Actor,
    known: Mapping[str, Any] | None = None,
) -> RecordVersion:
    """One more sheet, with the values `known`, in a draft that the caller has locked and may write."""
    identity = kind.identity_model(token=uuid4())
    identity.save_as(actor, action="add_record")
    siblings = proposal.records()
    values: dict[str, Any] = {kind.identity: identity}
    same_kind = [sibling for sibling in siblings if isinstance(sibling, kind.model) and not sibling.is_end]
    if same_kind:
        values |= {name: getattr(same_kind[-1], name) for name in (*kind.shared_fields, "answers")}
    else:
        values |= {
            "department_name": proposal.department.sheet_name,
            "responsible": proposal.department.head_title,
        }
    if activity is not None:
        values |= {
            "activity": activity.activity,
            "activity_number": activity.activity.number or "",
            "activity_name": activity.name,
        }
    position = siblings[-1].position + 1 if siblings else 1
    record = kind.model(proposal=proposal, position=position, **values | dict(known or {}))
    if known:
        kind.derive(record)
    return record.store_as(actor, action="add_record")


@transaction.atomic
def edit_record(
    record: RecordVersion,
    *,
    values: dict[str, Any],
    lock: int,
    actor: Actor,
    answers: Mapping[str, Sequence[str]] | None = None,
    partner_change: str = "",
) -> RecordVersion:
    """記録票の編集: save what was typed. A sheet that would stay as it is is not written.

    Raises StaleEdit when somebody saved it in between; ValidationError for what the tables refuse.
    `answers` replaces the interview's stored choices.
    `partner_change`: what the person who changed the partner's name said of it, a `PartnerChange`.
    """
    record = locked_record(record, actor, "edit_record")
    if record.is_end:
        raise DomainError(
            "終了の記録票は、終了する日と理由のみ編集できます。内容を改めるときは、変更の案件を作成してください。"
        )
    if lock != record.lock:
        raise StaleEdit(record)
    kind = kind_of(record)
    own = {name: values[name] for name in (*kind.editable, "custom_values") if name in values}
    linked = record.activity_id
    if answers is not None:
        # A late answer that the clerk changes on a draft is printed like any other.
        kept = {
            key: text for key, text in record.printed_answers.items() if answers.get(key) == record.answers.get(key)
        }
        own |= {"answers": answers, "printed_answers": kept}
    _write(record, own, actor, partner_change)
    if record.activity_id != linked:
        reassign_after_activity_link(record, actor)
    return record


def _siblings_of(record: RecordVersion) -> list[RecordVersion]:
    """The sheets of the same kind beside `record` in its file, in the order of the file."""
    beside = type(record).objects.filter(proposal=record.proposal, status=record.status, ends_on__isnull=True)
    beside = beside.exclude(pk=record.pk)
    return list(beside.order_by("position", "pk"))


def _write(record: RecordVersion, values: dict[str, Any], actor: Actor, partner_change: str) -> None:
    before = _columns(record)
    saved = copy(record)
    for name, value in values.items():
        setattr(record, name, value)
    _follow_day(record)
    follow_corrected_day(record, saved)
    drop_unticked(record, saved, kind_of(record).explanations)
    apply_partner_change(record, saved, partner_change)
    kind_of(record).derive(record)
    update_period_began(record)
    if (after := _columns(record)) == before:
        return
    if not all(map(looks_same, before.values(), after.values(), strict=False)):
        no_op_saves.release("edit_record")  # else `save_as` would read the row again to find a change
    # The database asks each constraint once, when it writes.
    record.full_clean(validate_constraints=False)
    record.lock += 1
    try:
        record.save_as(actor, action="edit_record")
    except IntegrityError as refusal:
        raise in_words(record, refusal) from refusal
    if (old := before.get("subject")) and (new := values.get("subject")) and new != old:
        _follow_subject(record, old, new, actor)
    if record.position > 1 and record.activity_name != saved.activity_name:
        records = record.proposal.records()
        earlier = [saved if sheet == record else sheet for sheet in records]
        update_suggested_title(lock_proposal(record.proposal), earlier, records, actor)


def _follow_day(record: RecordVersion) -> None:
    """A change whose first day now lies in another version is drafted from that one."""
    replaced, its, day = record.replaces, timeline_of(record), kind_of(record).period(record)[0]
    if replaced is None or day is None or replaced.in_force(day) or (base := its.base(replaced, day)) == replaced:
        return
    for name, value in its.rebased(record, base).items():
        setattr(record, name, value)
        side_effects.report(f"{its.label(name)}（変更する日に有効な記録票の内容）")
    record.replaces = base


def _follow_subject(record: RecordVersion, old: str, new: str, actor: Actor) -> None:
    """A proposal that was named as its first 外部委託 takes that sheet's new 件名; any other title is a person's."""
    proposal = lock_proposal(record.proposal)
    suffix = CHANGE_SUFFIX if proposal.title.endswith(CHANGE_SUFFIX) and proposal.title != old else ""
    room = 200 - len(suffix)
    is_named_alike = old[:room] + suffix in (proposal.title, contract_title(proposal.title))
    records = proposal.records()
    is_named_alike = is_named_alike or proposal.title == title_of_contract(old, records)
    if not record.is_change and has_original_custom_title(proposal):
        return
    if is_named_alike and all(sibling.position > record.position for sibling in _siblings_of(record)):
        title = title_of_contract(new, records)[:room] + suffix
        record.proposal = proposal.store_as(actor, action="edit_proposal", title=title, lock=proposal.lock + 1)


def _columns(record: RecordVersion) -> dict[str, Any]:
    """What the row would hold; of a date its column text, since a date respelt is a change."""
    fields = record._meta.concrete_fields
    return {field.attname: field.get_prep_value(field.value_from_object(record)) for field in fields}


@transaction.atomic
def remove_record(record: RecordVersion, *, actor: Actor) -> RecordVersion:
    """記録票の取りやめ: the sheet leaves the draft; it is withdrawn, not deleted."""
    record = locked_record(record, actor, "remove_record")
    records = record.proposal.records()
    update_suggested_title(record.proposal, records, [sheet for sheet in records if sheet != record], actor)
    return record.store_as(actor, action="remove_record", status=Status.WITHDRAWN)
