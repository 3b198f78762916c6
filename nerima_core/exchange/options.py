"""The user's choices on how to import a file, shared by the import page and the management command."""

from dataclasses import asdict, dataclass, field, replace
from typing import Any, Self

from django.db import models

from nerima_core.exchange.questions import Question


class LeftOut(models.TextChoices):
    """The reasons why a row or a sheet is excluded from an import."""

    TITLE = "title", "表題・注記"
    TOTAL = "total", "合計"
    BLANK = "blank", "番号だけの行"
    OTHER = "other", "台帳の表でないシート"
    STRUCK = "struck", "取消線"
    HIDDEN = "hidden", "非表示"
    EXAMPLE = "example", "記入例"
    SERIAL = "serial", "連番"
    CHOSEN = "chosen", "指定による除外"


OVERRIDABLE_EXCLUSIONS = (LeftOut.STRUCK, LeftOut.HIDDEN, LeftOut.EXAMPLE, LeftOut.TOTAL)


@dataclass(frozen=True)
class Options:
    """The user's choices and answers for one import, stored with it as JSON.

    columns      file heading → register heading; an empty one excludes the column
    constants    register heading → a value for all rows in which that column is missing or empty
    values       register heading → a value in the file → the value that it means
    taken        the kinds of `OVERRIDABLE_EXCLUSIONS` rows that are imported after all
    skipped      the sheets that are not read
    header_row   the row at which the header begins on every sheet; None detects it from the headings
    corrects     whether a record ID (管理番号) identifies its entry even if nothing else in the row matches
    operations   the clerk's operations on ranges, in order (exchange.importing.operations)
    corrections  new texts for cells (exchange.rows.correct); only the file keeps the old texts
    accepted     the questions whose guess the user has confirmed, by key or by column
    lasting      the confirmations that also apply to the next file of this shape (`Question.lasting_key`)
    is_unattended  whether nobody is there to answer, so that only a risky question blocks the import
    is_remembered  whether `columns`, `values` and `operations` come from an earlier file
    is_complete    whether the options are final, so that no choices from an earlier file are loaded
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
        """Return whether the user has confirmed the guess that the import made for this question.

        Always False for a question with choices.
        """
        if question.choices or not (self.accepted or self.lasting):
            return False
        return question.lasting_key in self.lasting or not {question.key, question.column}.isdisjoint(self.accepted)

    def plus(self, **added: Any) -> Self:
        """Return a copy of the options with the given items added to the named lists and dicts."""
        for label, pairs in added.get("values", {}).items():
            added["values"][label] = self.values.get(label, {}) | pairs
        own = {name: getattr(self, name) for name in added}
        return replace(
            self,
            **{name: own[name] | more if isinstance(more, dict) else own[name] + more for name, more in added.items()},
        )

    def as_json(self) -> dict[str, Any]:
        """Return the options that have a non-empty value, as a dict for JSON."""
        return {name: value for name, value in asdict(self).items() if value}
