"""Detects "please fill in" prompts (記入してください) that the writer has left in a draft."""

import re
import unicodedata

TO_FILL = "（記入してください）"
_TO_FILL = re.compile("記入して(?:ください|下さい)|ご?記入(?:ください|下さい|のこと)")
REQUEST = re.compile(r"(?<=[をにでへも、])ご?記入(?:して)?(?:ください|下さい)(?![）)])")


def is_unfilled(text: str) -> bool:
    """Return whether `text` still has a "please fill in" prompt, ignoring character width and punctuation."""
    return bool(_TO_FILL.search(alphanumerics(text)))


def has_blank(text: str) -> bool:
    """Return whether `text` has an unfilled prompt, not counting instructions to the reader
    (「年度を記入してください。」).
    """
    return is_unfilled(REQUEST.sub("", text))


def alphanumerics(text: str) -> str:
    """Return only the letters and digits of `text`, after NFKC normalization."""
    return "".join(one for one in unicodedata.normalize("NFKC", text) if unicodedata.category(one)[0] in "LN")
