"""Name, or report, the unnamed blanks 「（記入してください）」 in a layout's disclosure section (開示の実施)."""

import re

from disclosures.letters.blanks import blanks_of, likely_name
from disclosures.letters.execution_terms import ITEM_OF
from disclosures.letters.named_blanks import OFFER
from nerima_core.printing.layout_parts import Path
from nerima_core.printing.prose.placeholders import TO_FILL

_FIXED_POSTAGE = re.compile(r"送付に要する費用[^、。\n]*?(\d[\d,，]*)円")


def with_names(path: Path, text: str) -> str:
    """Return a disclosure notice's template text with its anonymous blanks replaced by placeholders like {first_day}.

    Only blanks whose meaning is unambiguous are replaced, in the part on how to receive the disclosure (開示の実施).
    """
    if not _offers_execution(path, text):
        return text
    names = []
    for line in text.splitlines():
        for name in map(likely_name, blanks_of(line)):
            names.append("online_days" if name == "preparation_days" and "{online}" in line else name)
    named, *rests = text.split(TO_FILL)
    for name, rest in zip(names, rests, strict=True):
        is_clear = name and names.count(name) == 1 and f"{{{name}}}" not in text
        named += f"{{{name}}}{rest}" if is_clear else TO_FILL + rest
    return named


def unnamed_blank_error(path: Path, text: str) -> str:
    """Return an error message if a disclosure notice's template has an unnamed blank for a date, time or amount.

    A postage written out as a figure is an error too. Such a value would be printed without being stored. Otherwise
    return "".
    """
    if not _offers_execution(path, text):
        return ""
    open_lines = [line for line in text.splitlines() if TO_FILL in line and "{online}" not in line]
    missing = [
        name for name, item in ITEM_OF.items() if f"{{{name}}}" not in text and any(item in line for line in open_lines)
    ]
    if missing:
        places = "、".join(f"{OFFER[name].label}は「{{{name}}}」" for name in missing)
        return f"何を記入する欄か分からない「{TO_FILL}」があります。{places}に置き換えてください。"
    if "{postage}" not in text and (fixed := _FIXED_POSTAGE.search(text)):
        return (
            f"文の中の金額は、費用の計算に使われません。「{fixed[1]}」を「{{postage}}」に置き換え、"
            "金額はマスタ管理の「開示の実施の設定」に登録してください。"
        )
    return ""


def _offers_execution(path: Path, text: str) -> bool:
    if path == ("wording", "sections", "execution", "text"):
        return "{execution}" not in text
    return path == ("wording", "texts", "execution")
