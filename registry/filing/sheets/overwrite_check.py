"""The check that keeps a cell from overwriting what its writer has not seen."""

from collections.abc import Callable
from datetime import date
from typing import cast

from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError, StaleEdit
from nerima_core.history.versions import VersionModel
from registry.filing.timeline import timeline_of


class OtherVersion(DomainError):
    """The cell reads otherwise on the day of the change, so what was typed would silently undo that."""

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
    """Return the version in force on `starts_on`. Raises StaleEdit, and OtherVersion if its cell reads otherwise.

    `lock` is that of `opened` when its cell was shown.
    """
    if lock != opened.serializable_value("lock"):
        raise StaleEdit(opened)
    base: Version = timeline_of(opened).base(opened, starts_on)
    if base != opened and read_cell(base) != read_cell(opened):
        raise OtherVersion(base)
    return base
