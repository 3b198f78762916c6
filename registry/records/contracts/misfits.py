"""What an undo, a check, a new company or a missed renewal leaves open of an outsourcing (`registry.misfits`)."""

from collections.abc import Iterator, Sequence
from datetime import date

from django.db.models import Exists, OuterRef, Q, QuerySet

from nerima_core.common.wareki import format_date
from nerima_core.organization import modules
from registry.activities.misfits.rules import Misfit, Remedy, lasts, register, remedy
from registry.activities.misfits.shapes import quoted
from registry.activities.models import Dismissal
from registry.records.contracts import yearly_contracts
from registry.records.contracts.companies import company_periods, has_other_names, period_with
from registry.records.contracts.company_values import TELLING_FIELDS, labels_of, shared_values
from registry.records.contracts.contractor_checks import unmet_checks
from registry.records.contracts.follow_ups import (
    DemandedReturns,
    LaterContracts,
    LeftSubcontractors,
    MissingConsents,
    UnsignedContracts,
)
from registry.records.contracts.moved_partners import FormerAddresses, MovedPartners
from registry.records.misfits import MissingCertificates, RecordRule
from registry.records.models import OutsourcingVersion
from registry.records.models.record_versions import under_way
from registry.records.models.renewals import table_url
from registry.records.models.supervision import REPORT, UNMET, SupervisionEntry
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING, PROVISION


class CertificatesWithoutEnd(RecordRule):
    """The 返還・廃棄の証明書 was entered for an end that has been undone since."""

    code, label, audited_in, is_supervision = "undone-end", "終了の取消し", "outsourcings", True
    columns = [*RecordRule.columns, "return_certificate_on"]

    def may_apply(self, row: OutsourcingVersion, day: date) -> bool:
        return lasts(row, day) and bool(row.return_certificate_on.start)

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

    def misfits(self, rows: Sequence[OutsourcingVersion], day: date) -> Iterator[Misfit]:
        for row in rows:
            words = "委託の終了が取り消されましたが、返還・廃棄の証明書が登録されたままです。"
            certified, undo = (
                row.return_certificate_on.start,
                remedy("契約内容の取消し", "undo_contract", row, self.kind),
            )
            yield Misfit(self, row, words, [certified], certified, [undo])


class UnmetChecks(RecordRule):
    """A check of the contractor was answered 否, and no later entry answers it otherwise."""

    code, label, audited_in, is_supervision = "unmet-checks", "改善が未確認", "outsourcings", True

    def may_apply(self, row: OutsourcingVersion, day: date) -> bool:
        return lasts(row, day)

    def rows(self, day: date) -> QuerySet:
        same = Q(outsourcing=OuterRef("outsourcing"))
        failed = SupervisionEntry.objects.as_of(day).filter(same, checks__icontains=UNMET)
        lasting = OutsourcingVersion.objects.filter(
            ~Q(valid_to__lte=day), valid_from__isnull=False, is_superseded=False
        )
        is_first = ~Exists(lasting.filter(same, valid_from__lt=OuterRef("valid_from")))
        return lasting.filter(Exists(failed), is_first | has_other_names())

    def misfits(self, rows: Sequence[OutsourcingVersion], day: date) -> Iterator[Misfit]:
        unmet = unmet_checks(rows)
        periods = company_periods(row.outsourcing_id for row in rows)
        for row in rows:
            period = period_with(periods.get(row.outsourcing_id, []), row.pk)
            lasting = [sheet for sheet in period.versions if (sheet.valid_to or date.max) > day] if period else [row]
            if lasting[:1] == [row] and (items := unmet[row.pk]):
                since = min(items.values())
                words = (
                    f"委託先の確認（{format_date(since)}以後）で、{quoted([*items])}が否のままです。"
                    "改善を確認し、実地検査または書面報告で、その項目を「適」と記録してください。"
                )
                enter = remedy("改善の確認を記録", "add_supervision", row, self.kind, query=f"?kind={REPORT}")
                yield Misfit(self, row, words, sorted(items.items()), since, [enter])


class ValuesOfFormerCompany(RecordRule):
    """A company's sheet repeats what held for the company before it."""

    code = "former-company"
    label = "前の委託先の記載"
    audited_in = "outsourcings"
    columns = ["replaces"]

    def may_apply(self, row: OutsourcingVersion, day: date) -> bool:
        return row.replaces_id is not None

    def rows(self, day: date) -> QuerySet:
        lasting = Q(~Q(valid_to__lte=day), valid_from__isnull=False, is_superseded=False)
        undecided = Q(under_way(), ends_on=None)
        return OutsourcingVersion.objects.filter(lasting | undecided, has_other_names(), replaces__isnull=False)

    def misfits(self, rows: Sequence[OutsourcingVersion], day: date) -> Iterator[Misfit]:
        by_contract = company_periods(row.outsourcing_id for row in rows)
        for row in rows:
            periods = by_contract.get(row.outsourcing_id, [])
            own = period_with(periods, row.pk)
            if own is None:
                former = period_with(periods, row.replaces_id)
            else:
                former = periods[periods.index(own) - 1] if own is not periods[0] else None
            if former is None:
                continue
            shared = {name for sheet in former.versions for name in shared_values(row, sheet, TELLING_FIELDS)}
            if names := [name for name in TELLING_FIELDS if name in shared]:
                yield self._misfit(row, former.name, names)

    def _misfit(self, row: OutsourcingVersion, former: str, names: list[str]) -> Misfit:
        words = (
            f"{labels_of(names)}が、前の委託先「{former}」の記録票と同じです。"
            f"「{row.partner_name}」の内容かどうかを確認し、異なる場合は修正してください。"
        )
        remedies = [remedy("記録票を編集", "open_sheet", row, self.kind)]
        if row.valid_from:
            remedies = [
                remedy("変更の案件を作成", "revise_record", row, self.kind),
                remedy("正誤を登録", "correct_record", row, self.kind),
            ]
        return Misfit(self, row, words, [getattr(row, name) for name in names], row.valid_from, remedies)


class LapsedContracts(RecordRule):
    """A yearly contract has run out, and nobody has said whether it went on. No certificate is asked for yet."""

    code = "lapsed"
    label = "継続が未確認"
    audited_in = "outsourcings"
    is_supervision = True
    has_other_task = True
    columns = [*RecordRule.columns, "contract_to", "contract_renewal"]

    def may_apply(self, row: OutsourcingVersion, day: date) -> bool:
        return not lasts(row, day) and yearly_contracts.may_run_out(row, day)

    def rows(self, day: date) -> QuerySet:
        settled = Dismissal.objects.filter(rule=MissingCertificates.code, case=OuterRef("pk"), is_undone=False)
        over = yearly_contracts.candidates(day).filter(valid_to__lte=day, is_superseded=False)
        return over.filter(~Exists(settled), ~yearly_contracts.is_requested(), return_certificate_on__start="")

    def misfits(self, rows: Sequence[OutsourcingVersion], day: date) -> Iterator[Misfit]:
        if not modules.is_on("renew_contracts"):
            return
        for contract in yearly_contracts.with_last_days(rows, day):
            row = contract.record
            words = (
                f"契約期間が{format_date(contract.last_day)}に満了し、年度更新が済んでいません。その後も委託は続いていますか。"
                "年度更新で、続いている場合は「そのまま更新」か「変更」を、終わった場合は「終了」を選択してください。"
            )
            answer = Remedy("年度更新を入力", "answer_ending", row, table_url(row.owner))
            yield Misfit(self, row, words, [row.valid_to], row.valid_to, [answer])


register(ValuesOfFormerCompany, OUTSOURCING)
register(LapsedContracts, OUTSOURCING)
register(CertificatesWithoutEnd, OUTSOURCING)
register(UnmetChecks, OUTSOURCING)
register(UnsignedContracts, OUTSOURCING)
register(MissingConsents, OUTSOURCING)
register(LaterContracts, OUTSOURCING)
register(LeftSubcontractors, OUTSOURCING)
register(DemandedReturns, PROVISION)
for _kind in (OUTSOURCING, LINKAGE, PROVISION):
    register(MovedPartners, _kind)
    register(FormerAddresses, _kind)
