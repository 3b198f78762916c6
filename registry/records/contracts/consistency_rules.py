"""Consistency rules for undone ends, failed checks and missed renewals of outsourcings.

Also registers the rules in `follow_ups`.
"""

from collections.abc import Iterator, Sequence
from datetime import date

from django.db.models import Exists, OuterRef, Q, QuerySet

from nerima_core.common.wareki import format_date
from nerima_core.organization import features
from registry.activities.consistency.relation_types import quoted
from registry.activities.consistency.rules import Inconsistency, Remedy, is_in_force_on_or_after, register, remedy
from registry.activities.models import Dismissal
from registry.records.consistency_rules import MissingCertificates, RecordRule
from registry.records.contracts import yearly_contracts
from registry.records.contracts.contractor_checks import unmet_checks
from registry.records.contracts.follow_ups import (
    DemandedReturns,
    LaterContracts,
    LeftSubcontractors,
    MissingConsents,
    UnsignedContracts,
)
from registry.records.models import OutsourcingVersion
from registry.records.models.renewals import table_url
from registry.records.models.supervision import REPORT, UNMET, SupervisionEntry
from registry.records.partners.periods import company_periods, has_other_names, period_containing
from registry.records.sheets.kinds import OUTSOURCING, PROVISION


class CertificatesWithoutEnd(RecordRule):
    """A rule that finds contracts whose termination was undone but that still have a data return certificate.

    That is the certificate that the contractor has returned or destroyed the data (返還・廃棄の証明書).
    """

    code, label, audited_in, is_supervision = "undone-end", "終了の取消し", "outsourcings", True
    columns = [*RecordRule.columns, "return_certificate_on"]

    def may_apply(self, row: OutsourcingVersion, day: date) -> bool:
        return is_in_force_on_or_after(row, day) and bool(row.return_certificate_on.start)

    def rows(self, day: date) -> QuerySet:
        entered = OutsourcingVersion.history.filter(
            id=OuterRef("pk"), action="record_contract", return_certificate_on=OuterRef("return_certificate_on")
        )
        ended = entered.filter(valid_to__isnull=False)
        goes_on = Q(Exists(ended), valid_to=None) | Q(Exists(ended.filter(valid_to__lt=OuterRef("valid_to"))))
        return (
            OutsourcingVersion.objects.as_of(day)
            .exclude(return_certificate_on__start="")
            .filter(goes_on, self.not_ended(day))
        )

    def misfits(self, rows: Sequence[OutsourcingVersion], day: date) -> Iterator[Inconsistency]:
        for row in rows:
            words = "委託の終了が取り消されましたが、返還・廃棄の証明書が登録されたままです。"
            certified, undo = (
                row.return_certificate_on.start,
                remedy("契約内容の取消し", "undo_contract", row, self.kind),
            )
            yield Inconsistency(self, row, words, [certified], certified, [undo])


class UnmetChecks(RecordRule):
    """A rule that finds outsourcing contracts whose contractor failed (否) an item of a supervision check.

    An item counts until a later supervision entry gives it a different result.
    """

    code, label, audited_in, is_supervision = "unmet-checks", "改善が未確認", "outsourcings", True

    def may_apply(self, row: OutsourcingVersion, day: date) -> bool:
        return is_in_force_on_or_after(row, day)

    def rows(self, day: date) -> QuerySet:
        same = Q(outsourcing=OuterRef("outsourcing"))
        failed = SupervisionEntry.objects.as_of(day).filter(same, checks__icontains=UNMET)
        lasting = OutsourcingVersion.objects.filter(
            ~Q(valid_to__lte=day), valid_from__isnull=False, is_superseded=False
        )
        is_first = ~Exists(lasting.filter(same, valid_from__lt=OuterRef("valid_from")))
        return lasting.filter(Exists(failed), is_first | has_other_names())

    def misfits(self, rows: Sequence[OutsourcingVersion], day: date) -> Iterator[Inconsistency]:
        unmet = unmet_checks(rows)
        periods = company_periods(row.outsourcing_id for row in rows)
        for row in rows:
            period = period_containing(periods.get(row.outsourcing_id, []), row.pk)
            lasting = [sheet for sheet in period.versions if (sheet.valid_to or date.max) > day] if period else [row]
            if lasting[:1] == [row] and (items := unmet[row.pk]):
                since = min(items.values())
                words = (
                    f"委託先の確認（{format_date(since)}以後）で、{quoted([*items])}が否のままです。"
                    "改善を確認し、実地検査または書面報告で、その項目を「適」と記録してください。"
                )
                enter = remedy("改善の確認を記録", "add_supervision", row, self.kind, query=f"?kind={REPORT}")
                yield Inconsistency(self, row, words, sorted(items.items()), since, [enter])


class LapsedContracts(RecordRule):
    """A rule that finds yearly contracts that expired without anyone saying whether they continued.

    No certificate of data return or disposal is requested until that is answered.
    """

    code = "lapsed"
    label = "継続が未確認"
    audited_in = "outsourcings"
    is_supervision = True
    has_other_task = True
    columns = [*RecordRule.columns, "contract_to", "contract_renewal"]

    def may_apply(self, row: OutsourcingVersion, day: date) -> bool:
        return not is_in_force_on_or_after(row, day) and yearly_contracts.may_run_out(row, day)

    def rows(self, day: date) -> QuerySet:
        settled = Dismissal.objects.filter(rule=MissingCertificates.code, case=OuterRef("pk"), is_undone=False)
        over = yearly_contracts.renewal_candidates(day).filter(valid_to__lte=day, is_superseded=False)
        return over.filter(~Exists(settled), ~yearly_contracts.is_requested(), return_certificate_on__start="")

    def misfits(self, rows: Sequence[OutsourcingVersion], day: date) -> Iterator[Inconsistency]:
        if not features.is_on("renew_contracts"):
            return
        for contract in yearly_contracts.expiring_contracts(rows, day):
            row = contract.record
            words = (
                f"契約期間が{format_date(contract.last_day)}に満了し、年度更新が済んでいません。その後も委託は続いていますか。"
                "年度更新で、続いている場合は「そのまま更新」か「変更」を、終わった場合は「終了」を選択してください。"
            )
            answer = Remedy("年度更新を入力", "answer_ending", row, table_url(row.owner))
            yield Inconsistency(self, row, words, [row.valid_to], row.valid_to, [answer])


register(LapsedContracts, OUTSOURCING)
register(CertificatesWithoutEnd, OUTSOURCING)
register(UnmetChecks, OUTSOURCING)
register(UnsignedContracts, OUTSOURCING)
register(MissingConsents, OUTSOURCING)
register(LaterContracts, OUTSOURCING)
register(LeftSubcontractors, OUTSOURCING)
register(DemandedReturns, PROVISION)
