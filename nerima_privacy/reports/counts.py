"""Parses counts of cases (件数) and persons (人数) as users enter them."""

import re

from nerima_core.common.values import counts

MAX_COUNT = 2_000_000_000
_COUNT = re.compile(r"(?:延べ)?([0-9]+|[0-9]{1,3}(?:,[0-9]{3})+)(?:\.0+)?(?:件|人|名|事務|業務)?")


def parse_count(text: str) -> int | None:
    """Parse a count such as 「１，２３４件」 into 1234.

    Return None for empty text and for words that mean it is not known, such as 不明. Raises ValueError with a Japanese
    message.
    """
    folded = counts.folded(text)
    if not folded or folded in counts.UNKNOWN:
        return None
    match = _COUNT.fullmatch(folded)
    if match is None or re.search(r"\d\s+\d", text):
        raise ValueError("0以上の整数で入力してください（例：1,234）。分からない数は空欄にします。")
    digits = match[1].replace(",", "")
    if len(digits) > len(str(MAX_COUNT)) or int(digits) > MAX_COUNT:
        raise ValueError(f"{MAX_COUNT:,}以下の数にしてください。")
    return int(digits)
