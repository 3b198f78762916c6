"""Defines the rows and fields of the change history of a personal information file (個人情報ファイル)."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from functools import partial

from django.db.models import QuerySet

from nerima_core.web.sheet_cells import SheetCells, read_sheet
from oversight.audits.sheet_history.fields import Snapshot, TracedField, traced_column
from oversight.audits.sheet_history.registers.filed_entries import FiledEntry, custom_fields, declared_columns
from registry.file_register import sheets
from registry.file_register.kinds import WithheldPart
from registry.file_register.models import (
    FileActivity,
    FileCount,
    PersonalFile,
    PersonalFileScan,
    PersonalFileVersion,
    PublicEntry,
)
from registry.file_register.sheet_fields import FILE_FIELDS


class FileEntry(FiledEntry[PersonalFileVersion]):
    register_name = "個人情報ファイル"
    list_page = "personal_file_list"
    content_page = "view_personalfile"
    comment_column = "file_version"
    declared = FILE_FIELDS

    def histories(self) -> list[QuerySet]:
        versions = PersonalFileVersion.objects.filter(file=self.pk, is_published_copy=False).values("pk")
        return [
            PersonalFileVersion.history.filter(id__in=versions),
            PersonalFile.history.filter(id=self.pk),
            FileActivity.history.filter(version__in=versions),
            FileCount.history.filter(file=self.pk),
            PublicEntry.history.filter(file=self.pk),
            PersonalFileScan.history.filter(version__in=versions),
        ]

    def sheet(self, version: PersonalFileVersion, today: date) -> SheetCells | None:
        return read_sheet(sheets.CODE, version) if sheets.has_sheet(version) else None

    def fields(self, shown: PersonalFileVersion) -> list[TracedField]:
        return [
            *_columns_as_printed(shown),
            *(TracedField(f"withheld_{part}", part.label, part, partial(_withholding, part)) for part in WithheldPart),
            traced_column(PersonalFileVersion, "department", ""),
            TracedField("activities", "ファイルを利用する業務", "", _activities),
            TracedField("persons", "本人の数（最新）", "", _newest_count),
            *custom_fields(PersonalFileVersion.REGISTER),
        ]


def _columns_as_printed(shown: PersonalFileVersion) -> Iterator[TracedField]:
    """Yield the fields in a personal information file's change history, each with its cell on the form of `shown`.

    The public file entry (単票) does not print a withheld part, so that part gets no cell and its author is not
    credited there.
    """
    for field in declared_columns(PersonalFileVersion, FILE_FIELDS):
        if field.name in shown.withheld_parts:
            yield replace(field, name=f"internal_{field.name}", label=f"{field.label}（庁内限り）", cell="")
        elif field.name == "published_items" and WithheldPart.ITEMS in shown.withheld_parts:
            yield replace(field, cell="items")
        else:
            yield field


def _withholding(part: WithheldPart, snapshot: Snapshot) -> str:
    return "記載しない（法第75条第3項）" if part in snapshot.version.serializable_value("withheld_parts") else ""


def _activities(snapshot: Snapshot) -> str:
    field = FileActivity._meta.get_field("activity")
    links = [link for link in snapshot.rows_of(FileActivity) if link.version_id == snapshot.version.pk]
    return "、".join(sorted(snapshot.names.shown(field, link.activity_id) for link in links if link.is_linked))


def _newest_count(snapshot: Snapshot) -> str:
    """Return the file's latest count of persons as text, or "" if there is none.

    A version that is not accepted yet shows its own undated count instead.
    """
    counts = snapshot.rows_of(FileCount)
    own = [count for count in counts if count.version_id == snapshot.version.pk]
    starts: dict[int | None, date | None] = {row.pk: row.valid_from for row in snapshot.rows_of(PersonalFileVersion)}
    days = {count: count.counted_on or starts.get(count.version_id) for count in counts}
    dated = sorted(((day, count.pk, count.text) for count, day in days.items() if day), reverse=True)
    if own and not days[own[0]]:
        return own[0].text
    return dated[0][2] if dated else ""
