"""Parses a count of persons (本人の数), exact, approximate or a range, into lower and upper bounds."""

from dataclasses import dataclass
from functools import lru_cache

from django.core.exceptions import ValidationError

from nerima_core.common.values import counts, without_note

MOST = 2_000_000_000  # fits the database column, and exceeds any real register
EXAMPLES = "1,234人、約1,200人、900〜1,100人、1,000人未満"
UNKNOWN = counts.UNKNOWN


class PersonsTextError(ValueError):
    """A text is not a valid count of persons. The message is in Japanese, for the user."""


class UnreadablePersons(PersonsTextError):
    """A text cannot be parsed as a count of persons at all, as opposed to having an invalid value."""


@dataclass(frozen=True)
class Persons:
    """A count of persons: the text as entered and its inclusive bounds.

    `lowest` is 0 if there is no lower bound, and `highest` is None if there is no upper one. Both are None for
    "unknown" (不明).
    """

    text: str
    lowest: int | None
    highest: int | None


@lru_cache(maxsize=256)  # an import parses each row's count three times
def parse(text: str) -> Persons:
    """Parse a count of persons, such as 「1,234人」, 「約1,200人」, 「900〜1,100人」 or 「不明」, into its bounds.

    If the count has both bounds, "about" (約, 程度) widens them by half of the last significant digit's place, because
    the number may have been rounded either way: 約1,200 is 1,150 to 1,250. Raises PersonsTextError.
    """
    # The text is kept whole, so a remark beside the count is not lost.
    words = without_note(counts.count_in_brackets(text).value).value
    if {counts.folded(words), without_note(text).value} & UNKNOWN:
        return Persons(text.strip(), None, None)
    band = counts.band_of(words)
    if band is None or band.unit not in ("", "人", "名分", "人分"):
        raise UnreadablePersons(f"「{text.strip()[:20]}」は人数として読めません。{EXAMPLES}のように入力してください。")
    lowest, highest = band.lowest or 0, band.highest
    if highest is not None and highest < 0:
        raise PersonsTextError("0人未満という人数はありません。")
    if highest is not None and lowest > highest:
        raise PersonsTextError("人数の範囲は、少ない方から入力してください。")
    if max(lowest, highest or 0) > MOST:
        raise PersonsTextError(f"人数が大きすぎます。{MOST:,}人までです。")
    if band.is_about and band.lowest is not None and highest is not None:
        lowest, highest = max(0, lowest - _half_unit(lowest)), min(highest + _half_unit(highest), MOST)
    return Persons(text.strip(), lowest, highest)


def validate_persons(text: str) -> None:
    """Raise ValidationError (code `persons`) unless the text is a valid count of persons."""
    try:
        parse(text)
    except PersonsTextError as error:
        raise ValidationError("%(fault)s", "persons", {"fault": str(error)}) from error


def _half_unit(number: int) -> int:
    """Return half the place value of the last non-zero digit, rounded down: 1,200 → 50, 1,000 → 500, 1,234 → 0."""
    zeros = len(str(number)) - len(str(number).rstrip("0")) if number else 0
    return 10**zeros // 2 if zeros else 0
