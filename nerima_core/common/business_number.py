"""Parses activity numbers (業務登録番号), by default NNNN-NN, in every spelling that documents use (domain §1.3).

A municipality may set another format, in which 9 means a digit and A a letter, or no format at all.
"""

import re
import unicodedata
from dataclasses import dataclass
from functools import lru_cache

from django.core.exceptions import ValidationError
from django.utils.functional import lazy

from nerima_core.common import municipality
from nerima_core.common.text import fold_dashes, fold_tildes

# A number with a hyphen may lack leading zeros, because spreadsheets remove them (701-1).
_DIGITS = re.compile(r"([0-9]{3,4})-([0-9]{1,2})|([0-9]{4})([0-9]{2})")
_FRAMED = re.compile(r"(?:業務)?(?:登録)?(?:番号)?:?第?(.*?)号?")
_BRACKETED = re.compile(r"[(\[〔【](.*)[)\]〕】]")
_CELL_BORDERS = re.compile(r"[\s_|]")
LONGEST = 20
# Where either a number or a name may be entered, a text with hiragana or one of these endings is a name.
_NAME = re.compile(r"[ぁ-ねは-ん、。]|[業事]務$")
_EXAMPLES = re.compile("1309-14|0701-01")


class BusinessNumberError(ValueError):
    """A text is not a valid activity number (業務登録番号). The message is in Japanese, for the user."""


@dataclass(frozen=True)
class BusinessNumber:
    """An activity number (業務登録番号) in its canonical form, with the text exactly as it was entered or printed."""

    number: str
    text: str

    def __str__(self) -> str:
        return self.number


def parse(text: str) -> BusinessNumber:
    """Parse an activity number in the municipality's format. Raises BusinessNumberError if the text is not one."""
    return parse_as(text, municipality.last_read().number_format)


@lru_cache(maxsize=64)  # an import parses each row's number several times
def parse_as(text: str, number_format: str) -> BusinessNumber:
    """Parse an activity number in `number_format`, ignoring character width, spaces, dash style and framing words.

    Raises BusinessNumberError if the text is not such a number.
    """
    if number_format == municipality.NUMBER_FORMAT:
        return parse_standard(text)
    bare = "".join(_narrow(text).split())
    inside = _BRACKETED.fullmatch(bare)
    bare = inside[1] if inside else bare
    if number_format:
        number = _fitted(bare, number_format) or _fitted(_unframed(bare), number_format)
        advice = f"{with_example('1309-14', number_format)} の形式で入力してください。"
    else:
        number = _unframed(bare) if bare.startswith(("第", "業務登録番号")) else bare
        if len(number) > LONGEST or _NAME.search(number) or not re.search("[0-9]", number):
            number = ""
        advice = f"数字を含む{LONGEST}文字以内の番号を入力してください。"
    if not number:
        raise BusinessNumberError(_unreadable_message(text) + advice)
    return BusinessNumber(number, text)


def _fitted(text: str, number_format: str) -> str:
    """Return `text` in the canonical form of `number_format`, with leading zeros restored, or "" if it
    does not match.
    """
    parts = re.findall("9+|.", "".join(_narrow(number_format).split()))
    patterns = (
        f"[0-9]{{1,{len(part)}}}" if part[0] == "9" else "[A-Z]" if part == "A" else re.escape(part) for part in parts
    )
    found = re.fullmatch("".join(f"({pattern})" for pattern in patterns), text, re.IGNORECASE)
    if not found:
        return ""
    return "".join(typed.upper().zfill(len(part)) for typed, part in zip(found.groups(), parts, strict=True))


def _narrow(text: str) -> str:
    return fold_tildes(fold_dashes(unicodedata.normalize("NFKC", text))).replace("~", "-")


def _unreadable_message(text: str) -> str:
    shown = text.strip() if len(text.strip()) <= 20 else text.strip()[:20] + "…"
    return f"「{shown}」は業務登録番号として読めません。"


def with_example(text: str, number_format: str | None = None) -> str:
    """Return the help text with its example number (1309-14 or 0701-01) rewritten in the municipality's format."""
    if number_format is None:
        number_format = municipality.last_read().number_format
    if number_format == municipality.NUMBER_FORMAT:
        return text
    return _EXAMPLES.sub(lambda _: re.sub("9+", lambda run: "1".zfill(len(run[0])), number_format) or "12", text)


with_example_lazy = lazy(with_example, str)


def parse_standard(text: str) -> BusinessNumber:
    """Parse an activity number in the standard NNNN-NN format, in any spelling.

    Accepted are 1309-14, （1309-14）, (1309-14), １３０９－１４, one digit per cell (「1 3 0 9 _ 1 4」), 701-1 for
    0701-01, and framing words (第0701-01号, 業務登録番号0701-01). Any dash or tilde counts as the hyphen, and the empty
    cell may be a space, a bar or missing.

    Raises BusinessNumberError for any other text, including an empty one, so check first if the number is optional.
    """
    bare = _unframed(_CELL_BORDERS.sub("", _narrow(text)))
    inside = _BRACKETED.fullmatch(bare)
    digits = _DIGITS.fullmatch(_unframed(inside[1]) if inside else bare)
    if not digits:
        raise BusinessNumberError(
            _unreadable_message(text) + "数字4桁、「-」、数字2桁で入力してください（例：1309-14）。"
        )
    first, second = (digits[1], digits[2]) if digits[1] else (digits[3], digits[4])
    return BusinessNumber(f"{first:0>4}-{second:0>2}", text)


def _unframed(text: str) -> str:
    """Strip the framing words, such as 業務登録番号 and 第…号, from around a number."""
    framed = _FRAMED.fullmatch(text)
    return framed[1] if framed else text


def digit_cells(number: str | None) -> list[str]:
    """Split an activity number into the seven cells of Form 3 (第3号様式). All are empty for None or a blank text.

    Raises BusinessNumberError if the text is not a number, and always if the municipality uses another number format.
    """
    if municipality.last_read().number_format != municipality.NUMBER_FORMAT:
        raise BusinessNumberError("この形式の業務登録番号は、ます目に入りません。")
    if number is None or not number.strip():
        return [""] * 7
    canonical = parse(number).number
    return [*canonical[:4], "", *canonical[5:]]


def validate_business_number(text: str) -> None:
    """Raise ValidationError (code `business_number`) unless the text is a valid activity number."""
    try:
        parse(text)
    except BusinessNumberError as error:
        raise ValidationError("%(fault)s", "business_number", {"fault": str(error)}) from error
