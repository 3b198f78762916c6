"""Maps a validation message about a record to the field that it concerns."""

import re
from typing import Any

from registry.records.sheets.kinds import kind_of

# The services report errors as sentences. The first entry whose pattern matches, and whose field the record has, wins.
_SUBJECTS = (
    ("業務と相手方が同じ", "distinction"),
    ("要配慮個人情報は", "sensitive_data"),
    ("特定個人情報は「", "number_data"),
    ("契約期間", "contract_to"),
    ("再委託", "subcontracts"),
    ("経由する外部委託", "over_outsourcing"),
    ("根拠文書", "ground_documents"),
    ("相手方が未定|相手方が複数", "partner_name"),
    ("外国", "foreign_country"),
    ("形態の", "use_forms"),
    ("種別の", "kinds"),
    ("個人番号を含む|情報提供等記録", "number_data"),
    ("根拠|類型", "grounds"),
    ("適用日", "applied_on"),
    ("させる|提供する課|提供課", "providing_department"),
    ("期間の末日", "period_to"),
    ("期間の末日", "linked_until"),
    ("廃止", "activity_number"),
)


def field_of_problem(record: Any, sentence: str) -> str:
    """Return the name of the record field that an error or warning sentence is about, by default its
    start date field.
    """
    editable = kind_of(record).editable
    named = (name for words, name in _SUBJECTS if name in editable and re.search(words, sentence))
    return next(named, "") or start_field(record)


def start_field(record: Any) -> str:
    """Return the name of the field that contains the record's start date."""
    if "linked_on" in kind_of(record).editable:
        return "changed_on" if record.is_change else "linked_on"
    return "continues_from" if record.continues_from and not record.period_from else "period_from"
