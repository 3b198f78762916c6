"""Splits an imported department (所管) cell into separate department names."""

import re
from collections.abc import Callable

from incidents.cases.sharing import Shared, parse

_LISTED = re.compile(r"[、,，､/／;；](?![^（(]*[）)])")
# These can separate two names or occur inside one, as in 文化・生涯学習課 or a name wrapped in a narrow column.
_JOINTS = re.compile(r"(\s*(?:[・･]|および|及び)\s*|\s+)(?![^（(]*[）)])")
_ABOVE = ("部", "局", "委員会", "区長", "市長", "町長", "村長", "知事")
_ENDS_A_NAME = re.compile(r"(?:[課室係班所館園校場署院会局部）)]|担当|センター|プラザ|ホーム|グループ|チーム)\d*\Z")
# Words that continue the previous name and are not departments themselves: 区民事務所 担当課, 収納課 収納係, 学務課
# （指導監督）.
_FOLLOWS = re.compile(r"(?:担当)?[課室]|センター|.*[係班]|[（(].*")
_MOST_WORDS = 6  # in one department name


def departments_in(cell: str, is_known: Callable[[str], bool] = lambda name: False) -> list[Shared]:
    """Split a department (所管) cell into its departments. Raises ValueError if `parse` rejects them.

    A name that `is_known` accepts stays whole. Any other name ends at a typical suffix of an office's name, such as 課.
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
        if names and _continues_name(names[-1], joints[first], name, is_known):
            names[-1] = _joined([names[-1], name], [joints[first]])
        elif name:
            names.append(name)
        first = end
    return names


def _continues_name(name: str, joint: str, word: str, is_known: Callable[[str], bool]) -> bool:
    """Return whether `word` continues the department name `name` rather than starting a new one."""
    if _FOLLOWS.fullmatch(word):
        return True
    if not word or is_known(name):
        return False
    if name.endswith(_ABOVE):
        return not joint.strip()
    return not _ENDS_A_NAME.search(name) and not is_known(word)


def _joined(words: list[str], joints: list[str]) -> str:
    """Join `words` into one department name.

    A line break is dropped, but becomes a space after a parent unit's name.
    """
    name = words[0]
    for joint, word in zip(joints, words[1:], strict=True):
        is_wrapped = "\n" in joint and not name.endswith(_ABOVE)
        name += (joint.strip() or ("" if is_wrapped else " ")) + word
    return name
