"""Texts about records in the municipality's words, without what holds for the model ward alone."""

import re

from nerima_core.common import municipality
from nerima_core.common.business_number import with_example
from nerima_core.printing.layout_localization import MODEL_WARD

# Articles of the model ward's former ordinance: the number in 「旧条例第17条」.
_ARTICLES = re.compile(r"(?<=旧条例)第\d+条")
_EXAMPLE = re.compile(r"(?<=例：)\d{4}-\d\d")


def is_model_ward() -> bool:
    """Whether the ordinance and the minutes that texts cite are this municipality's own."""
    return municipality.last_read().name in {"", MODEL_WARD}


def reworded(text: str) -> str:
    """A text of the source for this municipality, with an example in its format of 業務登録番号."""
    if municipality.last_read().number_format != municipality.NUMBER_FORMAT:
        text = _EXAMPLE.sub(with_example("1309-14"), text)
    return municipality.localize(text if is_model_ward() else _ARTICLES.sub("", text))
