"""行の確保: the present row, locked for the transaction (SQLite: the IMMEDIATE transaction is the lock)."""

from typing import TypeVar

from history.errors import StalePage
from history.writing import Actor
from organization import rules
from organization.locks import lock_parents
from records.models import Proposal, RecordVersion
from records.proposals.services.errors import Superseded
from records.proposals.services.trails import last_lines

Version = TypeVar("Version", bound=RecordVersion)
# These concern the whole record, whichever of its versions they are called with.
OPEN_TO_SUPERSEDED = ("withdraw_consent", "undo_consent_withdrawal", "add_supervision")


class StaleStep(StalePage):
    """古い画面からの操作: the file, a sheet or a paper of it was changed since the page of the step was opened."""

    words = "この画面を開いた後に、案件の内容が変更されました。最新の内容を確認して、もう一度操作してください。"


def file_version(proposal: Proposal) -> str:
    """The version of a file with all its sheets and papers: the last line that each of its trails has.

    Every write leaves a line in a trail, so no service can change the file without changing its version.
    """
    return "-".join(map(str, last_lines(proposal)))


def require_version(proposal: Proposal, version: str) -> None:
    """Lock the file and raise StaleStep unless `version` is the one it still has; to be called in a transaction."""
    lock_proposal(proposal)
    if version != file_version(proposal):
        raise StaleStep


def lock_proposal(proposal: Proposal) -> Proposal:
    """The proposal as it stands now; nobody else moves it until the transaction ends."""
    lock_parents(proposal)
    return Proposal.objects.select_for_update().get(pk=proposal.pk)


def lock_record(record: Version) -> Version:
    """The record version as it stands now, its proposal locked with it."""
    lock_parents(record)
    Proposal.objects.select_for_update().values_list("pk").get(pk=record.proposal_id)
    return type(record).objects.select_for_update(of=("self",)).select_related("proposal").get(pk=record.pk)


def locked_record(record: Version, actor: Actor, action: str) -> Version:
    """`lock_record`, for an `action` that `actor` may take on the record. Raises NotPermitted, Superseded."""
    record = lock_record(record)
    rules.require(actor, action, record)
    if record.is_superseded and action not in OPEN_TO_SUPERSEDED:
        raise Superseded
    return record
