"""Consistency rules that find what a proposal still lacks in the activity and file registers.

See `registry.activities.consistency`.
"""

from collections.abc import Iterator, Sequence
from datetime import date, timedelta

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse

from nerima_core.common import regime
from nerima_core.organization import features
from nerima_core.web.tasks.start_dates import first_of, first_written, local_day
from registry.activities.consistency.rules import (
    OFFICE,
    Inconsistency,
    Remedy,
    Rule,
    is_in_force_on_or_after,
    register,
    remedy,
)
from registry.activities.models import ActivityVersion
from registry.file_register.models import FileActivity, PersonalFile
from registry.filing.states import FilingStatus
from registry.records.consistency_rules import AUDITED_IN, RecordRule
from registry.records.models import OutOfPurposeUseVersion, Proposal, RecordVersion
from registry.records.planning.procedures import persons_of
from registry.records.planning.registrations import HANDED_ON
from registry.records.sheets.kinds import KINDS, OUT_OF_PURPOSE
from registry.records.states import Status

_YEAR = timedelta(days=365)


class UnlinkedProviders(RecordRule):
    """A check that finds out-of-purpose uses (目的外利用) not linked to the registered activity that supplies the data.

    Such a use is missing from that activity's pages. Migrated uses are skipped, as are those whose supplying department
    has no numbered activity.
    """

    code = "unlinked-provider"
    label = "提供する業務が不明"
    audited_in = AUDITED_IN[OUT_OF_PURPOSE.code]
    columns = [*RecordRule.columns, "providing_activity"]

    def may_apply(self, row: OutOfPurposeUseVersion, day: date) -> bool:
        return is_in_force_on_or_after(row, day) and row.providing_activity_id is None

    def rows(self, day: date) -> QuerySet:
        numbered = ActivityVersion.objects.as_of(day).filter(activity__number__isnull=False)
        rows: QuerySet = self.model.objects.as_of(day).filter(
            providing_activity=None, providing_department__in=numbered.values("department")
        )
        return rows.exclude(status=Status.MIGRATED)

    def misfits(self, rows: Sequence[OutOfPurposeUseVersion], day: date) -> Iterator[Inconsistency]:
        for row in rows:
            name = row.providing_activity_name
            words = f"提供する業務「{name}」が、業務登録に関連付けられていません。正誤で業務登録番号を入力します。"
            correct = remedy("正誤を登録", "correct_record", row, self.kind)
            yield Inconsistency(self, row, words, [name], row.valid_from, [correct], for_office=True, waits_for=OFFICE)


register(UnlinkedProviders, OUT_OF_PURPOSE)


@register
class PlannedFiles(Rule):
    """A check that finds proposals whose planned personal information file is still not registered.

    Only a file with enough persons to require publication counts, and proposals dated a year or more ago are skipped. A
    file whose registration is still a draft counts as registered, because it has a to-do of its own.
    """

    code = "planned-file"
    label = "ファイルが未登録"
    noun = "案件"
    model = Proposal
    audited_in = "files"
    related = ["department__parent", "transferred_to__parent"]
    columns = ["further_procedures"]
    is_legal_duty = True

    def may_apply(self, row: Proposal, day: date) -> bool:
        return "file" in row.further_procedures

    def rows(self, day: date) -> QuerySet:
        planned = Proposal.objects.filter(status__in=HANDED_ON, further_procedures__icontains='"file"')
        return planned.filter(Q(form_date=None) | Q(form_date__gt=day - _YEAR))

    def read(self, rows: QuerySet) -> QuerySet:
        annotated: QuerySet = super().read(rows).annotate(reached_at=first_written(Proposal, "status"))
        return annotated

    def misfits(self, rows: Sequence[Proposal], day: date) -> Iterator[Inconsistency]:
        law = regime.files_on(day)
        if law is None or not features.is_on("files"):
            return
        sheets = list(self._sheets(rows, day))
        served = {sheet.proposal_id for sheet in sheets if vars(sheet)["has_file"]}
        large = {sheet.proposal_id: sheet for sheet in sheets if (persons_of(sheet).lowest or 0) >= law.minimum_persons}
        for row in rows:
            if row.pk in served or row.pk not in large:
                continue
            sheet = large[row.pk]
            known = {"activities": sheet.activity_number or sheet.activity_name, "department": row.owner.pk}
            url = reverse("create_personal_file", query=known)
            start = Remedy("個人情報ファイルを登録", "create_personal_file", row.owner, url)
            words = "名簿やデータベースを新たに作成する案件ですが、その個人情報ファイルが登録されていません。"
            since = row.form_date or local_day(vars(row)["reached_at"])
            yield Inconsistency(self, row, words, [], since, [start])

    def _sheets(self, proposals: Sequence[Proposal], day: date) -> Iterator[RecordVersion]:
        """Yield the proposals' records (記録票) that name a registered activity (業務), annotated with `has_file`.

        Drafts and records that are withdrawn, rejected, migrated, cancelled or ended by `day` are left out. `has_file`
        is whether the activity has a personal information file that was created after the proposal.
        """
        links = FileActivity.objects.filter(activity=OuterRef("activity"), is_linked=True)
        links = links.exclude(version__status=FilingStatus.WITHDRAWN)
        begun = links.annotate(begun_at=first_of(PersonalFile.history.filter(id=OuterRef("version__file"))))
        has_file = Exists(begun.filter(begun_at__gte=OuterRef("proposed_at")))
        proposed_at = first_of(Proposal.history.filter(id=OuterRef("proposal")))
        for kind in KINDS.values():
            sheets = kind.model.objects.filter(proposal__in=proposals, activity__isnull=False, is_called_off=False)
            sheets = sheets.filter(status__in=HANDED_ON).exclude(valid_to__lte=day)
            yield from sheets.annotate(proposed_at=proposed_at).annotate(has_file=has_file)
