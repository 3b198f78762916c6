"""所管のセル: where one department's name ends and the next begins."""

import re
from collections.abc import Callable

from incidents.cases.sharing import Shared, parse

_LISTED = re.compile(r"[、,，､/／;；](?![^（(]*[）)])")
# These stand between two names, and within one: 文化・生涯学習課, or a name wrapped in a narrow column.
_JOINTS = re.compile(r"(\s*(?:[・･]|および|及び)\s*|\s+)(?![^（(]*[）)])")
_ABOVE = ("部", "局", "委員会", "区長", "市長", "町長", "村長", "知事")
_ENDS_A_NAME = re.compile(r"(?:[課室係班所館園校場署院会局部）)]|担当|センター|プラザ|ホーム|グループ|チーム)\d*\Z")
# What is no department by itself: 区民事務所 担当課, 収納課 収納係, 学務課 （指導監督）.
_FOLLOWS = re.compile(r"(?:担当)?[課室]|センター|.*[係班]|[（(].*")
_MOST_WORDS = 6  # of one name


def departments_in(cell: str, is_known: Callable[[str], bool] = lambda name: False) -> list[Shared]:
    """所管 of a cell. A name that `is_known` stays whole; any other ends as names of offices do.

    ValueError as incidents.sharing.
    """
    names = [name for part in _LISTED.split(cell) if part.strip() for name in _names(part.strip(), is_known)]
    return parse("\n".join(names))


def _names(text: str, is_known: Callable[[str], bool]) -> list[str]:
    parts = _JOINTS.split(text)
    words, joints = parts[::2], ["", *parts[1::2]]
    names: list[str] = []
    first = 0
    while first < len(words):
        ends = range(min(len(words), first + _MOST_WORDS), first + 1, -1)
        end = next((end for end in ends if is_known(_joined(words[first:end], joints[first + 1 : end]))), first + 1)
        name = _joined(words[first:end], joints[first + 1 : end])
        if names and _goes_on(names[-1], joints[first], name, is_known):
            names[-1] = _joined([names[-1], name], [joints[first]])
        elif name:
            names.append(name)
        first = end
    return names


def _goes_on(name: str, joint: str, word: str, is_known: Callable[[str], bool]) -> bool:
    """Whether `word` belongs to the name before it."""
    if _FOLLOWS.fullmatch(word):
        return True
    if not word or is_known(name):
        return False
    if name.endswith(_ABOVE):
        return not joint.strip()
    return not _ENDS_A_NAME.search(name) and not is_known(word)


def _joined(words: list[str], joints: list[str]) -> str:
    """One name; a line break within it leaves nothing, one behind a unit above it a space."""
    name = words[0]
    for joint, word in zip(joints, words[1:], strict=True):
        is_wrapped = "\n" in joint and not name.endswith(_ABOVE)
        name += (joint.strip() or ("" if is_wrapped else " ")) + word
    return name
