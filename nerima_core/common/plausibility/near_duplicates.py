"""Finds near-duplicate names, which differ only by a typing, copying or OCR error."""

import re
from collections.abc import Callable, Iterator

from nerima_core.common.text import name_key

# Characters that look alike, and small kana.
_LOOKALIKES = str.maketrans("力口二夕卜工才一ァィゥェォッャュョヅヂヶガ", "カロニタトエオ-アイウエオツヤユヨズジケケ")
# applied after _LOOKALIKES
_IGNORED = re.compile(r"[\W_ノ]|及ビ|オヨビ|(?<=.)(?:ニ関スル|ニ係ル)?(?:業務|事務|フアイル)$")
# Characters that distinguish sibling units and branches: 第二課, 東部支所, 都市整備部 and 都市整備課.
_TELLING = re.compile("[0-9a-z一二三四五六七八九十甲乙丙東西南北上中下前後新旧大小部課局室係所]")
_IN_LOANWORD = re.compile("(?<=[ァ-ヶ]{2})[ァ-ヶ](?=[ァ-ヶ]{2})")  # names never differ here on purpose
_SHORTEST = 5  # in shorter names, one character makes a different word: 収納課, 出納課
_TELLING_PERSONS, _SHORTEST_PERSON = re.compile("[0-9a-z]"), 3  # 大田 for 太田 counts as a typo


class NearDuplicateIndex:
    """An index of names for finding near-duplicates.

    `bare` strips what does not identify a name, such as a legal form.
    """

    def __init__(self, bare: Callable[[str], str] = name_key, *, of_persons: bool = False) -> None:
        self.bare = bare
        self._telling, self._shortest = (_TELLING_PERSONS, _SHORTEST_PERSON) if of_persons else (_TELLING, _SHORTEST)
        self._by_shape: dict[str, str] = {}
        self._by_slip: dict[str, str] = {}

    def add(self, name: str, *, with_slips: bool = True) -> None:
        """Add a name to the index.

        With `with_slips`, it also matches a name with one character added, removed, changed or swapped. That does not
        apply to very short or very long names, or to characters that tell names apart, such as digits.
        """
        key = self.bare(name)
        for shape in _shapes(key):
            self._by_shape.setdefault(shape, name)
        for slip in self._slips(key) if with_slips else ():
            self._by_slip.setdefault(slip, name)

    def near(self, name: str) -> str:
        """Return an indexed name that is a near-duplicate of `name`, or "".

        `name` itself should not be in the index.
        """
        key = self.bare(name)
        shape, *others = _shapes(key)
        # A unit's suffix may be missing, misread or followed by a title: 収納, 収納科, 収納課長.
        stem = re.sub("[都郡果諜謀科]$|[課部]長$", "", shape)
        found = [self._by_shape.get(one) for one in (shape, f"{stem}課", f"{stem}部", *others) if shape]
        found += map(self._by_slip.get, self._slips(key) if self._by_slip else ())
        return next(filter(None, found), "")

    def _slips(self, key: str) -> Iterator[str]:
        if self._shortest <= len(key) < 40:
            yield key
            yield from (key[:at] + key[at + 1 :] for at, one in enumerate(key) if not self._telling.match(one))


def _shapes(key: str) -> list[str]:
    """Return the key with look-alike characters unified, followed by variants that each lack one kana of a loanword.

    Separators between digits are kept, so that 1-11 differs from 11-1.
    """
    key = re.sub(r"(?<=\d)\W+(?=\d)", "x", key)
    shape = _IGNORED.sub("", re.sub("(?<![ァ-ヶ力口夕卜工])一", "1", key).translate(_LOOKALIKES))
    return [shape, *(shape[: one.start()] + shape[one.end() :] for one in _IN_LOANWORD.finditer(shape[:40]))]
