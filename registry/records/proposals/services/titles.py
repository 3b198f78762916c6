"""Derives a proposal's title from its records, until a user gives it a different one."""

from collections.abc import Sequence

from nerima_core.history.write_context import Actor
from registry.records.models import OutsourcingVersion, Proposal, RecordVersion
from registry.records.sheets.contract_titles import is_suggested_title
from registry.records.sheets.kinds import OUTSOURCING, kind_of

_LONGEST = 200


def title_of_contract(subject: str, records: Sequence[RecordVersion]) -> str:
    """Return a proposal title made of the contract's `subject` (件名) and a note of the other record kinds included.

    Without the note, the council's agenda would not reveal those records.
    """
    other_kinds = _kinds([record for record in records if kind_of(record) is not OUTSOURCING])
    note = f"（{other_kinds}を含む）" if other_kinds else ""
    return subject[: _LONGEST - len(note)] + note


def update_suggested_title(
    proposal: Proposal, before: Sequence[RecordVersion], after: Sequence[RecordVersion], actor: Actor
) -> None:
    """Retitle a locked draft whose records changed from `before` to `after`, if it still has the suggested title."""
    title = suggested_title(after)
    if title and title != proposal.title and proposal.title == suggested_title(before):
        proposal.store_as(actor, action="edit_proposal", title=title, lock=proposal.lock + 1)


def has_original_custom_title(proposal: Proposal) -> bool:
    """Return whether the proposal's title has never changed and lacks the form of a suggested title.

    Such a title is taken to be a user's own, so it does not follow the subject (件名) of a new contract.
    """
    return not is_suggested_title(proposal.title) and not proposal.history.exclude(title=proposal.title).exists()


def suggested_title(records: Sequence[RecordVersion]) -> str:
    activities = list(dict.fromkeys(record.activity_name for record in records if record.activity_name))
    if not activities:
        return ""
    name = activities[0][:150]
    subject = next((record.subject for record in records if isinstance(record, OutsourcingVersion)), "")
    if subject and subject != f"{name}に係る{OUTSOURCING.short}":
        return title_of_contract(subject, records)
    if len(activities) > 1:
        name += f"ほか{len(activities) - 1}業務"
    return f"{name}に係る{_kinds(records)}"


def _kinds(records: Sequence[RecordVersion]) -> str:
    return "・".join(dict.fromkeys(kind_of(record).short for record in records))
