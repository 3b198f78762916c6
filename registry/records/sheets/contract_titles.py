"""Derives the subject (件名) of a new outsourcing record (外部委託記録票) from its proposal's title."""

from registry.records.sheets.kinds import KINDS, OUTSOURCING

_JOINT = "に係る"


def is_suggested_title(proposal_title: str) -> bool:
    """Return whether a proposal's title looks generated: it ends in に係る and a list of record kinds."""
    _, joint, ending = proposal_title.rpartition(_JOINT)
    return bool(joint) and set(ending.split("・")) <= {kind.short for kind in KINDS.values()}


def contract_title(proposal_title: str) -> str:
    """Return the title (件名) for a new outsourcing record, given its proposal's title.

    If the application suggested that title, its closing list of record kinds is replaced by "outsourcing" alone. Any
    other title is returned unchanged.
    """
    if is_suggested_title(proposal_title):
        return f"{proposal_title.rpartition(_JOINT)[0]}{_JOINT}{OUTSOURCING.short}"
    return proposal_title
