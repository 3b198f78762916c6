"""The effects on proposals and records of undoing an activity's registration or abolition (廃止); see
`undo_effects`.
"""

from collections.abc import Iterator
from datetime import date, timedelta
from functools import partial
from itertools import pairwise
from typing import Any

from django.db.models import Q
from django.utils import timezone

from nerima_core.history.write_context import WriteContext
from registry.activities.corrections import ACTIVITIES
from registry.activities.models import ActivityVersion
from registry.filing.procedure import later_writes, undo_effects
from registry.filing.procedure.undo_effects import Effect, named
from registry.filing.procedure.version_writes import validate_and_save
from registry.records.models import OutOfPurposeUseVersion, Proposal, RecordVersion
from registry.records.proposals.services.locks import lock_proposal, lock_record
from registry.records.proposals.services.notifications import is_renaming, notify_of_activity
from registry.records.proposals.services.steps import move
from registry.records.proposals.services.telling import tell_department
from registry.records.register.services.validity import take_back_force
from registry.records.sheets.kinds import KINDS
from registry.records.states import UNDECIDED, Status

_GONE = (Status.WITHDRAWN, Status.REJECTED)
_BEFORE_THE_COUNCIL = (Status.SCHEDULED, Status.DECIDED, Status.REPORTED, Status.REJECTED)


def register_effects() -> None:
    """Register how undoing an activity's registration or abolition affects records. Called once at startup."""
    undo_effects.register(ACTIVITIES.undo_registration, _registration_undo_effects)
    undo_effects.register(ACTIVITIES.undo_abolition, _abolition_undo_effects)
    later_writes.ROUTE_PREFIXES.update({kind.model: kind for kind in KINDS.values()})


def _registration_undo_effects(version: ActivityVersion) -> Iterator[Effect]:
    """Yield the effects on records of undoing this activity registration.

    Undoing a renaming notifies the departments. Undoing the first registration unlinks the records that had waited for
    it, and is blocked by any other record linked to the activity. Withdrawn, rejected and cancelled records are
    ignored.
    """
    if is_renaming(version):
        text = f"業務「{version.replaces}」の「{version}」への名称の変更が取り消されました。"
        yield Effect(
            "記録票にこの業務を記載している課に、名称が元に戻ることを通知します。",
            lambda write: notify_of_activity(version.activity_id, text, actor=write.actor),
        )
    if not version.is_first:
        return
    standing = []
    for kind in KINDS.values():
        names = Q(activity=version.activity_id)
        if kind.model is OutOfPurposeUseVersion:
            names |= Q(providing_activity=version.activity_id)
        sheets = kind.model.objects.filter(names, is_called_off=False).exclude(status__in=_GONE)
        for sheet in sheets.select_related("proposal"):
            if (before := _before_link(sheet, version.activity_id)) is None:
                standing.append(sheet.proposal)
            else:
                text = f"案件「{sheet.proposal}」の{kind.short}の記録票は、業務登録を待つ状態に戻ります。"
                yield Effect(text, partial(_unlink, sheet, before.activity_number), [sheet])
    if standing:
        yield Effect(
            f"案件{named(standing)}の記録票が、この業務を前提にしています。"
            "先に案件を取り下げるか、取消しではなく、誤記や効力発生日の訂正、または廃止を行ってください。"
        )


def _before_link(sheet: Any, activity: int) -> Any:
    """Return the record's history row from just before it was linked to the activity.

    Return None if it was linked when created or by any action but `link_activity` or `correct_record`, or if its
    `valid_from` has changed since.
    """
    trail = sheet.history.only("action", "activity", "activity_number", "valid_from").order_by("history_id")
    for before, after in reversed(list(pairwise(trail))):
        if before.activity_id is None and after.activity_id == activity == sheet.activity_id:
            was_linked = after.action in ("link_activity", "correct_record") and after.valid_from == sheet.valid_from
            return before if was_linked else None
    return None


def _unlink(sheet: RecordVersion, number: str, write: WriteContext) -> None:
    sheet = lock_record(sheet)
    if sheet.valid_from is not None:
        write = WriteContext(
            write.actor, "correct_record", write.reason
        )  # The link is listed in the errata (正誤表), so its removal must be too.
    validate_and_save(sheet, write, activity=None, activity_number=number, lock=sheet.lock + 1)


def _abolition_undo_effects(last: ActivityVersion) -> Iterator[Effect]:
    for proposal in _bulk_ends(last):
        records = proposal.records()
        alone = "終了を残す場合は、「廃止のみを取り消す」を選択してください。"
        if any(record.status in _BEFORE_THE_COUNCIL for record in records):
            yield Effect(
                f"終了の案件「{proposal}」は、審議会に付議されています。先に付議や結果を取り消してください。{alone}"
            )
        elif not all(record.is_end for record in records):
            yield Effect(
                f"終了の案件「{proposal}」には、他の記録票が追加されています。先に案件を取り下げてください。{alone}"
            )
        else:
            text = f"終了の案件「{proposal}」を取り下げます。記録票{len(records):,}件は、引き続き有効です。"
            yield Effect(text, partial(_withdraw, proposal), [proposal, *records])


def _bulk_ends(last: Any) -> list[Proposal]:
    """Return the proposals that were created in bulk to end an abolished (廃止) activity's records.

    `last` is the activity's last version. Withdrawn, rejected and cancelled ends are ignored. So is a decided end that
    was drafted before the day the abolition was entered, if it ends its record earlier than the activity.
    """
    abolitions = last.history.filter(action="abolish_activity").order_by("history_id")
    entered = abolitions.values_list("history_date", flat=True).last()
    since = timezone.localdate(entered) if entered else date.max
    found = set()
    for kind in KINDS.values():
        filed = kind.model.history.filter(activity=last.activity_id, action="end_activity_records")
        recent = Q(pk__in=filed.filter(history_date__date__gte=since).values("id")) if entered else Q()
        belongs = recent | Q(status__in=UNDECIDED) | Q(ends_on__gte=last.abolished_on - timedelta(days=1))
        ends = kind.model.objects.filter(belongs, pk__in=filed.values("id"), is_called_off=False)
        ends = ends.exclude(status__in=_GONE)
        found |= set(ends.values_list("proposal", flat=True))
    return list(Proposal.objects.filter(pk__in=found).order_by("pk"))


def _withdraw(proposal: Proposal, write: WriteContext) -> None:
    proposal = lock_proposal(proposal)
    records: list[Any] = proposal.records()
    for end in records:
        if end.has_effect:
            end.status = Status.WITHDRAWN
            take_back_force(end, actor=write.actor, action=write.action, reason=write.reason)
    move(proposal, Status.WITHDRAWN, actor=write.actor, action=write.action, reason=write.reason, records=records)
    tell_department(proposal, "は、業務の廃止の取消しにより取り下げられました。", actor=write.actor)
