"""提出の点検: what must be on the paper before the file leaves the department."""

from nerima_core.history.errors import DomainError
from registry.activities.custom_fields import values as custom_values
from registry.records.models import RecordVersion
from registry.records.proposals.services.criteria import require_open
from registry.records.proposals.services.errors import RecordContradictory
from registry.records.register.facts import require_current
from registry.records.review.services.contradictions import contradictions
from registry.records.sheets.kinds import kind_of, sheet_name
from registry.records.sheets.kinds.base import is_empty


def missing_fields(record: RecordVersion) -> list[str]:
    """Names of the fields still to be filled in, in the order of the paper."""
    if record.is_end:  # the sheet is that of the record which ends
        return []
    kind = kind_of(record)
    missing = {name for name in kind.required if is_empty(getattr(record, name))} | set(kind.also_missing(record))
    return [name for name in kind.editable if name in missing]


def missing_labels(record: RecordVersion) -> list[str]:
    """The same in the words of the form."""
    return [kind_of(record).label_of(name) for name in missing_fields(record)] + custom_values.missing_labels(record)


def require_complete(records: list[RecordVersion]) -> None:
    """Raise DomainError, RecordContradictory or FactsChanged, if need be."""
    if not records:
        raise DomainError("記録票が1枚もありません。記録票を追加してください。")
    if missing := [f"{sheet_name(record)}の「{label}」" for record in records for label in missing_labels(record)]:
        raise DomainError("つぎの項目を入力してください：" + "、".join(missing))
    require_open(records)
    if problems := [f"{sheet_name(record)}：{problem}" for record in records for problem in contradictions(record)]:
        raise RecordContradictory(problems)
    require_current(records)
