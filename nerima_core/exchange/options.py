"""What the user has said about a file; the page and the command say the same things."""

from dataclasses import asdict, dataclass, field, replace
from typing import Any, Self

from django.db import models

from nerima_core.exchange.questions import Question


class LeftOut(models.TextChoices):
    """Why a row or a sheet is not imported."""

    TITLE = "title", "表題・注記"
    TOTAL = "total", "合計"
    BLANK = "blank", "番号だけの行"
    OTHER = "other", "台帳の表でないシート"
    STRUCK = "struck", "取消線"
    HIDDEN = "hidden", "非表示"
    EXAMPLE = "example", "記入例"
    SERIAL = "serial", "連番"
    CHOSEN = "chosen", "指定による除外"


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
    operations   the clerk's, in their order (exchange.importing.operations)
    corrections  new texts for cells (exchange.rows.correct); the file alone keeps the old ones
    accepted     the questions whose guess is right, by key or by column
    lasting      those of them that hold for the next file of this shape too (`Question.lasting_key`)
    is_unattended  nobody answers, so only a risky question holds the import back
    is_remembered  whether `columns`, `values` and `operations` come from an earlier file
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
    operations: list[dict[str, Any]] = field(default_factory=list)
    corrections: list[dict[str, Any]] = field(default_factory=list)
    accepted: list[str] = field(default_factory=list)
    is_unattended: bool = False
    lasting: list[str] = field(default_factory=list)

    def accepts(self, question: Question) -> bool:
        """Whether it is answered; one with choices has no guess to accept."""
        if question.choices or not (self.accepted or self.lasting):
            return False
        return question.lasting_key in self.lasting or not {question.key, question.column}.isdisjoint(self.accepted)

    def plus(self, **added: Any) -> Self:
        """With more items in some of its lists and mappings."""
        for label, pairs in added.get("values", {}).items():
            added["values"][label] = self.values.get(label, {}) | pairs
        own = {name: getattr(self, name) for name in added}
        return replace(
            self,
            **{name: own[name] | more if isinstance(more, dict) else own[name] + more for name, more in added.items()},
        )

    def as_json(self) -> dict[str, Any]:
        """Only what was said."""
        return {name: value for name, value in asdict(self).items() if value}
