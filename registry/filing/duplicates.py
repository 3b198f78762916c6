"""Finds existing entries that a new filing may duplicate."""

import re
from collections.abc import Iterable
from difflib import SequenceMatcher

from nerima_core.common.text import name_key
from registry.filing.states import UNDECIDED
from registry.filing.timeline import Version, timeline_of

# Nearly every name ends in these words, so they say nothing about which entry is meant.
_USUAL_ENDING = re.compile(name_key("(に関する|に係る|の|業務|事務|委託|ファイル|台帳)+$"))
_SIMILAR = 0.85
_SHORTEST_PART = 4


def is_nearly_same(name: str, other_name: str) -> bool:
    """Return whether two names differ only in spelling, in a few characters, or by a part that was left out.

    Usual endings, such as 業務, are ignored, and a name that consists only of them matches nothing.
    """
    shorter, longer = sorted((_USUAL_ENDING.sub("", name_key(text)) for text in (name, other_name)), key=len)
    if not shorter:
        return False
    is_part = len(shorter) >= _SHORTEST_PART and shorter in longer
    return is_part or SequenceMatcher(None, shorter, longer).ratio() >= _SIMILAR


def near_duplicates(pending: Iterable[Version]) -> list[tuple[str, str]]:
    """Return the title and URL of each entry that one of these new entries may repeat; one query for each register."""
    new = [version for version in pending if version.status in UNDECIDED and not version.replaces_id]
    links = {}
    for timeline in dict.fromkeys(map(timeline_of, new)):
        for similar in timeline.similar([version for version in new if isinstance(version, timeline.model)]):
            links[timeline.key(similar)] = (timeline.title(similar), timeline.url(similar))
    return list(links.values())
