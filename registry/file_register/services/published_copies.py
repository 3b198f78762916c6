"""Preserves a public entry's published text when the file's version is rewritten in place (令第21条第3項).

The entry then points to a copy, so the file has a duty to amend it (修正) as after a change, and the public sees the
correction.
"""

from collections.abc import Sequence
from typing import Any

from nerima_core.history.write_context import WriteContext
from registry.activities.custom_fields.values import public_values, with_internal_values
from registry.file_register import sheets
from registry.file_register.models import PersonalFileVersion, PublicEntry, PublishedState
from registry.filing.procedure.version_writes import validate_and_save
from registry.filing.states import FilingStatus


def preserve_published_text(row: PersonalFileVersion, write: WriteContext, fields: Sequence[str]) -> None:
    """Keep the public file register's text unchanged when the published version `row` is about to be edited.

    If the edit changes what is published, it copies the stored `fields` to a new row and points the public entries to
    that copy. Call it before saving `row`. If the text reverts to that of an earlier copy, the entries point to `row`
    again.
    """
    states = PublishedState.objects.filter(entry__file=row.file_id).select_related("version")
    published = {state.version for state in states}
    # move entries off `row` before any are moved back to it
    for version in sorted(published, key=lambda one: one != row):
        is_same = _published_values(version) == _published_values(row)
        if version == row and not is_same:
            copy = PersonalFileVersion(
                **{name: getattr(version, name) for name in fields}, file_id=row.file_id, replaces=version,
                department_id=version.department_id, status=FilingStatus.WITHDRAWN, is_published_copy=True,
            )  # fmt: skip
            _repoint_entries(
                version, validate_and_save(copy, write, custom_values=with_internal_values(version, row)), write
            )
        elif version.is_published_copy and version.replaces_id == row.pk:
            # An internal value was not published, so the copy gets the corrected one: its field may become public.
            custom_values = with_internal_values(version, row)
            if is_same:
                _repoint_entries(version, row, write)
            elif custom_values != version.custom_values:
                validate_and_save(version, write, custom_values=custom_values)


def _published_values(version: PersonalFileVersion) -> tuple[Any, ...]:
    return sheets.values(version), sorted(version.withheld_parts), public_values(version)


def _repoint_entries(old: PersonalFileVersion, new: PersonalFileVersion, write: WriteContext) -> None:
    for row in (*PublishedState.objects.filter(version=old), *PublicEntry.objects.filter(version=old)):
        validate_and_save(row, write, version=new)
