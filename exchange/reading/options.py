"""What the user has said about a file; the page and the command say the same things."""

from dataclasses import asdict, dataclass, field
from typing import Any

from django.db import models


class LeftOut(models.TextChoices):
    """Why a row or a sheet is not imported."""

    TITLE = "title", "表題・注記"
    TOTAL = "total", "合計"
    BLANK = "blank", "番号だけの行"
    OTHER = "other", "台帳の表でないシート"
    STRUCK = "struck", "取消線"
    HIDDEN = "hidden", "非表示"
    EXAMPLE = "example", "記入例"


TAKEABLE = (LeftOut.STRUCK, LeftOut.HIDDEN, LeftOut.EXAMPLE, LeftOut.TOTAL)


@dataclass(frozen=True)
class Options:
    """Stored with an import as JSON.

    columns      the file's heading → the register's; empty leaves the column aside
    constants    the register's heading → one value for all rows, where the file has no such column
    values       the register's heading → a value of the file → what it means
    taken        the kinds of `TAKEABLE` rows that are imported after all
    skipped      the sheets that are not read
    header_row   where the header begins on every sheet; found by its headings unless told
    corrects     a 管理番号 means its entry even where the row has nothing else in common with it
    is_remembered  whether `columns` and `values` come from an earlier file
    is_complete    whether they are all that holds, so that nothing is to be recalled
    """

    columns: dict[str, str] = field(default_factory=dict)
    constants: dict[str, str] = field(default_factory=dict)
    values: dict[str, dict[str, str]] = field(default_factory=dict)
    taken: list[str] = field(default_factory=list)
    skipped: list[str] = field(default_factory=list)
    header_row: int | None = None
    corrects: bool = False
    is_remembered: bool = False
    is_complete: bool = False

    def as_json(self) -> dict[str, Any]:
        """Only what was said."""
        return {name: value for name, value in asdict(self).items() if value}
