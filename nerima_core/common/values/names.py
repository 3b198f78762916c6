"""Separates an organization's name from its address and other details, as they are written together in one cell."""

import re
from typing import NamedTuple

from nerima_core.common.text import DASHES
from nerima_core.common.values import Read, join_unused

LONGEST = 400  # in characters; longer text is not split up
_NUMERAL = r"[\d一二三四五六七八九十]"
_POSTCODE = rf"〒\s*\d{{3}}[{DASHES}]?\d{{4}}|\d{{3}}[{DASHES}]\d{{4}}(?![{DASHES}\d])"
# Many names begin with a prefecture or town (東京都国民健康保険団体連合会), so an address must have a house number or a
# postcode.
_ADDRESS = re.compile(
    rf"(?:{_POSTCODE})|[^\s\d（(]{{1,12}}[市区町村郡][^\s（(]{{0,20}}?\s?(?:{_NUMERAL}+(?:丁目|番地)|\d+(?:番|[{DASHES}の]\d|\Z))"
)
# On its own line under a name, any house number marks an address (見本町21見本ビル), unless the line ends like an
# organization's name.
_ADDRESS_LINE = re.compile(
    r"[^\s\d（(]{1,12}[市区町村郡][^\d（(]{0,20}(?<!第)\d(?!.*(?:[会社園校所店団]|法人|組合|センター)\Z)"
)
_PREFECTURE = r"(?:東京都|北海道|京都府|大阪府|[^\s]{2,3}県)"
_PLACE = re.compile(rf"{_PREFECTURE}[^\s]{{1,8}}[市区町村]")
_ADDRESS_START = re.compile(rf"{_PREFECTURE}|{_PREFECTURE}?\s*[^\s]{{1,8}}[市区町村郡]")
_NAME_LABEL = (
    r"(?:(?:商号|氏名)(?:又は|または))?名\s*称|商\s*号|氏\s*名|(?:団体|会社|法人|事?業者|機関)名称?"
    r"|(?:相手方|委託先|提供先|受託者)(?:の?名称?)?"
)
_LABEL = re.compile(
    rf"[（(【〔［]?(?:(?P<address>住\s*所|所在地)|{_NAME_LABEL})(?:\s*[)）】〕］]?\s*[:：]|[)）】〕］]|\s)\s*"
)
_LABEL_LINE = re.compile(rf"^({_NAME_LABEL})[ 　]*\n", re.MULTILINE)
_PHONE_LABEL = r"(?:電話(?:番号)?|TEL|ＴＥＬ|FAX|ＦＡＸ|℡|☎|内線|直通|代表|連絡先)[\s:：.．]*"
_CONTACT = re.compile(
    rf"[（(]?(?:(?:{_PHONE_LABEL}){{0,2}}[（(]?[0０]\d{{1,4}}[{DASHES}（()）]\d{{1,4}}[{DASHES}()）]\d{{4}}"
    rf"|(?:{_PHONE_LABEL}){{1,2}}\d[{DASHES}\d]+|\d{{4}}[{DASHES}]\d{{4}}|[0０]\d{{9,10}}"
    r"|(?:(?:E-?mail|メール)[\s:：]*)?[a-z0-9._-]{1,64}@[a-z0-9.-]+)"
    r"(?:\s*[（(](?:直通|代表?)[)）])?[)）]?",
    re.IGNORECASE,
)
_OFFICERS = r"代表(?:取締役|理事|社員|執行役)|副?理事長|(?:専務|常務)(?:取締役|理事)|取締役"
_OTHER = re.compile(
    rf"{_OFFICERS}|代表者|(?:代表|副?会長|社長|[所院園校]長|組合長|支[店社部]長|担当者?)[:：\s]"
    r"|電話|TEL|ＴＥＬ|FAX|ＦＡＸ|℡|☎|法人番号|T?\d{13}",
    re.I,
)
# Matches an officer's title that follows the name without a space. 見本協会長 does not match, because nothing shows
# where the name ends.
_TOUCHING_TITLE = re.compile(rf"(?<=\S)(?<![副務表])(?=(?:{_OFFICERS}|(?<=[会社])会長)\s+\S)")
_TITLE_WITHIN = re.compile(r"(?:長|知事|代表者?)\s+\S")
# What is left of a label that `_LABEL` does not know (屋号：, ＜名称＞), or a form of address.
_OTHER_WORDS = re.compile(
    r"[一-鿿ぁ-ん]\s*[:：=＝]\s*\S|\A[\W\d]*\w{0,4}(?:名称|社名|業者名?|相手方)[\s\]］＞>》】〕)）]+\S|御中\Z"
)
_LEGAL_FORM = re.compile(r"(?:株式|有限|合同|合資|合名)会社|(?:[一-鿿]{0,8}|NPO|ＮＰＯ)法人")
_BRACKETED = re.compile(r"[（(]([^（()）]{5,})[)）]")
_BUILDING = re.compile(r"ビル|タワー|会館|ハイツ|マンション|コーポ|\d\s*(?:階|[FＦ]|号[室館棟]?)?\Z|\A\d")


class Party(NamedTuple):
    """The name and address of a party to a contract. `address` is empty if the source text has none."""

    name: str
    address: str = ""


def read_party(text: str) -> Read[Party]:
    """Parse a party's name and address, written in either order, on two lines, in brackets or separated by a space.

    A representative and a telephone or corporate number are returned as `unused`. A name on several lines is joined,
    which `party_name_warning` warns about.
    """
    parts = _parts(text)
    is_labelled = _LABEL.match(text.strip())
    if not any(parts["name"]) or not (parts["address"] or parts["other"] or is_labelled):
        return Read(Party("".join(line.strip() for line in text.split("\n"))))
    return Read(Party("".join(parts["name"]), " ".join(parts["address"])), join_unused(*parts["other"], *parts["rest"]))


def without_contact(text: str) -> Read[str]:
    """Remove telephone numbers and email addresses from a name, and return them as `unused`.

    The text is returned unchanged if it is longer than LONGEST, or if no name would be left.
    """
    details = _CONTACT.findall(text) if len(text) <= LONGEST else []
    name = _CONTACT.sub("", text).strip(" \u3000\n、，,/／") if details else ""
    return Read(name, join_unused(*details)) if name else Read(text)


def party_name_warning(text: str) -> str:
    """Return a warning if the name that `read_party` extracts from `text` needs confirmation, and otherwise ""."""
    parts = _parts(text)
    name = read_party(text).value.name[:60]
    # A legal form alone (株式会社) is not a name, so it belongs to the adjacent line.
    lines = [line for line in parts["name"] if line and not _LEGAL_FORM.fullmatch(line)]
    if len(lines) > 1:
        return f"「{name}」：複数の行をつないで、1つの名称として読みました。"
    if parts["rest"]:
        return f"「{name}」：住所の後にも記載があり、名称の一部か、別の相手方かを判断できません。"
    if any(map(_TITLE_WITHIN.search, lines)):
        return f"「{name}」：名称に、代表者の役職や氏名が含まれていると思われます。"
    if _OTHER_WORDS.search(name):
        return f"「{name}」：項目名など、名称以外の語が含まれていると思われます。"
    return ""


def _parts(text: str) -> dict[str, list[str]]:
    """Split a cell that names an organization, and group the pieces under "name", "address", "other" and "rest".

    "other" has representatives and numbers. "rest" has unrecognized lines that follow a name and its address. All four
    are empty if the text is longer than LONGEST or has no separator.
    """
    parts: dict[str, list[str]] = {"name": [], "address": [], "other": [], "rest": []}
    if len(text) > LONGEST or not re.search(r"[\s（(〒、:：】〕］]", text):
        return parts
    text = _LABEL_LINE.sub(r"\1：", text)
    text = _TOUCHING_TITLE.sub("\n", _BRACKETED.sub(_on_its_own_line, text))
    is_name_first = False
    for line in re.split(r"\n|(?=〒)", text):
        for at, piece in enumerate(_pieces(line.strip())):
            kind = _kind(piece)
            label = _LABEL.match(piece)
            word = piece[label.end() :] if label else piece
            if kind == "name" and not label and parts["name"]:
                kind = _kind_after_name(word, is_in_line=at > 0, has_address=is_name_first)
            if kind == "address" and not parts["address"]:
                is_name_first = bool(parts["name"])
                parts["address"] = _take_address_start(parts["name"])
            parts[kind].append(word)
    return parts


def _take_address_start(lines: list[str]) -> list[str]:
    """Remove a trailing prefecture or town from the name's `lines`, and return it as the start of the address."""
    taken: list[str] = []
    while len(lines) > 1 and _ADDRESS_START.fullmatch(lines[-1]):
        taken.insert(0, lines.pop())
    if lines and (found := re.search(rf"\s+({_PREFECTURE}|{_PLACE.pattern})\Z", lines[-1])):
        lines[-1] = lines[-1][: found.start()]
        taken.insert(0, found[1])
    return taken


def _kind_after_name(word: str, *, is_in_line: bool, has_address: bool) -> str:
    if not is_in_line and _ADDRESS_LINE.match(word):
        return "address"
    if not has_address:
        return "name"
    return "address" if is_in_line or _BUILDING.search(word) else "rest"


def _on_its_own_line(bracket: re.Match[str]) -> str:
    if _PLACE.fullmatch(bracket[1]):
        return f"\n所在地：{bracket[1]}\n"
    return bracket[0] if _kind(bracket[1]) == "name" else f"\n{bracket[1]}\n"


def _kind(text: str) -> str:
    label = _LABEL.match(text)
    if (label and label["address"]) or _ADDRESS.match(text):
        return "address"
    return "other" if _OTHER.match(text) else "name"


def _pieces(line: str) -> list[str]:
    """Split a line at each space or comma where it changes between name, address and other details."""
    pieces: list[str] = []
    start = 0
    for gap in re.finditer(r"[\s、，]+", line):
        before, rest = line[start : gap.start()], line[gap.end() :]
        now, then = _kind(before), _kind(rest)
        is_after_address = now == "address" and not (
            pieces or _BUILDING.search(rest) or re.fullmatch(_POSTCODE, before)
        )
        if not _LABEL.fullmatch(f"{before} ") and now != then and (then != "name" or is_after_address):
            pieces.append(before)
            start = gap.end()
    return [piece for piece in (*pieces, line[start:]) if piece]
