"""Consistency rules (台帳の点検) for records and proposals, built on `activities.consistency`."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date, timedelta
from typing import Any

from django.db.models import Exists, Model, OuterRef, Q, QuerySet, Subquery, TextField, Value
from django.db.models.functions import Concat
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.history.fact_snapshots import REFRESH, summary
from registry.activities.consistency.dependent_rows import LeftoverRowsRule
from registry.activities.consistency.rules import (
    CHANGE,
    Inconsistency,
    Remedy,
    Rule,
    is_in_force_on_or_after,
    register,
    remedy,
)
from registry.activities.models import ActivityVersion
from registry.file_register.models import FileActivity, PersonalFile
from registry.filing.procedure.undo_effects import named
from registry.records.contracts import yearly_contracts
from registry.records.models import OutsourcingVersion, Proposal, RecordVersion
from registry.records.models.outsourcings import Renewal
from registry.records.models.record_versions import end_in_effect, under_way
from registry.records.partners.names import PartnerIndex, partner_key
from registry.records.partners.periods import company_periods, period_containing
from registry.records.planning.recipient_lists import is_listed, is_made_once
from registry.records.register import facts
from registry.records.register.current_names import activity_link_fields, names_of, with_successors
from registry.records.register.fact_filters import may_be_outdated
from registry.records.register.services.revisions import START_FIELDS
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION, RecordKind
from registry.records.sheets.regimes import CRITERIA_CLOSED
from registry.records.states import UNDECIDED, WAITING, Route, Status

AUDITED_IN = {
    OUTSOURCING.code: "outsourcings",
    LINKAGE.code: "linkages",
    OUT_OF_PURPOSE.code: "uses",
    PROVISION.code: "provisions",
}
# Proposal columns that change at each step. Deferring them keeps a home page's cached inconsistencies valid.
_STEP_COLUMNS = ["proposal__status", "proposal__lock", "proposal__return_reason", "proposal__late_reason"]


class RecordRule(Rule):
    """Base class for consistency rules that check one kind of record (記録票), such as outsourcings."""

    related = ["proposal__department__parent", "transferred_to__parent"]
    columns: Sequence[str] = ["valid_from", "valid_to"]

    def __init__(self, kind: RecordKind) -> None:
        self.kind, self.noun, self.model = kind, kind.short, kind.model

    def read(self, rows: QuerySet) -> QuerySet:
        changes = self.model.objects.filter(under_way(), Q((self.kind.identity, OuterRef(self.kind.identity))))
        submitted = changes.filter(status__in=[Status.SUBMITTED, *WAITING])
        rows = super().read(rows).defer(*_STEP_COLUMNS)
        return rows.annotate(is_being_changed=Exists(changes), has_submitted_change=Exists(submitted))

    def title_of(self, row: Any) -> str:
        return f"{self.noun}：{row.shown_title}"

    def followers(self) -> QuerySet:
        """Return a subquery of the uncancelled versions that change or end the record version in the outer query."""
        followers: QuerySet = self.model.objects.filter(replaces=OuterRef("pk"), is_called_off=False).order_by()
        return followers

    def not_ended(self, day: date) -> Q:
        """Return a filter that excludes records (記録票) whose termination was filed by `day` and has been accepted.

        Such a record needs no further action, even before its last day.
        """
        return Q(~Exists(self.followers().filter(end_in_effect(), proposal__form_date__lte=day)))

    def add_change_remedies(self, misfit: Inconsistency, *more: Remedy, ends_on: date | None = None) -> Inconsistency:
        """Add links for ending or changing a record (記録票) to the inconsistency `misfit` found in it, and return
        that.

        If a change or an end is already under way, say so instead, because a record can have only one at a time.
        """
        row = misfit.row
        if row.is_being_changed:
            misfit.words += "変更または終了の案件が手続中です。"
            misfit.waits_for = "" if self.is_deadline else CHANGE
            misfit.is_submitted = self.is_deadline and row.has_submitted_change
        else:
            change = remedy("変更の案件を作成", "revise_record", row, self.kind)
            query = f"?ends_on={ends_on}" if ends_on else ""
            misfit.remedies = [remedy("終了の案件を作成", "end_record", row, self.kind, query=query), change, *more]
        misfit.is_inherited = _is_inherited(misfit)
        return misfit


def _in_force_on_or_after(day: date) -> Q:
    """Return a filter for versions that are in force on `day` or later."""
    return Q(valid_from__isnull=False, is_superseded=False) & (Q(valid_to=None) | Q(valid_to__gt=day))


def _is_inherited(misfit: Inconsistency) -> bool:
    migrated_on = misfit.row.proposal.migrated_on
    return bool(migrated_on and misfit.since and misfit.since < migrated_on)


class RecordsOfAbolished(RecordRule, LeftoverRowsRule):
    field, advice = "activity", "記録票の終了または変更が必要です。"

    def __init__(self, kind: RecordKind) -> None:
        super().__init__(kind)
        self.code = f"abolished-{kind.code}"
        self.columns = [*RecordRule.columns, self.field]

    def hanging_on(self, activities: Any, day: date) -> QuerySet:
        rows: QuerySet = self.model.objects.filter(_in_force_on_or_after(day), Q((f"{self.field}__in", activities)))
        return rows

    def may_apply(self, row: Any, day: date) -> bool:
        return is_in_force_on_or_after(row, day) and row.serializable_value(self.field) is not None

    def rows(self, day: date) -> QuerySet:
        distant_end = Exists(self.followers().filter(end_in_effect(), ends_on__gt=day + self.notice))
        return super().rows(day).filter(self.not_ended(day) | distant_end)

    def read(self, rows: QuerySet) -> QuerySet:
        return super().read(rows).annotate(is_ending=Exists(self.followers().filter(end_in_effect())))

    def add_change_remedies(self, misfit: Inconsistency, *more: Remedy, ends_on: date | None = None) -> Inconsistency:
        if not misfit.row.is_ending:
            return super().add_change_remedies(misfit, *more, ends_on=ends_on)
        last = format_date(misfit.row.last_day)
        misfit.words += (
            f"登録済みの終了の日は{last}です。早める場合は、記録票の「変更する」から日付を変更してください。"
        )
        return misfit

    def links(self, rows: Sequence[Any]) -> Iterable[tuple[int, int]]:
        return [(row.pk, row.serializable_value(self.field)) for row in rows]

    def leftover(self, misfit: Inconsistency, abolished: ActivityVersion) -> None:
        self.add_change_remedies(misfit, remedy("終了の案件を一括作成", "end_activity_records", abolished))


for _kind in KINDS.values():
    register(RecordsOfAbolished, _kind)


class UsesOfAbolished(RecordsOfAbolished):
    """A rule that finds out-of-purpose uses (目的外利用) of data from an activity (業務) that is abolished.

    The department that uses the data must end the use.
    """

    field, relation, audited_in = "providing_activity", "提供する業務", "uses"

    def __init__(self) -> None:
        super().__init__(OUT_OF_PURPOSE)
        self.code = "abolished-provider"

    def leftover(self, misfit: Inconsistency, abolished: ActivityVersion) -> None:
        self.add_change_remedies(misfit)


register(UsesOfAbolished)


@register
class ProposalsOfAbolished(LeftoverRowsRule):
    """A rule that finds undecided proposals (案件) with a pending record that names an abolished activity (業務).

    Records that have taken effect are checked by `RecordsOfAbolished`.
    """

    code, noun, model, related = "abolished-proposal", "案件", Proposal, ["department__parent"]
    advice = "案件の取下げまたは記録票の修正が必要です。"
    columns = ["migrated_on"]

    def may_apply(self, row: Proposal, day: date) -> bool:
        return row.migrated_on is None

    def hanging_on(self, activities: Any, day: date) -> QuerySet:
        naming = Q()
        for sheets, field in self._sheets():
            naming |= Q(pk__in=sheets.filter(Q((f"{field}__in", activities))).values("proposal"))
        return Proposal.objects.filter(naming, status__in=UNDECIDED)

    def links(self, rows: Sequence[Any]) -> Iterable[tuple[int, int]]:
        first, *rest = (one.filter(proposal__in=rows).values_list("proposal", field) for one, field in self._sheets())
        return first.union(*rest).order_by()

    def leftover(self, misfit: Inconsistency, abolished: ActivityVersion) -> None:
        misfit.remedies = [remedy("案件を取下げ", "withdraw_proposal", misfit.row)]
        misfit.for_office = misfit.row.status in (Status.SUBMITTED, *WAITING)

    def _sheets(self) -> Iterator[tuple[QuerySet, str]]:
        for kind in KINDS.values():
            model: Any = kind.model
            sheets = model.objects.filter(under_way(), ends_on=None, is_called_off=False).order_by()
            yield from ((sheets, field) for field in activity_link_fields(kind))


class MissingCertificates(RecordRule):
    """A rule that finds finished outsourcings without a certificate of data return or disposal (返還・廃棄の証明書).

    When the work passes to another contractor, the former contractor needs its own certificate. A contract whose yearly
    renewal is still undecided is ignored.
    """

    code, label, audited_in, is_supervision = "certificate", "証明書が未登録", "outsourcings", True
    verb = "返還・廃棄の証明書を登録する"
    button = "証明書を登録"
    columns = ["valid_to", "return_certificate_on"]

    def may_apply(self, row: OutsourcingVersion, day: date) -> bool:
        return (row.valid_to or date.max) <= day and not row.return_certificate_on.start

    def rows(self, day: date) -> QuerySet:
        same = Q(partner_name=OuterRef("partner_name")) | Q(partner=OuterRef("partner"))
        # Ignore outsourcings that ended long before the Act took effect.
        since = min(CRITERIA_CLOSED or day, day - timedelta(days=365))
        over: QuerySet = self.model.objects.filter(
            valid_to__gt=since, valid_to__lte=day, return_certificate_on__start="", is_superseded=False
        )
        return over.filter(~Exists(self._next().filter(same)))

    def read(self, rows: QuerySet) -> QuerySet:
        next_partner = Subquery(self._next().values("partner_name")[:1])
        was_ended = Exists(self.followers().filter(end_in_effect()))
        return super().read(rows).annotate(next_partner=next_partner, was_ended=was_ended)

    def misfits(self, rows: Sequence[Any], day: date) -> Iterator[Inconsistency]:
        periods = company_periods(row.outsourcing_id for row in rows)
        undecided = yearly_contracts.undecided(rows, day)
        for row in rows:
            period = period_containing(periods.get(row.outsourcing_id, []), row.pk)
            if row.pk in undecided or (period and period.latest != row):
                continue
            words = (
                f"「{row.partner_name}」への委託は{format_date(row.last_day)}に終了していますが、"
                "返還・廃棄の証明書が登録されていません。"
            )
            if (row.contract_to.start or date.min) > row.last_day and not (row.was_ended or row.next_partner):
                words = (
                    f"記録票の委託期間は{format_date(row.last_day)}まで、契約期間は{format_date(row.contract_to.end)}までです。"
                    f"「{row.partner_name}」への委託が終了した場合は、返還・廃棄の証明書を登録してください。"
                )
            enter = remedy("返還・廃棄の証明書を登録", "record_contract", row, self.kind, query="?stage=end")
            misfit = Inconsistency(self, row, words, [row.valid_to], row.valid_to, [enter])
            misfit.is_inherited = _is_inherited(misfit) and not (row.was_ended or row.next_partner)
            yield misfit

    def _next(self) -> QuerySet:
        """Return a subquery of the version that takes effect after the outer row, skipping a superseded one between
        them.
        """
        follows = Q(replaces=OuterRef("pk")) | Q(replaces__is_superseded=True, valid_from=OuterRef("valid_to"))
        versions: QuerySet = self.model.objects.filter(outsourcing=OuterRef("outsourcing"), is_superseded=False)
        return versions.filter(follows, valid_from__isnull=False).order_by()


register(MissingCertificates, OUTSOURCING)


def partner_names(record: Any, book: PartnerIndex) -> list[str]:
    """Return all current and former names of the outside party that a record names, and of that party's successors."""
    partner = book.by_pk.get(record.partner_id) or book.find(record.partner_name)
    return [record.partner_name, *(name for one in with_successors(partner, book) for name in names_of(one))]


class ExpiredContracts(RecordRule):
    """A rule that finds outsourcings still in force although their non-renewing contract has expired.

    Those whose termination has been accepted are ignored.
    """

    code, label, audited_in, is_deadline = "contract", "契約期間の経過", "outsourcings", True
    columns = [*RecordRule.columns, "contract_to"]

    def may_apply(self, row: OutsourcingVersion, day: date) -> bool:
        return is_in_force_on_or_after(row, day) and (row.contract_to.end or date.max) < day

    def rows(self, day: date) -> QuerySet:
        over = Q(contract_to__end__lt=day.isoformat()) & ~Q(contract_to__end="")
        rows: QuerySet = self.model.objects.as_of(day).filter(over, self.not_ended(day))
        return rows.exclude(contract_renewal__in=[Renewal.YEARLY, Renewal.AUTOMATIC])

    def misfits(self, rows: Sequence[Any], day: date) -> Iterator[Inconsistency]:
        for row in rows:
            last = row.contract_to.end
            words = f"契約期間が{format_date(last)}に終了しましたが、継続も終了も記録されていません。"
            more = []
            if row.is_change and row.last_day:
                words = (
                    f"委託期間は{format_date(row.last_day)}までですが、契約期間の末日は{format_date(last)}のままです。"
                    "契約を延長した場合は、変更の案件または正誤で、契約期間を修正してください。"
                )
                more = [remedy("正誤を登録", "correct_record", row, self.kind)]
            yield self.add_change_remedies(Inconsistency(self, row, words, [last], last + timedelta(days=1)), *more)


register(ExpiredContracts, OUTSOURCING)


class PendingRenewals(RecordRule):
    """A rule that finds expiring contracts whose renewal, change or end was requested but is still undecided.

    A renewal that awaits the department head is reported only once the contract has expired. The yearly renewal task
    (年度更新) does not list these contracts.
    """

    code, label, audited_in, is_deadline = "renewal", "契約の更新が未了", "outsourcings", True
    columns = [*RecordRule.columns, "contract_to", "contract_renewal"]

    def may_apply(self, row: OutsourcingVersion, day: date) -> bool:
        return yearly_contracts.may_run_out(row, day)

    def rows(self, day: date) -> QuerySet:
        expired = ExpiredContracts(self.kind).rows(day).filter(pk=OuterRef("pk"))
        return yearly_contracts.pending_renewals(day).filter(~Exists(expired))

    def misfits(self, rows: Sequence[OutsourcingVersion], day: date) -> Iterator[Inconsistency]:
        for contract in yearly_contracts.expiring_contracts(rows, day):
            row, last, is_over = contract.record, contract.last_day, contract.last_day < day
            words = f"契約期間が{format_date(last)}に満了{'しました' if is_over else 'します'}。"
            misfit = Inconsistency(self, row, words, [last, is_over], last + timedelta(days=1))
            if misfit.row.is_being_changed:
                misfit.words += "変更または終了の案件が手続中です。"
                misfit.waits_for = "" if is_over else CHANGE  # the proposal has tasks of its own
                misfit.is_submitted = misfit.row.has_submitted_change
                if not misfit.is_submitted:
                    misfit.words += "未提出の場合は、提出してください。"
                yield misfit
            elif is_over:
                misfit.words += "年度更新が課長の承認待ちです。"
                yield misfit


register(PendingRenewals, OUTSOURCING)


class ChangedFacts(RecordRule):
    """A rule that finds records (記録票) whose values copied from other registers are outdated when they take effect.

    An example is a contractor that is renamed after the record was prepared. See `register.facts`.
    """

    label, is_deadline = "作成後の変更", True
    columns = [*RecordRule.columns, "route"]

    def __init__(self, kind: RecordKind) -> None:
        super().__init__(kind)
        self.code, self.audited_in = f"facts-{kind.code}", AUDITED_IN[kind.code]

    def may_apply(self, row: RecordVersion, day: date) -> bool:
        return row.valid_from is None or (is_in_force_on_or_after(row, day) and row.route != Route.MIGRATION)

    def rows(self, day: date) -> QuerySet:
        created = self.model.history.filter(id=OuterRef("pk"), history_type="+")
        # Comparing in UTC first keeps a superset of the rows, and saves SQLite a Python call for each row's local date.
        early = created.filter(history_date__lt=OuterRef("valid_from"))
        ahead = Exists(early.filter(history_date__date__lt=OuterRef("valid_from")))
        recent = Q()
        for name in sorted({*START_FIELDS, "linked_on"}.intersection(self.kind.editable)):
            recent |= Q((f"{name}__start__gt", (day - facts.RECENT).isoformat()))
        undecided = Q(recent, status__in=UNDECIDED, valid_from=None, ends_on=None, is_called_off=False)
        approved = _in_force_on_or_after(day) & ~Q(status=Status.MIGRATED) & Q(ahead) & self.not_ended(day)
        rows: QuerySet = self.model.objects.filter(undecided | approved, may_be_outdated(self.kind))
        return rows

    def pages(self) -> Mapping[type[Model], str]:
        return {self.model: "pk", Proposal: "proposal"}

    def misfits(self, rows: Sequence[RecordVersion], day: date) -> Iterator[Inconsistency]:
        for row, values in zip(rows, facts.outdated(rows, day), strict=True):
            if not (found := facts.changes(row, values)):
                continue
            first = row.valid_from or self.kind.period(row)[0]
            misfit = Inconsistency(self, row, summary(found), found, None if row.status == Status.DRAFT else first)
            if row.valid_from is None:
                misfit.is_blocking = row.status not in WAITING  # a council's result must never be blocked
                misfit.words += f"記録票のページで「{REFRESH}」を押すまで、承認や受理はできません。"
            elif row.valid_from > day:
                misfit.words += f"{format_date(row.valid_from)}に効力が生じる前に、「{REFRESH}」を押してください。"
            else:
                misfit.words += "作成時の内容のまま効力が生じました。変更の案件または正誤で修正してください。"
                self.add_change_remedies(misfit, remedy("正誤を登録", "correct_record", row, self.kind))
            yield misfit


for _kind in KINDS.values():
    register(ChangedFacts, _kind)


class UnlistedRecipients(RecordRule):
    """A rule that finds recurring provisions of data (外部提供) to a recipient that no personal data file lists.

    All files of the providing activity (業務) are checked, because a provision does not say which file it uses. An
    activity without a file is ignored.
    """

    code, label, audited_in = "recipient", "提供先の記載なし", "provisions"
    is_legal_duty = True

    def may_apply(self, row: RecordVersion, day: date) -> bool:
        return row.valid_from is None or is_in_force_on_or_after(row, day)

    def rows(self, day: date) -> QuerySet:
        links = self._links(day).filter(activity=OuterRef("activity"))
        # Most files list the exact name. Only other spellings need a lookup in the register of partners.
        comma = Value("、")
        listing = links.alias(names=Concat(comma, "version__recipients", comma, output_field=TextField()))
        listing = listing.filter(names__contains=Concat(comma, OuterRef("partner_name"), comma))
        rows: QuerySet = self.model.objects.filter(
            _in_force_on_or_after(day) | Q(under_way(), ends_on=None, is_called_off=False),
            Exists(links),
            self.not_ended(day),
        )
        return rows.filter(~Exists(listing)).exclude(partner_name="")

    def pages(self) -> Mapping[Any, str]:
        return {self.model: "pk", Proposal: "proposal", PersonalFile: "activity__file_links__version__file"}

    def shown_on(self, model: Any, key: Any) -> Q:
        if model is not PersonalFile:
            return super().shown_on(model, key)
        return super().shown_on(model, key) & Q(
            activity__file_links__is_linked=True,
            activity__file_links__version__valid_from__isnull=False,
            activity__file_links__version__valid_to=None,
        )

    def misfits(self, rows: Sequence[Any], day: date) -> Iterator[Inconsistency]:
        book = PartnerIndex()
        files = defaultdict(list)
        links = self._links(day).filter(activity__in={row.activity_id for row in rows})
        for link in links.select_related("version__file").order_by("version__file"):
            files[link.activity_id].append(link.version)
        for row in (one for one in rows if not is_made_once(one)):
            its, names = files[row.activity_id], partner_names(row, book)
            if not row.partner_is_open and not any(is_listed(name, one.recipients) for one in its for name in names):
                yield self._misfit(row, its)

    def _misfit(self, row: Any, files: Sequence[Any]) -> Inconsistency:
        words = f"提供先「{row.partner_name}」が、個人情報ファイル{named(files)}の経常的提供先に記載されていません。"
        remedies = [
            Remedy(f"「{one}」を開く", "view_personalfile", one.file, reverse("view_personalfile", args=[one.file_id]))
            for one in files[:3]
        ]
        fact = [partner_key(row.partner_name), *(one.file_id for one in files)]
        misfit = Inconsistency(self, row, words, fact, row.valid_from, remedies)
        misfit.is_inherited = _is_inherited(misfit)
        return misfit

    def _links(self, day: date) -> QuerySet:
        held = Q(version__valid_to=None) | Q(version__valid_to__gt=day)
        return FileActivity.objects.filter(held, is_linked=True, version__valid_from__lte=day)


register(UnlistedRecipients, PROVISION)


@register
class UnmetConditions(Rule):
    """A rule that finds proposals (案件) to which the council attached conditions that are not yet reported as met.

    A proposal whose records are all cancelled, withdrawn or rejected is ignored.
    """

    code, label, noun, model = "conditions", "条件が未対応", "案件", Proposal
    related = ["department__parent", "transferred_to__parent"]
    columns = ["conditions", "report_conditions"]

    def may_apply(self, row: Proposal, day: date) -> bool:
        return bool(row.conditions or row.report_conditions)

    def rows(self, day: date) -> QuerySet:
        goes_ahead = Q()
        for kind in KINDS.values():
            sheets = kind.model.objects.filter(proposal=OuterRef("pk"), is_called_off=False)
            goes_ahead |= Q(Exists(sheets.exclude(status__in=[Status.WITHDRAWN, Status.REJECTED])))
        unmet = Proposal.objects.with_unmet_conditions()
        return unmet.filter(goes_ahead, status__in=[*WAITING, Status.DECIDED, Status.REPORTED])

    def read(self, rows: Any) -> QuerySet:
        had_some = Proposal.history.filter(id=OuterRef("pk")).exclude(conditions="", report_conditions="")
        attached_at = Subquery(had_some.order_by("history_id").values("history_date")[:1])
        starts = {}
        for kind in KINDS.values():
            sheets = kind.model.objects.filter(proposal=OuterRef("pk"), valid_from__isnull=False).order_by("valid_from")
            starts[f"{kind.identity}_begins"] = Subquery(sheets.values("valid_from")[:1])
        return super().read(rows.with_kinds().annotate(attached_at=attached_at, **starts))

    def misfits(self, rows: Sequence[Any], day: date) -> Iterator[Inconsistency]:
        for row in rows:
            report = remedy("条件への対応を報告", "fulfil_conditions", row)
            words = "審議会が付した条件への対応が、報告されていません。"
            since = timezone.localdate(row.attached_at)
            starts = (getattr(row, f"{kind.identity}_begins") for kind in KINDS.values())
            # A condition is to be met before the data goes out.
            eve = min((start - timedelta(days=1) for start in starts if start and start > since), default=None)
            yield Inconsistency(self, row, words, [row.all_conditions], since, [report], needed_by=eve)

    def audit_registers(self, row: Any) -> Iterator[str]:
        return (AUDITED_IN[code] for code, is_there in row.kinds.items() if is_there)
