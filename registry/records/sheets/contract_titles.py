"""The 件名 that a new 外部委託記録票 takes from its proposal."""

from registry.records.sheets.kinds import KINDS, OUTSOURCING

_JOINT = "に係る"


def is_suggested(proposal_title: str) -> bool:
    """Return whether it ends in the kinds of its sheets, as `Plan.title` does."""
    _, joint, ending = proposal_title.rpartition(_JOINT)
    return bool(joint) and set(ending.split("・")) <= {kind.short for kind in KINDS.values()}


def contract_title(proposal_title: str) -> str:
    """Return the title without the other kinds of sheets that a suggested one ends in."""
    if is_suggested(proposal_title):
        return f"{proposal_title.rpartition(_JOINT)[0]}{_JOINT}{OUTSOURCING.short}"
    return proposal_title
