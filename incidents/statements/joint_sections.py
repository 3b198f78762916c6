"""The sections of a press release about several incidents: one opening, each incident whole, one ending."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from incidents.models import Style
from nerima_core.printing.prose.paste_cleanup import BAR

CASE = "case"  # the key of the section that begins an incident, before its number
_FULL = str.maketrans("0123456789", "０１２３４５６７８９")


@dataclass(frozen=True)
class Drafted:
    """下書きの節."""

    key: str
    heading: str
    style: str
    text: str


def layout_key(key: str) -> str:
    """Return the layout's key for a section: "cause" for "cause-2", the second incident's."""
    return key.partition("-")[0]


def one_after_another(
    drafts: Sequence[Sequence[Drafted]], titles: Sequence[str], own_keys: Collection[str]
) -> list[Drafted]:
    """Join the releases that each incident would have alone. `own_keys` are the sections that tell of an incident."""
    opening: list[Drafted] = []
    ending: list[Drafted] = []
    shared = opening
    for versions in zip(*drafts, strict=True):
        key = versions[0].key
        if key == "overview":
            named = "、".join(f"「{title}」" for title in titles)
            shared.append(Drafted("lead", "", Style.PROSE, f"このたび、{named}の{len(titles)}件がありました。"))
        elif key in own_keys:
            shared = ending
        else:
            shared.append(_shared(versions))
    cases: list[Drafted] = []
    for number, (draft, title) in enumerate(zip(drafts, titles, strict=True), 1):
        cases += _of_incident([section for section in draft if section.key in own_keys], number, title)
    return [*opening, *cases, *ending]


def _of_incident(sections: Sequence[Drafted], number: int, title: str) -> Iterator[Drafted]:
    for section in sections:
        if section.key == "overview":
            yield replace(section, key=f"{CASE}-{number}", heading=_label(number, title)[:120])
        else:
            yield replace(section, key=f"{section.key}-{number}")


def _shared(versions: Sequence[Drafted]) -> Drafted:
    """Print once what is the same for all. Different contacts each say which incident they answer for."""
    if len({section.text for section in versions}) == 1:
        return versions[0]
    parts = [f"（{_name(number)}）\n{section.text}" for number, section in enumerate(versions, 1) if section.text]
    return replace(versions[0], text="\n".join(parts))


def _name(number: int) -> str:
    return f"事案{str(number).translate(_FULL)}"


def _label(number: int, title: str) -> str:
    """A bar in it would make a row of a timeline."""
    return f"{_name(number)}　{title.replace(BAR, '／')}"
