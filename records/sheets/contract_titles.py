"""The 件名 that a new 外部委託記録票 takes from its proposal."""

from records.sheets.kinds import KINDS, OUTSOURCING

_JOINT = "に係る"


def contract_title(proposal_title: str) -> str:
    """Return the title without the other kinds of sheets that a suggested one (`Plan.title`) ends in."""
    name, joint, ending = proposal_title.rpartition(_JOINT)
    if joint and set(ending.split("・")) <= {kind.short for kind in KINDS.values()}:
        return f"{name}{_JOINT}{OUTSOURCING.short}"
    return proposal_title
