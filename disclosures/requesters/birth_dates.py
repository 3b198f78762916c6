"""Parse the data subject's date of birth (生年月日), and store it in a single Japanese-era (和暦) format."""

import re
from datetime import date

from django.core.exceptions import ValidationError

from nerima_core.common import wareki

_EXAMPLE = "（例：昭和55年4月1日、S55.4.1、1980/4/1）"


def normalized(typed: str, received_on: date) -> str:
    """Parse an entered birth date, and return it in the form 「昭和55年4月1日」; "" for empty input or a blank
    template.

    Raises ValidationError for the field `birth_date`. Unlike other dates, a missing year or era is not inferred from
    today, because 「5.4.1」 could be a child or a centenarian.
    """
    typed = re.sub(r"生(?:まれ)?\Z", "", typed.strip())
    if not typed:
        return ""
    try:
        is_eraless = bool(wareki.readings_without_era(typed))
        day = None if is_eraless else wareki.parse(typed)
    except wareki.DateTextError as error:
        raise ValidationError({"birth_date": f"生年月日として読み取れません{_EXAMPLE}。{error}"}) from None
    if day is not None and day.is_blank:
        return ""
    if day is None or day.start is None or day.precision != wareki.Precision.DAY:
        raise ValidationError({"birth_date": f"生年月日は、元号または西暦の年から日まで入力してください{_EXAMPLE}。"})
    if day.start > received_on:
        raise ValidationError({"birth_date": "生年月日が、請求のあった日より後です。元号と年を確認してください。"})
    return wareki.format_date(day.start)


def spellings(stored: str) -> list[str]:
    """Return the common ways of writing a normalized birth date, in Japanese eras (和暦) and the Western calendar."""
    day = wareki.parse(stored).start if stored else None
    if day is None:
        return []
    era = wareki.era_of(day)
    number = era.year_of(day.year)
    years = {str(day.year)}
    for name in (era.name, era.name[0], era.letter):
        years |= {f"{name}{number}", f"{name}{number:02}", f"{name}{'元' if number == 1 else number}"}
    days = {(str(day.month), str(day.day)), (f"{day.month:02}", f"{day.day:02}")}
    return [text for year in years for m, d in days for text in (f"{year}年{m}月{d}日", f"{year}.{m}.{d}")]
