"""Adapts built-in texts about records to this municipality, dropping what applies only to the model ward."""

import re

from nerima_core.common import municipality
from nerima_core.common.business_number import with_example
from nerima_core.printing.layout_localization import MODEL_WARD

# Articles of the model ward's former ordinance: the number in 「旧条例第17条」.
_ARTICLES = re.compile(r"(?<=旧条例)第\d+条")
_EXAMPLE = re.compile(r"(?<=例：)\d{4}-\d\d")


def is_model_ward() -> bool:
    """Return whether this municipality is the model ward, whose ordinance and minutes the built-in texts cite.

    A municipality with no name set counts as the model ward.
    """
    return municipality.last_read().name in {"", MODEL_WARD}


def adapt_to_municipality(text: str) -> str:
    """Return a built-in text adapted to this municipality's terms and its format of activity numbers (業務登録番号).

    Article numbers of the model ward's former ordinance are removed for other municipalities.
    """
    if municipality.last_read().number_format != municipality.NUMBER_FORMAT:
        text = _EXAMPLE.sub(with_example("1309-14"), text)
    return municipality.localize(text if is_model_ward() else _ARTICLES.sub("", text))
