"""本人の数: a count of persons as typed, exact, 「約」 or a range, with the bounds between which the truth lies."""

from dataclasses import dataclass
from functools import lru_cache

from django.core.exceptions import ValidationError

from nerima_core.common.values import counts, without_note

MOST = 2_000_000_000  # what the column holds; more than any register of persons
EXAMPLES = "1,234人、約1,200人、900〜1,100人、1,000人未満"
UNKNOWN = counts.UNKNOWN


class PersonsTextError(ValueError):
    """読めない人数: no count; the text is Japanese and fit to be shown."""


class UnreadablePersons(PersonsTextError):
    """人数の形でない: what was typed has not the shape of a count."""


@dataclass(frozen=True)
class Persons:
    """人数: the text as typed and its bounds, both inclusive; None where there is no bound (不明: neither)."""

    text: str
    lowest: int | None
    highest: int | None


@lru_cache(maxsize=256)  # an imported row asks three times
def parse(text: str) -> Persons:
    """A count as people write it: 「1,234人」「約1,200人」「900〜1,100人」「100人以上1,000人未満」「不明」.

    約 and 程度 leave half a unit of the last written place on both sides (約1,200: 1,150 to 1,250), because the exact
    number may have been rounded either way. Raises PersonsTextError.
    """
    # The text is kept whole, so a remark beside the count is not lost.
    words = without_note(counts.in_brackets(text).value).value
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
    """For model and form fields: a ValidationError (code `persons`) unless the text is a count."""
    try:
        parse(text)
    except PersonsTextError as error:
        raise ValidationError("%(fault)s", "persons", {"fault": str(error)}) from error


def _half_unit(number: int) -> int:
    """Half of the place of the last figure that is not 0: 1,200 → 50, 1,000 → 500, 1,234 → 0."""
    zeros = len(str(number)) - len(str(number).rstrip("0")) if number else 0
    return 10**zeros // 2 if zeros else 0
