"""Arranges the sections of a joint press release: one opening, each incident's sections in turn, and one ending."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from incidents.models import Style
from nerima_core.printing.prose.paste_cleanup import BAR

CASE = "case"  # the key of the section that begins an incident, followed by its number
_FULL = str.maketrans("0123456789", "０１２３４５６７８９")


@dataclass(frozen=True)
class DraftedSection:
    """One generated section of a draft document, not yet saved."""

    key: str
    heading: str
    style: str
    text: str


def layout_key(key: str) -> str:
    """Return a section's layout key, without a joint release's incident number: "cause" for "cause-2"."""
    return key.partition("-")[0]


def merge_into_joint_release(
    drafts: Sequence[Sequence[DraftedSection]], titles: Sequence[str], own_keys: Collection[str]
) -> list[DraftedSection]:
    """Merge the sections of each incident's own press release into one joint release.

    `own_keys` are the sections that describe one incident, and are repeated for each. The others appear once.
    """
    opening: list[DraftedSection] = []
    ending: list[DraftedSection] = []
    shared = opening
    for versions in zip(*drafts, strict=True):
        key = versions[0].key
        if key == "overview":
            named = "、".join(f"「{title}」" for title in titles)
            shared.append(DraftedSection("lead", "", Style.PROSE, f"このたび、{named}の{len(titles)}件がありました。"))
        elif key in own_keys:
            shared = ending
        else:
            shared.append(_shared(versions))
    cases: list[DraftedSection] = []
    for number, (draft, title) in enumerate(zip(drafts, titles, strict=True), 1):
        cases += _of_incident([section for section in draft if section.key in own_keys], number, title)
    return [*opening, *cases, *ending]


def _of_incident(sections: Sequence[DraftedSection], number: int, title: str) -> Iterator[DraftedSection]:
    for section in sections:
        if section.key == "overview":
            yield replace(section, key=f"{CASE}-{number}", heading=_label(number, title)[:120])
        else:
            yield replace(section, key=f"{section.key}-{number}")


def _shared(versions: Sequence[DraftedSection]) -> DraftedSection:
    """Merge the incidents' versions of a shared section: once if they are identical, else each labelled with its
    incident.
    """
    if len({section.text for section in versions}) == 1:
        return versions[0]
    parts = [f"（{_name(number)}）\n{section.text}" for number, section in enumerate(versions, 1) if section.text]
    return replace(versions[0], text="\n".join(parts))


def _name(number: int) -> str:
    return f"事案{str(number).translate(_FULL)}"


def _label(number: int, title: str) -> str:
    """Return the numbered heading for an incident in a joint press release.

    A vertical bar in the title is replaced, because a line with one is printed as a row of the timeline table.
    """
    return f"{_name(number)}　{title.replace(BAR, '／')}"
