"""Parses a volume (件数・人数), a count with a unit such as 「約20,000件」 or 「3万世帯」, into its bounds."""

import re
import unicodedata
from dataclasses import dataclass

from django.core.exceptions import ValidationError

from nerima_core.common import persons

# 名分, a unit of the annual report, comes before 名 so that the longer word matches first.
UNITS = ("名分", "団体", "世帯", "人", "名", "件", "通", "枚", "台", "点", "冊", "社", "校", "園")
EXAMPLES = "約20,000件、900〜1,100人、3万世帯"
# Prefixes such as 「年間延べ」 and 「登録予定件数」 describe the period or what is counted, not the amount.
_PREFIX = re.compile(
    r"^(?:年間|月間|延べ|のべ|登録予定件数|登録件数|(?:1日|一日|日|1か月|月|1年|年|1回|回)(?:あたり|当たり)?(?=約|\d|延べ|のべ)"
    r"|[^\d約数]{1,20}?(?=約?\d))+"
)
# Suffixes that give a breakdown (「（うち区外100件）」) or a period (「／年」).
_SUFFIX = re.compile(r"(?:\([^()]*\)|[/](?:年|月|日|回))+$")
_UNIT = re.compile("|".join(UNITS))


@dataclass(frozen=True)
class Volume:
    """A count with its unit (件数・人数): the text as entered and its inclusive bounds.

    `lowest` is 0 if there is no lower bound, and `highest` is None if there is no upper one. For "unknown" (不明), both
    are None and the unit is "".
    """

    text: str
    lowest: int | None
    highest: int | None
    unit: str


def parse(text: str) -> Volume:
    """Parse a count with exactly one kind of unit, such as 「約20,000件」, into its bounds and unit.

    Raises persons.PersonsTextError with a Japanese message.
    """
    folded = "".join(unicodedata.normalize("NFKC", text).split())
    if folded in persons.UNKNOWN:
        return Volume(text.strip(), None, None, "")
    folded = _PREFIX.sub("", _SUFFIX.sub("", folded))
    units = set(_UNIT.findall(folded))
    if len(units) != 1:
        raise persons.PersonsTextError(
            f"「{text.strip()[:20]}」は件数・人数として読めません。{EXAMPLES}のように、数と単位を入力してください。"
        )
    figures = _UNIT.sub("人", folded)
    try:
        counted = persons.parse(figures)
    except persons.UnreadablePersons as error:
        raise persons.PersonsTextError(
            f"「{text.strip()[:20]}」は件数・人数として読めません。{EXAMPLES}のように入力してください。"
        ) from error
    return Volume(text.strip(), counted.lowest, counted.highest, units.pop())


def validate_volume(text: str) -> None:
    """Raise ValidationError (code `volume`) unless the text is a valid count with a unit."""
    try:
        parse(text)
    except persons.PersonsTextError as error:
        raise ValidationError("%(fault)s", "volume", {"fault": str(error)}) from error
