"""The tasks of the yearly renewal and of inspecting contractors."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, timedelta

from django.db.models import QuerySet
from django.urls import reverse_lazy

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.history.result_cache import ResultCache
from nerima_core.organization.models import Department, Role
from nerima_core.organization.models.departments import heir_for
from nerima_core.web.tasks import Calendar, Due, Priority, Task, TaskSource, register
from nerima_core.web.tasks.keys import case_key, case_key_of
from nerima_core.web.tasks.sources import MONTH
from nerima_core.web.tasks.start_dates import last_written
from registry.records import models
from registry.records.contracts import yearly_contracts
from registry.records.contracts.inspections import Inspection, next_inspections
from registry.records.models.renewals import BatchStatus, RenewalChoice, table_url
from registry.records.register import yearly_sheets
from registry.records.sheets.kinds import OUTSOURCING

_INSPECTIONS: ResultCache[list[Inspection]] = ResultCache(room=2)


@dataclass(frozen=True)
class DueContracts:
    """One department's contracts that are due for renewal, earliest first, and its open renewal batch, if any."""

    department: Department
    contracts: list[yearly_contracts.Contract]
    batch: models.RenewalBatch | None

    @property
    def last_day(self) -> date:
        return self.contracts[0].last_day

    def get_absolute_url(self) -> str:
        return table_url(self.department)


def _without_contracts_awaiting_approval(due: DueContracts) -> DueContracts:
    if due.batch is None or due.batch.status == BatchStatus.DRAFT:
        return due
    chosen = set(due.batch.lines.exclude(choice=RenewalChoice.NONE).values_list("record", flat=True))
    return replace(due, contracts=[contract for contract in due.contracts if contract.record.pk not in chosen])


@register
class ContractsToRenew(TaskSource):
    """The task of renewing expiring contracts. Each department gets one task, however many contracts it has."""

    code = "renewals"
    title = "期間が満了する契約"
    order = 149
    verb = "契約の更新を入力する"
    button = "入力"
    actions = ("renew_contracts",)
    counted_in = "outsourcing_list"
    name = "年度更新（{row.department.name}）"
    due = "last_day"
    is_computed = True
    calendar = Calendar("renewals", "契約の年度更新", 139)
    kept_with = code
    is_personal = False

    def rows(self) -> QuerySet:
        return yearly_contracts.renewal_candidates(self.day)

    def read(self, rows: QuerySet) -> list[DueContracts]:
        heirs: dict[Department, Department] = {}
        found: dict[Department, list[yearly_contracts.Contract]] = {}
        for contract in yearly_contracts.due(rows.defer("purpose", *OUTSOURCING.long_texts), self.day):
            if (owner := contract.record.owner) not in heirs:
                heirs[owner] = heir_for(self.user, owner, self.day)
            found.setdefault(heirs[owner], []).append(contract)
        items = [
            DueContracts(department, contracts, yearly_contracts.open_batch(department, self.day))
            for department, contracts in found.items()
        ]
        return [item for item in map(_without_contracts_awaiting_approval, items) if item.contracts]

    def task(self, row: DueContracts) -> Task:
        state = row.batch.shown_state if row.batch else ("waiting", "未入力")
        earliest = "最も早いものは" if row.contracts[-1].last_day != row.last_day else ""
        detail = f"外部委託{len(row.contracts)}件　{earliest}{format_date(row.last_day)}まで"
        key = f"{self.code}:{row.department.pk}:{fiscal_year.of(row.last_day)}"
        task = self.line(row, detail=detail, state=state, key=key)
        if row.batch is None:
            return task
        is_by_head = Role.HEAD in self.user.roles_today and row.batch.written_by_id == self.user.pk
        task = replace(task, case=case_key_of(row.batch), concerns_head=is_by_head)
        if row.batch.status == BatchStatus.DRAFT:
            return task
        detail += "　承認依頼に含まれていません。依頼中の年度更新の承認、差戻しまたは取下げの後に入力できます。"
        return replace(task, detail=detail, state=("waiting", "未入力"), button="確認")


@register
class EmptyRenewals(TaskSource):
    """The task of withdrawing a draft renewal batch whose department has no contracts left to renew.

    They may have been changed or ended in another way. `ContractsToRenew` then does not link to the batch.
    """

    code = "empty_renewals"
    title = "対象の契約がない年度更新"
    order = 149
    priority = Priority.HOUSEKEEPING
    verb = "年度更新を取り下げる"
    button = "取下げ"
    form = "withdraw_renewal"
    actions = ("withdraw_renewal",)
    counted_in = "outsourcing_list"
    detail = "更新する契約が残っていません。"
    related = ["department__parent"]
    is_computed = True
    announces_arrival = False
    queryset = models.RenewalBatch.objects.filter(status=BatchStatus.DRAFT)
    arose = last_written(models.RenewalBatch)
    is_personal = False

    def read(self, rows: QuerySet) -> list[models.RenewalBatch]:
        due_in = (yearly_contracts.contracts_of, yearly_sheets.sheets_of)
        return [batch for batch in super().read(rows) if not any(due(batch.department, self.day) for due in due_in)]


@register
class RenewalsToApprove(TaskSource):
    code = "renewals_to_approve"
    title = "承認待ちの年度更新"
    order = 64
    priority = Priority.REVIEW
    verb = "年度更新を承認する"
    button = "承認"
    assumed_days = 3
    actions = ("approve_renewal",)
    counted_in = "outsourcing_list"
    detail = "{row.department.full_name}"
    related = ["department__parent"]
    can_return = True
    queryset = models.RenewalBatch.objects.filter(status=BatchStatus.AWAITING_HEAD)
    is_personal = False


@register
class Inspections(TaskSource):
    """The task of inspecting a contractor on site.

    It is always in the calendar, and becomes a task a month before it is due, unless the contractor leaves before the
    due date.
    """

    code = "inspections"
    title = "実地検査が必要な外部委託"
    order = 120
    verb = "委託先を訪問して検査する"
    button = "検査を記録"
    actions = ("add_supervision",)
    counted_in = "inspection_list"
    list_url = reverse_lazy("inspection_list")
    name = "{row.title}"
    calendar_name = "実地検査：{name}（{row.partner}）"
    due = "due_on"
    calendar = Calendar("inspections", "委託先の実地検査", 130)
    is_computed = True
    memo = code
    kept_with = code  # cached and refreshed apart from the app's other tasks
    queryset = models.OutsourcingVersion.objects.all()
    is_personal = False

    def read(self, rows: QuerySet) -> list[Inspection]:
        # Building this query takes longer than running it for all departments.
        every = _INSPECTIONS.get(self.day, lambda: next_inspections(self.rows(), self.day), self.trail)
        own = set(rows.as_of(self.day).order_by().values_list("pk", flat=True))  # type: ignore[attr-defined]
        return [inspection for inspection in every if inspection.record in own]

    def is_pressing(self, item: Inspection) -> bool:
        return item.due_on <= min(self.day + timedelta(days=MONTH), item.company_until)

    def url_of(self, row: Inspection) -> str:
        return row.url

    def task(self, row: Inspection) -> Task:
        state = ("waiting", "期限超過") if row.due_on < self.day else ("waiting", "期限間近")
        why = f"前回の検査：{format_date(row.last_on)}" if row.last_on else "検査の記録がまだありません"
        detail = f"{row.department}　{row.partner}　{why}"
        case = case_key(models.OutsourcingVersion, row.record)
        return self.line(row, state=state, detail=detail, step_url=row.add_url, case=case)

    def dates(self, row: Inspection) -> Iterator[Due]:
        return self.entry(row, departments=[row.department], identity=f"outsourcing {row.outsourcing}")
