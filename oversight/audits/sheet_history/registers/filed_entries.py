"""Contains the change history code that activities and personal files share."""

from collections.abc import Iterator, Sequence
from functools import partial

from django.db.models import Model
from django.urls import reverse
from django.utils import timezone

from nerima_core.organization import rules
from nerima_core.organization.models import User
from oversight.audits.sheet_history.action_kinds import ActionKind
from oversight.audits.sheet_history.fields import Snapshot, TracedField, normalized_text, traced_column
from oversight.audits.sheet_history.registers.base import Comment, RegisterEntry
from oversight.audits.sheet_history.writes import Write, read_writes
from registry.activities.models import CustomField, FiledVersion
from registry.activities.models.custom_fields import defined_fields
from registry.activities.sheet_fields import EntryField
from registry.file_register.models import CellComment
from registry.filing.sheets.comment_base import CommentState
from registry.filing.states import UNDECIDED

_OF_EACH_VERSION = ("starts_on", "abolished_on", "has_my_number")


class FiledEntry[Filed: FiledVersion](RegisterEntry[Filed]):
    content_page: str
    comment_column: str
    declared: Sequence[EntryField]

    def __init__(self, pk: int, versions: Sequence[Filed], reader: User) -> None:
        super().__init__(versions)
        self.pk = pk
        self._readable = self._readable_filings(reader)

    def _readable_filings(self, reader: User) -> set[int]:
        keys = {version.pk for version in self.versions}
        if not keys or rules.may_on_all(reader, "read_cell_comments"):
            return keys
        versions = type(self.versions[0]).objects.filter(pk__in=keys)
        return set(rules.permitted(versions, reader, "read_cell_comments").values_list("pk", flat=True))

    def may_read_filing(self, version: Filed) -> bool:
        return version.pk in self._readable

    def content_url(self, version: Filed) -> str:
        url = reverse(self.content_page, args=[self.pk])
        if version.valid_from and not version.in_force(timezone.localdate()):
            return f"{url}?as_of={version.valid_from}"
        return f"{url}?version={version.pk}" if version.status in UNDECIDED else url

    def comments(self) -> list[Comment]:
        sent: list[Comment] = []
        latest: dict[int, Comment] = {}  # releases up to 0.8.0 reused the row for a later return
        written: dict[int, Write] = {}  # writes made during the review, before the return sent the comment
        for write in read_writes(CellComment.history.filter(**{f"{self.comment_column}__in": self._readable})):
            row = write.row
            if isinstance(row, CellComment) and row.state == CommentState.UNDER_REVIEW:
                written[row.pk] = write
            elif isinstance(row, CellComment) and write.kind is ActionKind.RETURN:
                version = row.serializable_value(self.comment_column)
                fields = self._filled_by(row.cell)
                latest[row.pk] = Comment(version, row.cell, row.text, written.pop(row.pk, write), fields=fields)
                sent.append(latest[row.pk])
            elif row.pk in latest:
                latest[row.pk].answers.append(write)
        return sent

    def _filled_by(self, key: str) -> frozenset[str]:
        """Return the names of the activity's or file's fields that the questionnaire's question `key` fills.

        A reviewer's comment on an answer that is not printed is stored under its question. The question on how data is
        kept (保有の方法) also fills the media field (記録の媒体).
        """
        names = {field.name for field in self.declared if field.question == key}
        return frozenset(names | {"media"} if key == "keeping" else names)


def declared_columns(model: type[Model], declared: Sequence[EntryField]) -> Iterator[TracedField]:
    """Yield a TracedField for each declared field that is a database column of `model`."""
    columns = {field.name for field in model._meta.concrete_fields}
    for field in declared:
        if field.name in columns:
            yield traced_column(model, field.name, field.cell, starts_blank=field.name in _OF_EACH_VERSION)


def custom_fields(register: str) -> Iterator[TracedField]:
    for field in defined_fields(register):
        yield TracedField(field.name, field.label, field.name, partial(_custom_text, field))


def _custom_text(field: CustomField, snapshot: Snapshot) -> str:
    return normalized_text(field.text_in(snapshot.version.serializable_value("custom_values")))
