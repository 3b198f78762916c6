"""Services that undo steps on a single record. Each needs a reason, and the audit trail keeps both steps."""

import uuid
from collections.abc import Collection
from itertools import pairwise
from typing import Any

from django.db import transaction

from nerima_core.common.municipality import localize
from nerima_core.history import side_effects
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, WriteContext
from registry.filing.timeline import timeline_of
from registry.records.contracts.services.supervision import entries_of
from registry.records.importing.services.completion import COUNCIL_FIELDS, carry_into_renewals
from registry.records.importing.services.legacy_import import require_essentials
from registry.records.linked_contracts.sheets import paired_sheet
from registry.records.models import Confirmation, EndingAnswer, OutOfPurposeUseVersion, PeriodEnd
from registry.records.partners.links import drop_unused_partners
from registry.records.partners.periods import first_day_of
from registry.records.partners.undecided_partners import FIELDS as NAMING
from registry.records.proposals.services.locks import lock_record, locked_record
from registry.records.proposals.services.titles import update_suggested_title
from registry.records.register.services.amending import require_latest
from registry.records.register.services.endings import answer_of
from registry.records.register.services.errata import carry_into_change, columns_of
from registry.records.sheets.kinds import OUTSOURCING, kind_of
from registry.records.sheets.regimes import derive_criterion
from registry.records.states import Status

# Undo action -> the action that filled in the fields that it clears.
FILLED_BY = {"undo_contract": "record_contract", "undo_completion": "complete_record"}
_GONE = [Status.WITHDRAWN, Status.REJECTED]


class NothingToReverse(DomainError):
    """Raised when the step to undo was never taken or has already been undone."""

    def __init__(self, what: str) -> None:
        super().__init__(f"取り消す{what}がありません。最新の内容を確認してください。")


@transaction.atomic
def undo_record_removal(record: Any, *, reason: str, actor: Actor) -> Any:
    """Restore a removed record to its draft proposal (記録票の削除の取消し).

    Raises DomainError, and whatever `require_latest` raises.
    """
    record = locked_record(record, actor, "undo_record_removal")
    if record.proposal.status != Status.DRAFT:
        raise DomainError("記録票を戻せるのは、案件が下書きの間に限られます。別の案件で記録票を作成してください。")
    if record.replaces is not None:
        if record.replaces.valid_from is None:
            raise DomainError(
                f"変更・終了の対象の記録票「{record.replaces}」に効力がないため、戻せません。効力のある記録票から起案してください。"
            )
        require_latest(record.replaces, revived=record)
    others = record.proposal.records()
    update_suggested_title(record.proposal, others, sorted([*others, record], key=lambda sheet: sheet.position), actor)
    record.status = Status.DRAFT
    return record.store_as(actor, action="undo_record_removal", reason=reason, lock=record.lock + 1)


@transaction.atomic
def undo_provider_answer(use: OutOfPurposeUseVersion, *, reason: str, actor: Actor) -> Any:
    """Reset the providing department's confirmation or objection to unanswered (提供課の回答の取消し).

    Raises NothingToReverse.
    """
    use = locked_record(use, actor, "undo_provider_answer")
    if use.confirmation == Confirmation.PENDING:
        raise NothingToReverse("回答")
    use.confirmation, use.confirmation_note = Confirmation.PENDING, ""
    return use.store_as(actor, action="undo_provider_answer", reason=reason, lock=use.lock + 1)


@transaction.atomic
def undo_ending_answer(record: Any, *, reason: str, actor: Actor) -> PeriodEnd:
    """Undo a department's answer that the record will end with its period (「終了する」), so that it is asked again.

    If the contract or system linkage for the same service ends on the same day, its answer is undone too. Raises
    NothingToReverse.
    """
    end = answer_of(locked_record(record, actor, "undo_ending_answer"))
    if end is None:
        raise NothingToReverse("回答")
    other = paired_sheet(record, record.last_day)
    if other and other.valid_to == record.valid_to and (with_it := answer_of(other)):
        with_it.store_as(actor, action="undo_ending_answer", reason=reason, answer=EndingAnswer.NONE, note="")
        side_effects.report(f"{kind_of(other).label}の「終了する」の回答")
    return end.store_as(actor, action="undo_ending_answer", reason=reason, answer=EndingAnswer.NONE, note="")


def undoable_fields(record: Any, undo: str) -> dict[str, Any]:
    """Return {field name: earlier value} for the record's fields that the action `undo` can reset.

    These are the fields last written by entering contract details (`undo_contract`) or by completing a migrated record
    (`undo_completion`). It takes one query.
    """
    names = [*kind_of(record).editable, *COUNCIL_FIELDS]
    columns = {name: record._meta.get_field(name).attname for name in names}
    found: dict[str, Any] = {}
    for before, after in pairwise(record.history.order_by("history_id")):
        for name, column in columns.items():
            if getattr(before, column) != getattr(after, column):
                found.pop(name, None)
                if after.action == FILLED_BY[undo]:
                    found[name] = getattr(before, column)
    return {name: found[name] for name in names if name in found}


@transaction.atomic
def undo_contract(record: Any, *, names: Collection[str], reason: str, actor: Actor) -> Any:
    """Reset the fields `names`, filled in as contract details, to their earlier values (契約内容の登録の取消し).

    A partner name is also reset on the versions that got it at the same time. Raises NothingToReverse.
    """
    record = locked_record(record, actor, "undo_contract")
    others = _named_with(record) if "partner_name" in names else []
    named = [record.partner_id] if "partner_name" in names else []
    emptied = _empty(record, "undo_contract", names, reason, actor)
    for other in map(lock_record, others):
        blanks = undoable_fields(other, "undo_contract")
        if "partner_name" in blanks:
            _empty(other, "undo_contract", [name for name in NAMING if name in names and name in blanks], reason, actor)
            side_effects.report(f"{kind_of(other).label}の相手方")
    drop_unused_partners(named, "record_contract", WriteContext(actor, "undo_contract", reason))
    return emptied


def _named_with(record: Any) -> list[Any]:
    """Return the other versions whose undecided (未定) partner may have been filled in together with this record's.

    They are versions of the record itself, or of the contract or system linkage for the same service.
    """
    found: list[Any] = []
    for sheet in filter(None, (record, paired_sheet(record, first_day_of(record)))):
        versions = timeline_of(sheet).versions(sheet).filter(partner_turn=sheet.partner_turn, is_superseded=False)
        found += versions.filter(partner_name=record.partner_name).order_by("valid_from")
    return [version for version in found if version != record]


@transaction.atomic
def undo_completion(record: Any, *, names: Collection[str], reason: str, actor: Actor) -> Any:
    """Reset the fields `names`, added to a migrated record afterwards, to their earlier values (追加入力の取消し).

    Raises NothingToReverse, DomainError, ValidationError.
    """
    return _empty(locked_record(record, actor, "undo_completion"), "undo_completion", names, reason, actor)


def _empty(record: Any, undo: str, names: Collection[str], reason: str, actor: Actor) -> Any:
    kind = kind_of(record)
    before = columns_of(record)
    blanks = undoable_fields(record, undo)
    chosen = list(names)
    period = kind.period(record)
    if not chosen or not set(chosen) <= set(blanks):
        raise NothingToReverse("項目")
    for name in chosen:
        setattr(record, record._meta.get_field(name).attname, blanks[name])
    if "partner_name" in chosen:
        record.partner = None
    if kind.period(record) != period:
        raise DomainError(localize("根拠を空欄に戻すと、効力発生日が変わります。情報公開課が正誤で訂正します。"))
    if record.is_migrated:
        require_essentials(record)
    if kind.has_grounds:
        derive_criterion(record, kind.criterion_scope)
    record.store_as(actor, action=undo, reason=reason, lock=record.lock + 1)
    copied = [name for name in chosen if name in before]
    carry_into_change(record, copied, before, actor=actor, reason=reason)
    if undo == "undo_completion":
        carry_into_renewals(record, copied, before, actor=actor, reason=reason)
    return record


@transaction.atomic
def undo_migration(record: Any, *, reason: str, actor: Actor) -> Any:
    """Undo the migration (移行の取消し) of a mistaken or duplicate record, so that it counts as never in force.

    The record may be entered or imported again. Raises DomainError.
    """
    record = locked_record(record, actor, "undo_migration")
    _require_unused(record)
    record.status, record.valid_from, record.valid_to = Status.WITHDRAWN, None, None
    record.store_as(actor, action="undo_migration", reason=reason, lock=record.lock + 1)
    record.proposal.status = Status.WITHDRAWN
    for row in (record.proposal, getattr(record, kind_of(record).identity)):
        row.token = uuid.uuid4()  # An import derives the token from the row, so the old token would match again.
        row.store_as(actor, action="undo_migration", reason=reason)
    if partner := getattr(record, "partner_id", None):
        drop_unused_partners([partner], "migrate_record", WriteContext(actor, "undo_migration", reason))
        record.refresh_from_db(fields=["partner"])
    return record


def _require_unused(record: Any) -> None:
    if record.replaced_by.exclude(status__in=_GONE).exists():
        raise DomainError(
            "この記録票には、変更または終了の案件があります。先に、その案件を取り下げてください。取り下げた案件の内容は残ります。"
        )
    if entries_of(record).filter(is_struck=False).exists():
        raise DomainError("この記録票には、監督の記録があります。先に、監督の記録の「訂正」で取り消してください。")
    if kind_of(record) is OUTSOURCING and (linkage := record.outsourcing.linkages.exclude(status__in=_GONE).first()):
        raise DomainError(
            f"電算結合「{linkage}」が、この外部委託を経由しています。先に、その記録票を修正してください。"
        )
