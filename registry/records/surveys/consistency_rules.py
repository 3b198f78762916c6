"""The consistency rule for records that contradict a survey answer (`registry.activities.consistency`)."""

from collections.abc import Iterator, Sequence
from datetime import date

from django.db.models import Exists, OuterRef, QuerySet, Subquery

from nerima_core.common.wareki import format_date
from registry.activities.consistency.rules import Inconsistency, is_in_force_on_or_after, register
from registry.records.consistency_rules import RecordRule
from registry.records.models import SheetStatus, SurveyRow
from registry.records.sheets.kinds import OUT_OF_PURPOSE, PROVISION, RecordKind
from registry.records.surveys.surveys import DAY, SurveyedVersion


class AnsweredEnds(RecordRule):
    """A consistency rule that finds records still in force although a survey answer gave an end date
    (終了日) for them.
    """

    label = "終了と回答済み"

    def __init__(self, kind: RecordKind, audited_in: str) -> None:
        super().__init__(kind)
        self.code, self.audited_in = f"survey-end-{kind.code}", audited_in

    def may_apply(self, row: SurveyedVersion, day: date) -> bool:
        return is_in_force_on_or_after(row, day)

    def rows(self, day: date) -> QuerySet:
        rows: QuerySet = self.model.objects.as_of(day).filter(Exists(self._answers()), self.not_ended(day))
        return rows

    def read(self, rows: QuerySet) -> QuerySet:
        latest = self._answers().order_by("-ended_on").values("ended_on")[:1]
        return super().read(rows).annotate(answered_end=Subquery(latest))

    def misfits(self, rows: Sequence[SurveyedVersion], day: date) -> Iterator[Inconsistency]:
        for row in rows:
            last = row.answered_end  # type: ignore[union-attr]  # annotated by `read`
            if row.last_day and row.last_day <= last:
                continue
            words = f"状況調査で終了日を{format_date(last)}と回答していますが、記録票は終了していません。"
            misfit = self.add_change_remedies(Inconsistency(self, row, words, [last], last + DAY), ends_on=last)
            misfit.is_inherited = False  # The answer was given in this system, even if its date precedes the migration.
            yield misfit

    def _answers(self) -> QuerySet:
        """Return a subquery of the record's in-scope survey rows that give an end date, ignoring draft
        answer sheets.
        """
        rows = SurveyRow.objects.filter(**{self.kind.identity: OuterRef(self.kind.identity)})
        return rows.filter(ended_on__isnull=False, in_scope=True).exclude(sheet__status=SheetStatus.DRAFT).order_by()


register(AnsweredEnds, OUT_OF_PURPOSE, "uses")
register(AnsweredEnds, PROVISION, "provisions")
