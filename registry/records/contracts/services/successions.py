"""Services that record a partner's merger or succession, and that undo a succession or a renaming.

A succession writes no record: sheets keep their names, and `register.current_names` reads the current ones.
"""

from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from registry.activities.entry_updates import services as entry_updates
from registry.activities.models import EntryUpdate
from registry.filing.procedure.undo_effects import UndoBlocked
from registry.records.contracts.services.partners import require_new_name
from registry.records.models import Partner
from registry.records.partners.change_reversals import Event, entry_updates_of, restore_name
from registry.records.partners.locks import lock_partner_names
from registry.records.proposals.services.notifications import notify_of_partner
from registry.records.register.current_names import (
    names_of,
    records_moved_to_successors,
    records_with_current_name,
    succession_text,
    with_successors,
)

NOT_RENAMED = "取り消す名称の変更がありません。名称や旧名称の誤りは、「編集」で修正してください。"


@transaction.atomic
def succeed_partner(partner: Partner, *, successor: Partner, on: date, reason: str, actor: Actor) -> Partner:
    """Record that `successor` takes over from the partner on the date `on` (合併・承継).

    Raises DomainError, and ValidationError if the succession would form a cycle.
    """
    # Lock both in pk order, so that two opposite successions entered at once cannot form a cycle.
    both = Partner.objects.select_for_update().order_by("pk").in_bulk([partner.pk, successor.pk])
    partner, successor = both[partner.pk], both[successor.pk]
    rules.require(actor, "succeed_partner", partner)
    if partner.successor_id is not None:
        raise DomainError(f"{succession_text(partner)}改める場合は、先に「合併・承継の取消し」を行ってください。")
    if partner in with_successors(successor):
        raise ValidationError({"successor": "この相手方とその承継元は、選択できません。別の相手方を選択してください。"})
    partner.successor, partner.succeeded_on = successor, on
    partner.store_as(actor, action="succeed_partner", reason=reason, lock=partner.lock + 1)
    notify_of_partner(partner, f"合併・承継が登録されました。{succession_text(partner)}", actor=actor)
    return partner


@transaction.atomic
def undo_partner_succession(partner: Partner, *, reason: str, actor: Actor) -> Partner:
    """Remove the partner's successor, undoing a merger or succession (合併・承継の取消し). Raises DomainError."""
    partner = lock_and_authorize(partner, actor, "undo_partner_succession")
    if partner.successor is None:
        raise DomainError("この相手方には、合併・承継が登録されていません。")
    text = f"相手方「{partner}」から「{partner.successor}」への合併・承継の登録が取り消されました。"
    sheets = records_moved_to_successors(partner)
    partner.successor = partner.succeeded_on = None
    partner.store_as(actor, action="undo_partner_succession", reason=reason, lock=partner.lock + 1)
    notify_of_partner(partner, text, actor=actor, also=sheets)
    return partner


@transaction.atomic
def undo_partner_rename(partner: Partner, *, reason: str, lock: int, actor: Actor) -> Partner:
    """Restore the partner's previous name (名称の変更の取消し). The undone name is not kept as a former name.

    An entry update (一括反映) that carried only this name is undone too. Records that still print the name are offered
    for an entry update back to the previous one. A change of address stays, even if it was saved with the name.
    Raises StaleEdit, DomainError, and ValidationError if another partner has taken the name since.
    """
    lock_partner_names()
    partner = lock_and_authorize(partner, actor, "undo_partner_rename")
    partner.check_lock(lock)
    wrong = partner.name
    before = previous_name(partner)
    if not before:
        raise DomainError(NOT_RENAMED)
    for update in updates_undone_with_rename(partner):
        entry_updates.undo_entry_update(update, reason=reason, actor=actor)
    if event := _renaming(partner):
        _unlog_renaming(partner, event)
    restore_name(partner, partner.history.filter(name=before).latest("history_id"))
    require_new_name(partner)
    partner.store_as(actor, action="undo_partner_rename", reason=reason)
    notify_of_partner(partner, f"相手方「{before}」の「{wrong}」への名称の変更が取り消されました。", actor=actor)
    return partner


def updates_undone_with_rename(partner: Partner) -> list[EntryUpdate]:
    """Return the entry updates (一括反映) that carried nothing but the partner's present name, and can be undone."""
    event = _renaming(partner)
    if event is None or event["new_address"]:
        return []
    if sum(other["since"] == event["since"] for other in partner.detail_changes) > 1:
        return []  # one update covers all changes of a day
    return [update for update in entry_updates_of(partner, event) if _is_wholly_undoable(update)]


def _is_wholly_undoable(update: EntryUpdate) -> bool:
    try:
        _, changed_since = entry_updates.partition_for_undo(update)
    except UndoBlocked:
        return False
    return not changed_since


def _renaming(partner: Partner) -> Event | None:
    """Return the logged change that gave the partner its present name. A mere respelling has none."""
    renamings = [event for event in partner.detail_changes if event["new_name"]]
    return renamings[-1] if renamings and renamings[-1]["new_name"] == partner.name else None


def _unlog_renaming(partner: Partner, event: Event) -> None:
    """Take the name out of `event`, and log the way back if an accepted record still prints it."""
    way_back = dict.fromkeys(event, "") | {"since": event["since"]}
    way_back |= {"old_name": event["new_name"], "new_name": event["old_name"]}
    event.update(old_name="", new_name="")
    if not event["new_address"]:
        partner.detail_changes.remove(event)
    lasting = Q(~Q(valid_to__lte=timezone.localdate()), valid_from__isnull=False, is_superseded=False)
    if any(rows.filter(lasting).exists() for rows in records_with_current_name(partner)):
        partner.detail_changes.append(way_back)


def previous_name(partner: Any) -> str:
    """Return the most recent of the partner's former names that appears in its history, or "" if none does."""
    former = set(names_of(partner)) - {partner.name}
    borne = partner.history.filter(name__in=former).order_by("-history_id")
    return borne.values_list("name", flat=True).first() or ""
