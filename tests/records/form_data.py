"""A released POST of a record's whole form."""

from typing import Any

from bench.forms import as_sent
from records.models import RecordVersion
from records.sheets.forms.by_kind import FORMS
from records.sheets.kinds import kind_of


def form_data(record: RecordVersion) -> dict[str, Any]:
    return as_sent(FORMS[kind_of(record).code](instance=record))
