"""The check that prevents a change of a cell from overwriting text that the user has not seen."""

from collections.abc import Callable
from datetime import date
from typing import cast

from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError, StaleEdit
from nerima_core.history.versions import VersionModel
from registry.filing.timeline import timeline_of


class OtherVersion(DomainError):
    """Raised when the version in force on a change's date has other text in the cell than the user saw.

    Saving the input would silently undo that text.
    """

    def __init__(self, version: VersionModel) -> None:
        self.version = version
        first_day = format_date(cast(date, version.valid_from))
        super().__init__(
            f"変更する日には、{first_day}からの版が有効で、この欄の記載が異なります。"
            "その記載に合わせて入力を見直し、もう一度ボタンを押してください。"
        )


def version_to_change[Version: VersionModel](
    opened: Version, *, lock: int, starts_on: date | None, read_cell: Callable[[Version], object]
) -> Version:
    """Return the register entry's version on which a change of one cell from `starts_on` is to be based.

    That is the version in force on that day, but never one earlier than today's, or `opened` if the day is None.
    `opened` is the version whose cell the user edited, and `lock` its save counter at that time. Raises StaleEdit if it
    was saved since, and OtherVersion if the version to be changed has other text in the cell.
    """
    if lock != opened.serializable_value("lock"):
        raise StaleEdit(opened)
    base: Version = timeline_of(opened).base(opened, starts_on)
    if base != opened and read_cell(base) != read_cell(opened):
        raise OtherVersion(base)
    return base
