"""Consistency rules (台帳の点検) for the work left after a new contract, or the end of a subcontract or a provision.

Each rule looks back one year and takes one row on the home page, so that an old register floods nobody's task list.
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date

from django.db.models import Exists, F, Model, OuterRef, Q, QuerySet

from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date
from registry.activities.consistency.relation_types import quoted
from registry.activities.consistency.rules import Cause, Inconsistency, remedy
from registry.records.consistency_rules import RecordRule
from registry.records.contracts.services.contracts import empty_contract_fields
from registry.records.models import OutsourcingVersion, Proposal, ProvisionVersion, Renewal
from registry.records.partners.names import PartnerIndex
from registry.records.partners.periods import company_periods, period_containing
from registry.records.partners.replacements import labels_of
from registry.records.register.facts import RECENT
from registry.records.states import Status

_HOW_TO_SETTLE = "確認した日と方法を、「対応不要とする」の理由に入力してください。"


def _is_recent(then: date | None, day: date) -> bool:
    return then is not None and day - RECENT < then <= day


class UnsignedContracts(RecordRule):
    """A rule that finds new contracts in force without a signing date for their privacy clauses (特記事項).

    The date is expected after a contract that had one, or for a new term after a migrated contract, unless the contract
    renews automatically. If no earlier contract had one, it is also expected if the filing promised the clauses.
    """

    code = "unsigned"
    label = "契約内容が未登録"
    verb = "契約内容を登録する"
    button = "契約内容を登録"
    audited_in = "outsourcings"
    is_supervision = True
    columns = ["valid_from", "clauses_signed_on"]

    def may_apply(self, row: OutsourcingVersion, day: date) -> bool:
        return _is_recent(row.valid_from, day) and not row.clauses_signed_on.start

    def rows(self, day: date) -> QuerySet:
        signed = OutsourcingVersion.objects.exclude(clauses_signed_on__start="")
        earlier = signed.filter(outsourcing=OuterRef("outsourcing"), valid_from__lt=OuterRef("valid_from"))
        running: QuerySet = OutsourcingVersion.objects.as_of(day)
        # The former register has no signing dates, so after a migrated version only a new start shows a new contract.
        migrated = OutsourcingVersion.objects.filter(outsourcing=OuterRef("outsourcing"), status=Status.MIGRATED)
        earlier_term = migrated.filter(valid_from__lt=OuterRef("valid_from"))
        is_new_term = Q(
            Exists(earlier_term.exclude(contract_from=OuterRef("contract_from"))), contract_from__start__gt=""
        )
        is_signed_anew = (Q(Exists(earlier)) | is_new_term) & ~Q(contract_renewal=Renewal.AUTOMATIC)
        is_promised = Q(~Exists(earlier), answers__terms__icontains="clauses")
        return running.filter(is_signed_anew | is_promised, valid_from__gt=day - RECENT, clauses_signed_on__start="")

    def misfits(self, rows: Sequence[OutsourcingVersion], day: date) -> Iterator[Inconsistency]:
        cause = Cause(self.code, "契約内容が未登録の外部委託")
        for row in rows:
            if row.partner_is_open:
                continue
            labels = labels_of(empty_contract_fields(row, ["contract_number", "clauses_signed_on"]))
            words = f"「{row.partner_name}」との契約の{labels}が、登録されていません。"
            enter = remedy("契約内容を登録", "record_contract", row, self.kind)
            yield Inconsistency(self, row, words, [row.valid_from], row.valid_from, [enter], cause=cause)


class MissingConsents(RecordRule):
    """A rule that finds contracts that require consent to subcontracting but lack a subcontractor's consent date.

    It checks the versions in force that began within the past year.
    """

    code = "subcontract-consent"
    label = "再委託の承諾日が未登録"
    verb = "契約内容を登録する"
    button = "契約内容を登録"
    audited_in = "outsourcings"
    is_supervision = True
    columns = ["valid_from", "subcontracts"]

    def may_apply(self, row: OutsourcingVersion, day: date) -> bool:
        return _is_recent(row.valid_from, day) and bool(row.subcontracts)

    def rows(self, day: date) -> QuerySet:
        running: QuerySet = OutsourcingVersion.objects.as_of(day).filter(valid_from__gt=day - RECENT)
        return running.filter(answers__subcontracting__icontains="with_consent").exclude(subcontracts=[])

    def misfits(self, rows: Sequence[OutsourcingVersion], day: date) -> Iterator[Inconsistency]:
        cause = Cause(self.code, "再委託の承諾日が未登録の外部委託")
        for row in rows:
            if names := sorted({line["name"] for line in row.subcontracts if not line["permitted_on"]}):
                words = f"再委託には事前の承諾が必要ですが、{quoted(names)}の承諾日が登録されていません。"
                enter = remedy("契約内容を登録", "record_contract", row, self.kind)
                yield Inconsistency(self, row, words, names, row.valid_from, [enter], cause=cause)


class LaterContracts(RecordRule):
    """A rule that finds outsourcings whose signed contract starts or ends later than the period filed on the sheet."""

    code = "later-contract"
    label = "契約期間と不一致"
    audited_in = "outsourcings"
    columns = ["valid_to", "contract_from", "contract_to"]

    def may_apply(self, row: OutsourcingVersion, day: date) -> bool:
        is_dated = bool(row.contract_from.start or row.contract_to.start)
        return is_dated and (row.valid_to or date.min) > day - RECENT

    def rows(self, day: date) -> QuerySet:
        recent = OutsourcingVersion.objects.filter(valid_to__gt=day - RECENT, is_superseded=False)
        dated = recent.exclude(status=Status.MIGRATED).exclude(period_to__end="")
        ends_later = Q(contract_to__start__gt=F("period_to__end"))
        starts_later = Q(replaces=None, contract_from__start__gt=F("period_from__end"), valid_from__gt=day - RECENT)
        differs = Q(ends_later, self._is_last()) | starts_later
        return dated.filter(differs, self.not_ended(day), return_certificate_on__start="")

    def read(self, rows: QuerySet) -> QuerySet:
        return super().read(rows).annotate(is_last_sheet=self._is_last())

    def _is_last(self) -> Q:
        return Q(~Exists(self.followers().filter(valid_from__isnull=False)))

    def misfits(self, rows: Sequence[OutsourcingVersion], day: date) -> Iterator[Inconsistency]:
        cause = Cause(self.code, "契約期間が委託期間と異なる外部委託")
        for row in rows:
            first_day = row.contract_from.start
            last_day = row.contract_to.end
            words = ""
            remedies = []
            if first_day and not row.is_change and first_day > (row.period_from.end or date.max):
                words += f"契約期間は{format_date(first_day)}からですが、委託期間はその前に始まります。"
                words += localize("「変更する」で開始の日を改めてください。過ぎた日は、情報公開課が訂正します。")
            if last_day and last_day > row.period_to.end and vars(row)["is_last_sheet"]:
                words += f"契約期間は{format_date(last_day)}までですが、委託期間はその前に終わります。"
                words += "委託が続く場合は、変更の案件で委託期間の末日を改めてください。"
                if not vars(row)["is_being_changed"]:
                    remedies = [remedy("変更の案件を作成", "revise_record", row, self.kind, query="?continuing=1")]
            if words:
                yield Inconsistency(self, row, words, [first_day, last_day], row.valid_from, remedies, cause=cause)


class LeftSubcontractors(RecordRule):
    """A rule that finds recently ended subcontracts whose main contractor continues.

    No certificate of data return or disposal from the main contractor covers the subcontractor yet.
    """

    code = "left-subcontractor"
    label = "再委託の終了"
    audited_in = "outsourcings"
    is_supervision = True

    def may_apply(self, row: OutsourcingVersion, day: date) -> bool:
        return _is_recent(row.valid_from, day)

    def rows(self, day: date) -> QuerySet:
        versions = OutsourcingVersion.objects.filter(is_superseded=False)
        own = versions.filter(outsourcing=OuterRef("outsourcing"))
        before = own.filter(valid_to=OuterRef("valid_from")).exclude(subcontracts=[])
        differs = Exists(before.exclude(subcontracts=OuterRef("subcontracts")))
        certified = own.filter(valid_from__gte=OuterRef("valid_from")).exclude(return_certificate_on__start="")
        recent = versions.filter(valid_from__gt=day - RECENT, valid_from__lte=day)
        return recent.filter(differs, ~Exists(certified))

    def pages(self) -> Mapping[type[Model], str]:
        return {self.model: "pk", Proposal: "proposal"}

    def misfits(self, rows: Sequence[OutsourcingVersion], day: date) -> Iterator[Inconsistency]:
        contracts = {row.outsourcing_id for row in rows}
        versions = OutsourcingVersion.objects.filter(outsourcing__in=contracts, is_superseded=False)
        versions = versions.only("outsourcing", "valid_from", "valid_to", "subcontracts")
        by_end = {(version.outsourcing_id, version.valid_to): version for version in versions}
        by_contract = company_periods(contracts)
        book = PartnerIndex()
        cause = Cause(self.code, "再委託先の返還・廃棄が未確認の外部委託")
        for row in rows:
            former = by_end.get((row.outsourcing_id, row.valid_from))
            periods = by_contract.get(row.outsourcing_id, [])
            if former is None or former.last_day is None:
                continue
            if period_containing(periods, former.pk) is not period_containing(periods, row.pk):
                continue
            staying = {book.key(line["name"]) for line in row.subcontracts}
            if left := sorted({line["name"] for line in former.subcontracts if book.key(line["name"]) not in staying}):
                words = (
                    f"{quoted(left)}への再委託は{format_date(former.last_day)}に終了しています。"
                    f"情報の返還・廃棄について、委託先に{_HOW_TO_SETTLE}"
                )
                yield Inconsistency(self, row, words, left, row.valid_from, cause=cause)


class DemandedReturns(RecordRule):
    """A rule that finds recently ended data sharing (外部提供) whose recipient must return or destroy the data.

    The municipality demanded that of the recipient under 法第70条. One-day and migrated provisions are ignored.
    """

    code = "demanded-return"
    label = "返還・廃棄が未確認"
    audited_in = "provisions"
    is_supervision = True

    def may_apply(self, row: ProvisionVersion, day: date) -> bool:
        return _is_recent(row.valid_to, day)

    def rows(self, day: date) -> QuerySet:
        versions = ProvisionVersion.objects.filter(is_superseded=False)
        later = versions.filter(provision=OuterRef("provision"), valid_from__gt=OuterRef("valid_from"))
        # Search the text: the measures can be entered as free text, so not every sheet has the interview's answer.
        is_demanded = Q(demanded_measures__contains="返還") | Q(demanded_measures__contains="廃棄")
        over = versions.filter(is_demanded, ~Exists(later), valid_to__gt=day - RECENT, valid_to__lte=day)
        return over.exclude(status=Status.MIGRATED)

    def misfits(self, rows: Sequence[ProvisionVersion], day: date) -> Iterator[Inconsistency]:
        cause = Cause(self.code, "返還・廃棄が未確認の外部提供")
        for row in rows:
            # The date of a one-off provision does not say when the recipient stops using the data.
            if row.last_day is None or row.valid_from == row.last_day:
                continue
            words = (
                f"「{row.partner_name}」への提供は{format_date(row.last_day)}に終了しています。"
                f"提供先に求めた返還・廃棄について、{_HOW_TO_SETTLE}"
            )
            yield Inconsistency(self, row, words, [row.valid_to], row.valid_to, cause=cause)
