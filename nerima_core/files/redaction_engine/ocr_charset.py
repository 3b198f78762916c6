"""The letters that the OCR knows. Its model is shared with Chinese, so it may return 查 for 査, and it lacks 濵."""

import re
import unicodedata
from functools import cache

from django.conf import settings

_JAPANESE = re.compile("[ぁ-ゖァ-ヺ\u3400-\u4dbf\u4e00-\u9fff\ue000-\ufaff\U00020000-\U0003ffff]")  # with 外字


@cache
def variants() -> dict[int, str]:
    """Map Chinese and old forms to the usual Japanese ones, for `str.translate`."""
    return {ord(variant): group[0] for group in _entries("variants") for variant in group[1:]}


@cache
def readable_letters() -> frozenset[str]:
    """Return the letters that the OCR model can output.

    They come from a fixture, because only the resource-limited subprocess may load the model.
    """
    return frozenset("".join(_entries("alphabet")))


def unreadable_letters(text: str) -> list[str]:
    """Return the kana and kanji of `text` that the OCR can only misread or skip."""
    letters = _JAPANESE.findall(unicodedata.normalize("NFKC", text))
    return [letter for letter in dict.fromkeys(letters) if letter not in readable_letters()]


def _entries(name: str) -> list[str]:
    lines = (settings.BASE_DIR / "fixtures" / "ocr" / f"{name}.txt").read_text(encoding="utf-8").splitlines()
    return [entry for line in lines if not line.startswith("#") for entry in line.split()]
