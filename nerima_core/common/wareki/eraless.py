"""Lists the possible meanings of a date that has an era year but does not name the era (元号)."""

from dataclasses import replace

from nerima_core.common.wareki.eras import ERAS
from nerima_core.common.wareki.errors import DateTextError
from nerima_core.common.wareki.parser import is_template, read, squeeze
from nerima_core.common.wareki.partial import PartialDate, Precision
from nerima_core.common.wareki.resolution import resolve

_ASKED = ERAS[:1:-1]  # 令和, 平成, 昭和; documents never omit the name of an older era


def readings_without_era(text: str) -> list[PartialDate]:
    """Return the dates that a text without an era, such as 「3年4月1日」, may mean, newest era first.

    Return [] if the text names its era or a western year, has no year, or is a date that exists in none of those eras
    (令和, 平成, 昭和). Raises DateTextError if it matches no date format.
    """
    if is_template(squeeze(text)):
        return []
    parts = read(text)
    if parts.year is None or parts.era or parts.western:
        return []
    found = []
    for era in _ASKED:
        try:
            span = resolve(replace(parts, era=era), None)
        except DateTextError:
            continue
        if parts.is_open:
            found.append(PartialDate(span.start, None, Precision.OPEN, text, basis=span.precision))
        else:
            found.append(PartialDate(span.start, span.end, span.precision, text))
    return found
