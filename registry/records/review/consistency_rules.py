"""The consistency rule for records that an accepted record's answers require, but that are missing or have ended.

See `registry.activities.consistency`.
"""

from collections.abc import Iterator, Sequence
from datetime import date

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse

from nerima_core.organization import features
from registry.activities.consistency.rules import Inconsistency, Remedy, register
from registry.activities.models import ActivityVersion
from registry.records.consistency_rules import RecordRule
from registry.records.interview.question_definitions import questions_for
from registry.records.models import CheckAnswer, RecordVersion
from registry.records.partners.names import partner_key
from registry.records.review.checks.procedures import CODE, REASONS, kinds_required_by_choices
from registry.records.sheets.kinds import KINDS, LINKAGE, OUTSOURCING, RecordKind
from registry.records.states import SETTLED, WAITING, Status

_ACCEPTED = [*WAITING, *SETTLED]


def _goes_on(day: date) -> Q:
    return Q(ends_on=None, is_superseded=False, is_called_off=False) & (Q(valid_to=None) | Q(valid_to__gt=day))


class MissingSheets(RecordRule):
    """A rule that finds accepted records whose answer `choice` calls for a record of kind `called` that is missing.

    A record is skipped if it has ended, or if the pre-submission check F13 was answered on one of its proposals. Only
    the selected choice counts. The keywords that F13 looks for are a hint for a reader, and would raise false alarms
    here.
    """

    label = "必要な記録票なし"
    columns = ["answers"]

    def __init__(self, kind: RecordKind, question: str, choice: str, called: RecordKind) -> None:
        super().__init__(kind)
        self.code, self.audited_in = f"missing-{called.code}-{kind.code}", f"{called.identity}s"
        self.answered, self.called = Q((f"answers__{question}__icontains", f'"{choice}"')), called
        self.question = question
        self.choice = choice

    def may_apply(self, row: RecordVersion, day: date) -> bool:
        return self.choice in row.answers.get(self.question, ())

    def rows(self, day: date) -> QuerySet:
        own = self.model.objects.filter(Q((self.kind.identity, OuterRef(OuterRef(self.kind.identity)))))
        # Records filed together stay a pair through later changes, for example when only one names the contractor.
        together = Q((f"{self.called.identity}__versions__proposal__in", own.values("proposal")))
        business = Q(activity=OuterRef("activity")) | Q(activity_name=OuterRef("activity_name"), activity=None)
        pair = business & (Q(partner=OuterRef("partner")) | Q(partner_name=OuterRef("partner_name")))
        waivers = CheckAnswer.objects.filter(rule=CODE, is_taken_back=False, proposal__in=own.values("proposal"))
        covers = [self._sheets(day).filter(pair), self._sheets(day).filter(together), waivers]
        rows = self.model.objects.filter(self.answered, _goes_on(day), status__in=_ACCEPTED)
        if self.kind is LINKAGE:
            rows = rows.filter(over_outsourcing=None)
        elif self.kind is OUTSOURCING:
            covers.append(self._sheets(day).filter(over_outsourcing=OuterRef("outsourcing")))
        newest: QuerySet = rows.filter(~Exists(self.followers().filter(status__in=_ACCEPTED)))
        return newest.filter(*(~Exists(one) for one in covers))

    def misfits(self, rows: Sequence[RecordVersion], day: date) -> Iterator[Inconsistency]:
        if not features.is_on(self.called.code):
            return
        activities = {row.activity_id for row in rows}
        filed = self._sheets(day).filter(activity__in=activities).values_list("activity", "partner_name")
        pairs = {(activity, partner_key(name)) for activity, name in filed}
        in_force = ActivityVersion.objects.as_of(day).filter(activity__in=activities)
        versions: dict[int | None, int] = dict(in_force.values_list("activity", "pk"))
        for row in (one for one in rows if self.called in kinds_required_by_choices(one)):
            partner = str(row.serializable_value("partner_name"))
            if (row.activity_id, partner_key(partner)) in pairs:
                continue
            answers = {"kind": self.called.code, "activity": versions.get(row.activity_id, ""), "partner_name": partner}
            url = reverse("find_procedures", query=answers)
            start = Remedy(f"{self.called.short}の手続を始める", "create_proposal", row.owner, url)
            words = f"{REASONS[self.called.code]}、{self.called.label}が必要ですが、登録されていません。"
            since = row.valid_from or self.kind.period(row)[0] or row.proposal.form_date or day
            yield Inconsistency(self, row, words, [partner_key(partner)], since, [start])

    def _sheets(self, day: date) -> QuerySet:
        """Return the records of the required kind that have not ended by `day`.

        Drafts count, as they have their own task. Withdrawn, rejected, cancelled and superseded versions do not.
        """
        sheets: QuerySet = self.called.model.objects.filter(_goes_on(day)).order_by()
        return sheets.exclude(status__in=[Status.WITHDRAWN, Status.REJECTED])


for _code in KINDS:
    for _question in questions_for(_code):
        for _key, _choice in _question.choices.items():
            if _choice.calls_for not in ("", _code):
                register(MissingSheets, KINDS[_code], _question.key, _key, KINDS[_choice.calls_for])
