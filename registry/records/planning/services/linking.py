"""Services that start an activity registration (業務登録) from a proposal and link the proposal's records to it."""

from contextlib import suppress
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.common.municipality import localize
from nerima_core.common.text import name_key
from nerima_core.history import side_effects
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Department
from registry.activities.models import Activity, ActivityVersion
from registry.activities.services import create_activity
from registry.records.models import OutOfPurposeUseVersion, Proposal
from registry.records.planning.registrations import UnlinkedGroup, unlinked_groups
from registry.records.planning.services.activity_transfers import reassign_after_activity_link
from registry.records.proposals.services.locks import lock_proposal
from registry.records.register.services.amending import correct_record
from registry.records.sheets.kinds import KINDS, kind_of, sheet_name
from registry.records.states import Status

ACTION = "link_activity"


@transaction.atomic
def start_registration(
    proposal: Proposal, *, department: Department, values: dict[str, Any], actor: Actor
) -> ActivityVersion:
    """Create a draft activity registration (業務登録) and store it as the proposal's `new_activity`."""
    proposal = lock_and_authorize(proposal, actor, "start_registration")
    version = create_activity(department=department, values=values, actor=actor)
    proposal.new_activity = version.activity
    proposal.save_as(actor, action="start_registration")
    return version


@transaction.atomic
def link_activity(proposal: Proposal, *, sheet: str, activity: str, actor: Actor) -> Proposal:
    """Link the proposal's records that name an activity only as text to the chosen registered activity.

    `sheet` is the `sheet_key` of one group of such records from `unlinked_groups`, and `activity` is a primary key.
    Raises DomainError, and whatever `correct_record` raises.
    """
    proposal = lock_and_authorize(proposal, actor, ACTION)
    for group in unlinked_groups(proposal, proposal.records(), actor):
        for version in group.linkable:
            if (sheet_key(group), str(version.activity_id)) == (sheet, activity):
                _link(group, version, actor)
                reassign_after_activity_link(group.sheets[0], actor)
                return proposal
    raise DomainError(
        "この業務は関連付けできません。関連付けが済んでいるか、内容が変更されています。案件の手順を確認してください。"
    )


def sheet_key(group: UnlinkedGroup) -> str:
    """Return the key by which a form names a group of records that are not yet linked to an activity.

    It includes the first record's optimistic lock counter, so that a stale page links nothing.
    """
    sheet = group.sheets[0]
    return f"{kind_of(sheet).code}:{sheet.pk}:{sheet.lock}"


def link_registered(version: ActivityVersion, actor: Actor, **kwargs: Any) -> None:
    """Link a newly registered activity to the records that name it, in the proposal that began its registration.

    Receives the `activity_registered` signal.
    """
    for proposal in map(lock_proposal, Proposal.objects.filter(new_activity=version.activity_id)):
        for group in unlinked_groups(proposal, proposal.records(), actor):
            if version in group.linkable and name_key(group.name) == name_key(version.name):
                # A failed link must not undo the registration. The step stays open, and its button shows the reason.
                with suppress(DomainError, ValidationError), transaction.atomic():
                    rules.require(actor, ACTION, proposal)
                    _link(group, version, actor)


def number_sheets(activity: Activity, write: WriteContext, **kwargs: Any) -> None:
    """Copy an activity's newly assigned registration number onto its records that have none.

    Withdrawn and rejected records are skipped. Receives the `activity_numbered` signal. This does not count as a
    correction (正誤).
    """
    boxes: list[tuple[Any, str, str]] = [(kind.model, "activity", "activity_number") for kind in KINDS.values()]
    boxes.append((OutOfPurposeUseVersion, "providing_activity", "providing_number"))
    for model, link, box in boxes:
        sheets = model.objects.filter(**{link: activity, box: ""})
        for sheet in sheets.exclude(status__in=[Status.WITHDRAWN, Status.REJECTED]).select_for_update():
            setattr(sheet, box, activity.number)
            sheet.lock += 1
            sheet.save_as(write.actor, action="number_activity")
            side_effects.report(f"{sheet_name(sheet)}の業務登録番号")


def _link(group: UnlinkedGroup, version: ActivityVersion, actor: Actor) -> None:
    if group.has_taken_effect and not rules.may(actor, "correct_record"):
        raise DomainError(localize("効力発生日が確定した記録票は、情報公開課が関連付けます。照会で依頼してください。"))
    for sheet in group.sheets:
        number = sheet.activity_number.strip() or version.activity.number or ""
        values: dict[str, Any] = {"activity": version.activity, "activity_number": number}
        if sheet.valid_from is None:
            sheet.store_as(actor, action=ACTION, lock=sheet.lock + 1, **values)
        else:
            correct_record(
                sheet, values=values, reason=f"業務登録「{version.name}」との関連付け", lock=sheet.lock, actor=actor
            )
