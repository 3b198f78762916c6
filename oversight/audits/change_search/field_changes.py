"""What one operation changed in one record, field by field."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from django.db import models
from django.utils.text import Truncator

from nerima_core.common.fields import PartialDateField
from nerima_core.common.text import name_key
from nerima_core.history.changes import bookkeeping_fields
from oversight.audits.models import IndexedChange
from oversight.audits.sheet_history.inline_diff import DiffSegment, changed_words
from oversight.audits.trail.internal_fields import indexed_fields, is_internal
from registry.records.interview.stored_answers import AnswersField

STATE = "状態"
_CODE = re.compile(r"[a-z][a-z0-9_.:,-]*|[0-9a-f]{32,}|[{\[].*", re.DOTALL)  # also digests and JSON
_LEFT_UNTICKED = ("", "いいえ")  # hidden, since a bare label such as 流会 would read as a fact
_LONGEST_PIECE = 50  # characters
_MOST_PIECES = 13
_WHOLE_VALUES = (models.BooleanField, models.DateField, models.IntegerField, PartialDateField)


@dataclass(frozen=True)
class FieldChange:
    label: str
    before: str
    after: str
    is_whole: bool  # a choice, date or number is not diffed word by word
    owner: str = ""  # the changed record's name, if it is not the operation's main record

    @property
    def heading(self) -> str:
        label = Truncator(self.label).chars(24)
        return f"{Truncator(self.owner).chars(16)}の{label}" if self.owner else label

    @property
    def is_code(self) -> bool:
        """Whether the old or new value is an internal code, digest or JSON, which only the record's own page can
        explain.
        """
        return any(_CODE.fullmatch(text) for text in (self.before, self.after))

    @property
    def pieces(self) -> list[DiffSegment]:
        """The word-level diff of the old and new text, truncated so that a complete rewrite does not fill the page."""
        pieces = changed_words(self.before, self.after)
        shown = [replace(piece, text=Truncator(piece.text).chars(_LONGEST_PIECE)) for piece in pieces[:_MOST_PIECES]]
        return [*shown, DiffSegment("span", "…ほかにも変更あり")] if len(pieces) > _MOST_PIECES else shown

    def mentions(self, words: Sequence[str]) -> bool:
        text = name_key(self.label + self.before + self.after)
        return any(name_key(word) in text for word in words)


def net_changes(rows: Sequence[IndexedChange], former: Mapping[str, str] | None = None) -> list[FieldChange]:
    """Return the net field changes over `rows`, which are one record's history rows, oldest first.

    Bookkeeping fields and boxes left unticked are omitted. A new version is compared with `former`, the previous
    version's texts. Without those, a record that `rows` create and then edit is compared with the values that it was
    created with.
    """
    fields = indexed_fields(rows[0].register)
    is_edited_copy = rows[0].is_creation and (bool(former) or any(row.changes for row in rows[1:]))
    values = {label: (former[label], after) for label, _, after in rows[0].changes if former and label in former}
    writes = rows[1:] if is_edited_copy else rows
    for row in writes:
        for label, before, after in row.changes:
            values[label] = (values.get(label, (before,))[0], after)
    changes = [
        FieldChange(label, before, after, _is_whole(fields.get(label)))
        for label, (before, after) in values.items()
        if before != after and (before, after) != _LEFT_UNTICKED
        if not _is_bookkeeping(fields.get(label)) and not is_internal(rows[0].register, label, before, after)
    ]
    # Omit an AnswersField if anything else changed, because the sentence printed from it says the same.
    printed = [change for change in changes if not isinstance(fields.get(change.label), AnswersField)]
    is_new = bool(rows[0].is_creation) and not is_edited_copy
    return sorted(printed or changes, key=lambda change: _rank(change, fields.get(change.label), is_new=is_new))


def _rank(change: FieldChange, field: models.Field | None, *, is_new: bool) -> int:
    """Return a change's sort rank: the state first, then free text, then choices, dates, numbers and relations.

    For a new record, the fields in `SHOWN_AT_CREATION` come first instead of the state.
    """
    is_plain = change.is_whole or (field is not None and field.is_relation)
    if not is_new:
        return 0 if change.label == STATE else 1 + is_plain
    if field is not None and field.name in getattr(field.model, "SHOWN_AT_CREATION", ()):
        return 0
    return 1 + is_plain


def _is_whole(field: models.Field | None) -> bool:
    return field is not None and (bool(field.choices) or isinstance(field, _WHOLE_VALUES))


def _is_bookkeeping(field: models.Field | None) -> bool:
    return field is not None and field.name in bookkeeping_fields(field.model)
