"""記入もれ: words of a draft that stand for what nobody but its writer knows."""

import re
import unicodedata

TO_FILL = "（記入してください）"
_TO_FILL = re.compile("記入して(?:ください|下さい)|ご?記入(?:ください|下さい|のこと)")
REQUEST = re.compile(r"(?<=[をにでへも、])ご?記入(?:して)?(?:ください|下さい)(?![）)])")


def is_unfilled(text: str) -> bool:
    """Whether such words are left, in whatever width and with whatever marks between them."""
    return bool(_TO_FILL.search(alphanumerics(text)))


def has_blank(text: str) -> bool:
    """`is_unfilled`, for a text that may ask its reader: 「年度を記入してください。」 is no blank."""
    return is_unfilled(REQUEST.sub("", text))


def alphanumerics(text: str) -> str:
    """The letters and figures alone: no mark and no unseen character says anything."""
    return "".join(one for one in unicodedata.normalize("NFKC", text) if unicodedata.category(one)[0] in "LN")
