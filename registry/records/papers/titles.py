"""Words the title of a paper (資料) as its layout has it, which the meeting's agenda (次第) then takes."""

from registry.records.papers.layouts import Wording
from registry.records.sheets.kinds import KINDS, OUT_OF_PURPOSE


def paper_title(proposal_title: str, wording: Wording) -> str:
    """Return a generated title, such as 「…に係る電算結合」, with the layout's ending. Any other title is kept."""
    subject, _, kinds = proposal_title.rpartition("に係る")
    named = set(kinds.split("・"))
    ending: str = wording.get("title_end", "")
    if not (subject and ending and named <= {kind.short for kind in KINDS.values()}):
        return proposal_title
    # The layout for an out-of-purpose use also serves a provision, of which its ending would be untrue.
    if OUT_OF_PURPOSE.short in ending and OUT_OF_PURPOSE.short not in named:
        return proposal_title
    return f"{wording.get('title_prefix', '')}{subject}{ending}"
