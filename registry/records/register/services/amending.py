"""変更と正誤: what may still happen to a record after it took effect."""

from copy import copy
from datetime import date
from typing import Any

from django.db import transaction
from django.utils import timezone

from nerima_core.common.wareki import BLANK, PartialDate
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization.models.departments import heir_for
from registry.filing.timeline import timeline_of
from registry.records.importing.services.legacy_import import require_essentials
from registry.records.interview.stored_answers import inheritable_answers
from registry.records.models import Proposal, RecordVersion
from registry.records.models.parts import ChangeKind, WithPartner, WithPeriod
from registry.records.models.record_versions import end_in_effect, under_way
from registry.records.partners.links import relink_corrected_partner
from registry.records.planning.services.activity_transfers import reassign_after_activity_link
from registry.records.proposals.services.drafting import create_proposal
from registry.records.proposals.services.errors import Ended
from registry.records.proposals.services.locks import locked_record
from registry.records.proposals.services.routes import offered_routes
from registry.records.register import facts
from registry.records.register.running_periods import carry_period, update_period_began
from registry.records.register.services.errata import (
    CARRY,
    carry_into_change,
    columns_of,
    fill_in,
    require_slip,
    with_evidence,
)
from registry.records.register.services.revisions import START_FIELDS, set_start
from registry.records.register.services.validity import put_into_force, require_room
from registry.records.review.services.completeness import require_complete
from registry.records.sheets.kinds import kind_of
from registry.records.surveys.services.corrections import announce_correction


@transaction.atomic
def revise_record(
    record: RecordVersion,
    *,
    title: str,
    reason: str,
    actor: Actor,
    starts_on: date | None,
    source_note: str = "",
) -> Proposal:
    """記録の変更の起案: a new file with a version that starts as a copy; the old one stays in force until then.

    `starts_on`: the day from which the change holds, and whose version it copies. With None the draft names no day
    yet, like a change in a copied proposal.
    Raises DomainError, Ended, ChangeTooEarly.
    """
    record = locked_record(record, actor, "revise_record")
    require_latest(record)
    if starts_on is not None:
        record = timeline_of(record).base(record, starts_on)
        require_room(starts_on, record)
    department = heir_for(actor, record.owner, timezone.localdate())
    proposal = create_proposal(title=title, department=department, actor=actor, source_note=source_note)
    add_change(record, proposal, position=1, actor=actor, action="revise_record", reason=reason, starts_on=starts_on)
    return proposal


def add_change(
    record: RecordVersion,
    proposal: Proposal,
    *,
    position: int,
    actor: Actor,
    action: str,
    reason: str,
    starts_on: date | None = None,
) -> RecordVersion:
    """The version of a 変更 in `proposal`, as a copy of `record`; part of a step that has asked the table."""
    draft = copy_for_change(record, proposal, position=position)
    if starts_on is not None:
        set_start(draft, starts_on)
        facts.apply_new_values(draft, facts.outdated([draft], timezone.localdate())[0])
    kind_of(record).derive(draft)
    if starts_on is not None and isinstance(draft, WithPeriod):
        draft.change_kind = ChangeKind.DATED
        update_period_began(draft)
    return draft.store_as(actor, action=action, reason=reason)


def copy_for_change(record: RecordVersion, proposal: Proposal, *, position: int) -> RecordVersion:
    """That version, unsaved."""
    kind = kind_of(record)
    department = proposal.department
    draft = kind.model(
        proposal=proposal,
        position=position,
        replaces=record,
        answers=inheritable_answers(record.answers),
        printed_answers=record.printed_answers,
        custom_values=record.custom_values,
        **{kind.identity: getattr(record, kind.identity)},
        **{name: getattr(record, name) for name in kind.editable},
    )
    if isinstance(record, WithPartner):
        for name in ("partner_id", "partner_turn", "may_name_partner"):
            setattr(draft, name, getattr(record, name))
        draft.prints_partner_start = True
    if kind.change_bracket is not None:
        # 結合年月日 keeps its own bracket; the change's is filled by the coming decision.
        draft.council_date, draft.consultation_number = record.council_date, record.consultation_number
        draft.changed_on = _template(record.changed_on)
        draft.change_council_date = _template(record.change_council_date)
    for name in kind.not_copied:
        setattr(draft, name, BLANK)
    if department != record.proposal.department:
        # The old sheet keeps the name that it was printed with; the new one is the successor's (decision 0004).
        draft.department_name, draft.responsible = department.full_name, department.head_title
    return draft


def require_latest(
    record: RecordVersion, *, revived: RecordVersion | None = None, is_end: bool = False, today: date | None = None
) -> None:
    """Raise DomainError unless a change, or with `is_end` an end, may follow `record`.

    `revived`: one that was given up. If it went on after the consent was withdrawn, it may do so again.
    """
    today = today or timezone.localdate()
    versions = timeline_of(record).versions(record)
    later, ends = record.replaced_by.filter(valid_from__lte=today), versions.filter(end_in_effect())
    is_end = is_end or bool(revived and revived.is_end)
    if revived and not is_end:  # it was drafted knowing what had been accepted by then
        first = kind_of(record).period(revived)[0] or today
        later = record.replaced_by.filter(valid_from__lte=max(first, today), pk__gt=revived.pk)
        ends = ends.filter(pk__gt=revived.pk)
    if record.is_superseded or later.exists():
        raise DomainError("この記録票は既に変更されています。最新の記録票から変更を起案してください。")
    if record.consent_ends_on is not None and not (revived and _outlived_consent(revived, record)):
        raise Ended(record.consent_ends_on)
    if (end := ends.first()) and (end.ends_on < today or is_end):
        raise Ended(end.ends_on)
    if not (revived and revived.is_end and revived.has_effect) and versions.filter(under_way()).exists():
        raise DomainError("この記録には手続中の変更があります。その案件で修正するか、手続の完了後に起案してください。")


def _outlived_consent(follower: RecordVersion, record: RecordVersion) -> bool:
    withdrawn = record.history.filter(action="withdraw_consent").order_by("-history_id").values("history_date")[:1]
    given_up = follower.history.filter(action__in=["withdraw_proposal", "reject_proposal", "remove_record"])
    return bool(given_up.filter(history_date__gt=withdrawn).exists())


def _template(last: PartialDate) -> PartialDate:
    """What the new sheet prints before the day is known: the paper's blank; the last change's day is not the next's."""
    return BLANK if last else last


@transaction.atomic
def correct_record(
    record: RecordVersion,
    *,
    values: dict[str, Any],
    reason: str,
    lock: int,
    actor: Actor,
    evidence: str = "",
    partner_change: str = "",
) -> RecordVersion:
    """正誤（決定後の訂正）: the paper was wrong, the use was not; same version, and the trail keeps what stood before.

    Boxes that say what the council was asked need `evidence`: the document which shows that the decision said so.
    `partner_change`: whether a corrected name means the partner that stood there, a `PartnerChange`.
    Raises StaleEdit, DomainError, NotASlip, ChangeTooEarly.
    """
    record = locked_record(record, actor, "correct_record")
    record.check_lock(lock)
    if record.valid_from is None:
        raise DomainError("効力発生前の記録票は訂正できません。所管課が修正してください。")
    route, before = record.route, columns_of(record)
    was_offered = route in offered_routes(record, record.proposal.form_date)
    stored = copy(record)
    fill_in(record, values, before)
    relink_corrected_partner(record, stored, partner_change, WriteContext(actor, "correct_record", reason))
    kind_of(record).derive(record)
    update_period_began(record)
    record.route = route  # the office's choice at the acceptance; what is written suggests another at most
    if was_offered and route not in offered_routes(record, record.proposal.form_date):
        raise DomainError("正誤では、手続区分が変わる根拠に訂正できません。変更の案件を作成してください。")
    changed = require_slip(record, before, evidence)
    if record.is_migrated:
        require_essentials(record)
    else:
        require_complete([record])
    reason = with_evidence(reason, evidence)
    put_into_force(record, actor=actor, action="correct_record", reason=reason)
    carry_into_change(record, changed, before, actor=actor, reason=reason)
    if not START_FIELDS.isdisjoint(changed):
        carry_period(record, WriteContext(actor, CARRY, reason))
    reassign_after_activity_link(record, actor)
    if set(changed) - kind_of(record).slips:
        announce_correction(record)
    return record
