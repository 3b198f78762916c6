"""The consistency rule (台帳の点検) for records that expired at fiscal year end with no answer on continuing."""

from collections.abc import Iterator, Sequence
from datetime import date, timedelta

from django.db.models import Exists, OuterRef, QuerySet

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from registry.activities.consistency.rules import Cause, Inconsistency, remedy
from registry.activities.models import ActivityVersion
from registry.records.consistency_rules import AUDITED_IN, RecordRule
from registry.records.models import RecordVersion
from registry.records.register.services.endings import run_out
from registry.records.sheets.kinds import OUT_OF_PURPOSE, RecordKind

_SHOWN_FOR = timedelta(days=91)  # April to June
_SINGLE_USE = timedelta(days=31)


class LapsedRecords(RecordRule):
    """A consistency rule that finds records that expired on March 31 with "will the work continue?" unanswered.

    That question disappears from the home page on April 1, just when a new clerk arrives. The rule applies from April
    to June. It skips records that were filed anew or have no activity in force, and first versions that lasted at most
    31 days. Contracts have their own rules.
    """

    label = "年度末で満了"

    def __init__(self, kind: RecordKind) -> None:
        super().__init__(kind)
        self.code = f"lapsed-{kind.code}"
        self.audited_in = AUDITED_IN[kind.code]

    def may_apply(self, row: RecordVersion, day: date) -> bool:
        april = fiscal_year.first_day(fiscal_year.of(day))
        return row.valid_to == april and april > day - _SHOWN_FOR

    def rows(self, day: date) -> QuerySet:
        april = fiscal_year.first_day(fiscal_year.of(day))
        other_side = "providing_activity" if self.kind is OUT_OF_PURPOSE else "partner_name"
        alike = self.model.objects.filter(activity=OuterRef("activity"), **{other_side: OuterRef(other_side)})
        is_filed_anew = Exists(alike.filter(valid_from__gte=april))
        activity_goes_on = Exists(ActivityVersion.objects.as_of(day).filter(activity=OuterRef("activity")))
        over = run_out(self.kind, day - _SHOWN_FOR, day).filter(valid_to=april, is_superseded=False)
        over = over.exclude(replaces=None, valid_from__gte=april - _SINGLE_USE)
        return over.filter(activity_goes_on, ~is_filed_anew)

    def misfits(self, rows: Sequence[RecordVersion], day: date) -> Iterator[Inconsistency]:
        cause = Cause("lapsed-records", "継続の回答がないまま満了した記録票")
        last_day = fiscal_year.first_day(fiscal_year.of(day)) - timedelta(days=1)
        for row in rows:
            words = f"期間が{format_date(last_day)}に満了し、効力のある記録票がありません。"
            misfit = self.add_change_remedies(
                Inconsistency(self, row, words, [row.valid_to], row.valid_to, cause=cause)
            )
            if misfit.remedies:  # no change is under way
                misfit.words += "続いている場合は変更の案件を作成し、終わった場合は「対応不要とする」を押してください。"
                misfit.remedies = [remedy("変更の案件を作成", "revise_record", row, self.kind, query="?continuing=1")]
            yield misfit

    def audit_registers(self, row: RecordVersion) -> Iterator[str]:
        """Yield the register under which an audit's preliminary check lists this expired record.

        Yield nothing for an out-of-purpose use (目的外利用), because that check already lists expired ones on its own.
        """
        if self.kind is not OUT_OF_PURPOSE:
            yield self.audited_in
