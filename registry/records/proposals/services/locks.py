"""行の確保: the present row, locked for the transaction (SQLite: the IMMEDIATE transaction is the lock)."""

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_parents
from registry.records.models import Proposal, RecordVersion

# These concern the whole record, whichever of its versions they are called with.
OPEN_TO_SUPERSEDED = ("withdraw_consent", "undo_consent_withdrawal", "add_supervision")


def lock_proposal(proposal: Proposal) -> Proposal:
    """The proposal as it stands now; nobody else moves it until the transaction ends."""
    lock_parents(proposal)
    return Proposal.objects.select_for_update().get(pk=proposal.pk)


def lock_record[Version: RecordVersion](record: Version) -> Version:
    """The record version as it stands now, its proposal locked with it."""
    lock_parents(record)
    Proposal.objects.select_for_update().values_list("pk").get(pk=record.proposal_id)
    return type(record).objects.select_for_update(of=("self",)).select_related("proposal").get(pk=record.pk)


def locked_record[Version: RecordVersion](record: Version, actor: Actor, action: str) -> Version:
    """`lock_record`, for an `action` that `actor` may take on the record. Raises NotPermitted, DomainError."""
    record = lock_record(record)
    rules.require(actor, action, record)
    if record.is_superseded and action not in OPEN_TO_SUPERSEDED:
        raise DomainError(
            "この記録票は、効力が生じる前に、変更または終了により置き換えられています。"
            "記録票のページから最新の版を開いて、入力してください。"
        )
    return record
