"""報告の文: the sentences between the tables. A figure stands in them as a place in braces, so it is never typed.

「登録数は{業務の登録数}である。」 says 「498件」, or 「不明」 where nobody knows. The ward's wording is that of the
sheet's layout; what the office writes for one year replaces a block of it.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from nerima_core.common.municipality import current
from nerima_privacy.reports.provenance import PROVISIONAL, marked, printed_mark

UNKNOWN = "不明"
# The blocks in the order of the sheet, with what the office reads beside their boxes.
BLOCKS = {
    "lead": "前文",
    "requests": "開示等請求の文",
    "activities": "業務の登録の文",
    "files": "個人情報ファイルの文",
    "outsourcings": "業務の委託の文",
    "uses": "目的外利用・外部提供の文",
    "linkages": "電算結合の文",
    "reviews": "第三者点検の文",
    "leaks": "漏えい等報告の文",
}
# Places: the figure that stands there, with its unit.
FIGURES = {
    "請求件数": ("requests", "件"),
    "請求者数": ("requesters", "人"),
    "業務の登録数": ("activities", "件"),
    "ファイルの登録数": ("files", "件"),
    "公表しているファイル数": ("published_files", "件"),
    "委託の業務数": ("outsourcings", "件"),
    "目的外利用の延べ人数": ("out_of_purpose_persons", "人"),
    "外部提供の延べ人数": ("provision_persons", "人"),
    "結合件数": ("linkages", "件"),
    "漏えい等報告の件数": ("leak_reports", "件"),
}
# Places that are words.
WORDS = {"区": "ward", "年度": "label", "年度末": "at_end", "点検機関": "review_body", "審査請求の文": "appeals"}
# A Japanese keyboard types ｛｝.
_PLACE = re.compile(r"[{｛]([^{}｛｝]*)[}｝]")
_BRACE = re.compile(r"[{}｛｝]")
_PREDICATE = re.compile(r"(数?)([はが])([{｛]([^{}｛｝]*)[}｝])(だった|であった)?")
_REQUESTERS = re.compile(r"(?:で|であり)、請求者(?:の?数)?は、?[{｛]請求者数[}｝]")
_COUNT = re.compile(r"([0-9,]+)(?=件)")


@dataclass(frozen=True)
class Piece:
    """文の部分; with a `url` a figure that leads to what it counts."""

    text: str
    url: str = ""


def unknown_places(text: str) -> list[str]:
    """The places of `text` that stand for nothing, and braces without their other half."""
    names = [f"{{{name}}}" for name in _PLACE.findall(text) if name not in FIGURES and name not in WORDS]
    return [*names, *_BRACE.findall(_PLACE.sub("", text))]


def shown_text(text: str) -> str:
    """A block as the office edits it: the place of the municipality's name, stored as {区}, is {市} in a 市."""
    return _renamed(text, "区", current().kind)


def stored_text(text: str) -> str:
    """The reverse of `shown_text`."""
    return _renamed(text, current().kind, "区")


def _renamed(text: str, old: str, new: str) -> str:
    return _PLACE.sub(lambda place: place[0].replace(old, new) if place[1] == old else place[0], text)


def figure_words(number: int | None, unit: str, mark: str = "") -> str:
    """「1,710,634人」, 「498件（移行値）」, 「未確定（登録済み3件）」; 「不明」 for what nobody knows."""
    return "".join(piece.text for piece in _figure(number, unit, mark, ""))


def pieces(text: str, values: Mapping[str, Any], links: Mapping[str, str]) -> list[Piece]:
    """A block with its figures; `links` (by the figure's code) on a screen alone. KeyError for an unknown place.

    No list stands behind a carried-over figure.
    """
    found: list[Piece] = []
    links = {code: url for code, url in links.items() if code not in values.get("carried_over", ())}
    if values.get("counts_unknown") and text not in values["texts"].values():  # the office's own words stay
        if values.get("is_plain") and values["figures"].get("requesters") is None:
            text = _REQUESTERS.sub("", text)
        text = _PREDICATE.sub(lambda said: _of_the_count(said, values["figures"]), text)
    for at, part in enumerate(_PLACE.split(text)):
        if at % 2 == 0:
            found.append(Piece(part))
        elif part in FIGURES:
            code, unit = FIGURES[part]
            found += _figure(values.get("figures", {}).get(code), unit, printed_mark(values, code), links.get(code, ""))
        elif part == "審査請求の文":
            sentence = marked(values.get("appeals", ""), printed_mark(values, "appeals"))
            found += _counts(sentence, links.get("appeals", ""))
        else:
            found.append(Piece(values.get(WORDS[part], "")))
    return [piece for piece in found if piece.text]


def _of_the_count(said: re.Match[str], figures: Mapping[str, int | None]) -> str:
    """It is the number that is unknown, and still is: 「登録数は不明である」, not 「登録は不明だった」."""
    count, particle, place, name, past = said.groups()
    if name not in FIGURES or figures.get(FIGURES[name][0]) is not None:
        return said[0]
    return f"{count or 'の数'}{particle}{place}{'である' if past else ''}"


def _figure(number: int | None, unit: str, mark: str, url: str) -> list[Piece]:
    if number is None:
        return [Piece(UNKNOWN)]
    if mark == PROVISIONAL:
        return [Piece(f"{PROVISIONAL}（登録済み"), Piece(f"{number:,}", url), Piece(f"{unit}）")]
    return [Piece(f"{number:,}", url), Piece(marked(unit, mark))]


def _counts(text: str, url: str) -> list[Piece]:
    """A sentence whose counts all lead to the same rows."""
    return [Piece(part, url if at % 2 else "") for at, part in enumerate(_COUNT.split(text))]
