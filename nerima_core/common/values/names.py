"""A name with its address, as a contract's parties are written into one cell."""

import re
from typing import NamedTuple

from nerima_core.common.text import DASHES
from nerima_core.common.values import Read, joined

LONGEST = 400  # characters; nothing longer is taken apart
_NUMERAL = r"[\d一二三四五六七八九十]"
_POSTCODE = rf"〒\s*\d{{3}}[{DASHES}]?\d{{4}}|\d{{3}}[{DASHES}]\d{{4}}(?![{DASHES}\d])"
# A prefecture or a town alone begins many names (東京都国民健康保険団体連合会), so it takes a house number.
_ADDRESS = re.compile(
    rf"(?:{_POSTCODE})|[^\s\d（(]{{1,12}}[市区町村郡][^\s（(]{{0,20}}?\s?(?:{_NUMERAL}+(?:丁目|番地)|\d+(?:番|[{DASHES}の]\d|\Z))"
)
# On a line of its own under a name, any house number will do (見本町21見本ビル), unless the line ends as a name does.
_ADDRESS_LINE = re.compile(
    r"[^\s\d（(]{1,12}[市区町村郡][^\d（(]{0,20}(?<!第)\d(?!.*(?:[会社園校所店団]|法人|組合|センター)\Z)"
)
_PLACE = re.compile(r"(?:東京都|北海道|京都府|大阪府|[^\s]{2,3}県)[^\s]{1,8}[市区町村]")
_LABEL = re.compile(r"[（(【]?(?:(?P<address>住\s*所|所在地)|名\s*称|商号|氏\s*名)(?:[)）】:：]|\s)\s*")
_OTHER = re.compile(
    r"(?:代表(?:取締役|理事|社員|者)|理事長|取締役|担当者?[:：\s]|電話|TEL|ＴＥＬ|FAX|ＦＡＸ|℡|☎)", re.I
)
_BRACKETED = re.compile(r"[（(]([^（()）]{5,})[)）]")


class Party(NamedTuple):
    """`address` is empty where the text has none."""

    name: str
    address: str = ""


def read_party(text: str) -> Read[Party]:
    """Name and address in either order, on two lines, in brackets or after a blank.

    A representative or a telephone number is unused. Without any of these the lines are one wrapped name.
    """
    whole = Read(Party("".join(line.strip() for line in text.split("\n"))))
    if len(text) > LONGEST or not re.search(r"[\s（(〒、]", text):
        return whole
    text = _BRACKETED.sub(_on_its_own_line, text)
    parts: dict[str, list[str]] = {"name": [], "address": [], "other": []}
    for line in re.split(r"\n|(?=〒)", text):
        for at, word in enumerate(_pieces(line.strip())):
            kind = _kind(word)
            if kind == "name" and not at and parts["name"] and _ADDRESS_LINE.match(word):
                kind = "address"
            label = _LABEL.match(word)
            word = word[label.end() :] if label else word
            # The building behind or under an address, where the name came first.
            follows_address = kind == "name" and not label and parts["name"] and parts["address"]
            is_building = follows_address and (at or _is_building(word))
            parts["address" if is_building else kind].append(word)
    if not parts["name"] or not (parts["address"] or parts["other"]):
        return whole
    return Read(Party("".join(parts["name"]), " ".join(parts["address"])), joined(*parts["other"]))


def _on_its_own_line(bracket: re.Match[str]) -> str:
    if _PLACE.fullmatch(bracket[1]):
        return f"\n所在地：{bracket[1]}\n"
    return bracket[0] if _kind(bracket[1]) == "name" else f"\n{bracket[1]}\n"


def _kind(text: str) -> str:
    label = _LABEL.match(text)
    if (label and label["address"]) or _ADDRESS.match(text):
        return "address"
    return "other" if _OTHER.match(text) else "name"


def _is_building(text: str) -> bool:
    return bool(re.search(r"ビル|タワー|会館|\d+\s*(?:階|[FＦ]|号室?)\Z|\A\d", text))


def _pieces(line: str) -> list[str]:
    """A line, parted at each blank or comma before which it changes from one kind to another."""
    pieces: list[str] = []
    start = 0
    for gap in re.finditer(r"[\s、，]+", line):
        before, rest = line[start : gap.start()], line[gap.end() :]
        now, then = _kind(before), _kind(rest)
        is_after_address = now == "address" and not (pieces or _is_building(rest) or re.fullmatch(_POSTCODE, before))
        if not _LABEL.fullmatch(f"{before} ") and now != then and (then != "name" or is_after_address):
            pieces.append(before)
            start = gap.end()
    return [piece for piece in (*pieces, line[start:]) if piece]
