"""Views for the yearly renewal (年度更新): a department's table of contracts, and a batch with its approval steps."""

from typing import Any

from django.db import transaction
from django.db.models import Model
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.utils import timezone
from django.utils.functional import cached_property

from nerima_core.common.text import parse_pk
from nerima_core.common.views import htmx_redirect
from nerima_core.history import changes
from nerima_core.history.errors import StalePage
from nerima_core.organization import rules
from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import heir_for, successors_on
from nerima_core.web.forms import ReasonForm
from nerima_core.web.paper_approvals import PaperApprovalMixin, sent_approval
from nerima_core.web.service_views import ActionView, ServiceFormView
from registry.filing.procedure.later_writes import Scope
from registry.filing.procedure.views import RemaindersMixin
from registry.records.contracts import yearly_contracts
from registry.records.contracts.forms.renewals import RenewalForm
from registry.records.contracts.services import renewals
from registry.records.contracts.services.renewal_effects import renewed_by
from registry.records.contracts.yearly_contracts import Contract
from registry.records.filings.views.base import filing_url
from registry.records.models import OutsourcingVersion, RecordVersion, RenewalBatch, RenewalLine, RenewalSheetLine
from registry.records.models.renewals import OPEN, BatchStatus, RenewalChoice, table_url
from registry.records.register import yearly_sheets
from registry.records.sheets.kinds import kind_of

BATCHES = RenewalBatch.objects.select_related("department__parent", "written_by", "approved_by")
MAX_ROWS = 900  # rows of five fields each, within DATA_UPLOAD_MAX_NUMBER_FIELDS
MAX_SHEET_ROWS = 100  # of three fields each; the rest follows after the approval
EARLIER_BATCHES_SHOWN = 10
_STEPS = ("request_renewal", "submit_renewal", "approve_renewal", "return_renewal", "withdraw_renewal", "undo_renewal")


class RenewContractsView(ServiceFormView):
    """The renewal table of one department's contracts.

    `?department=` selects one of the user's departments, or a department whose work it took over.
    """

    form_class = RenewalForm
    form_takes = {"contracts": "shown", "batch": "batch", "today": "today", "yearly_sheets": "sheets"}
    service = renewals.renew_contracts
    template_name = "records/renew_contracts.html"
    heading = "年度更新"
    context_object_name = "department"
    list_page = ("外部委託", "outsourcing_list")
    draft: OutsourcingVersion | None = None

    @cached_property
    def departments(self) -> list[Department]:
        rows = Department.objects.as_of(self.today).select_related("parent").order_by("pk")
        return list(rules.permitted(rows, self.user, "renew_contracts"))

    def get_object(self) -> Department:
        found = self.departments
        if asked := self.request.GET.get("department"):
            named = Department.objects.filter(pk=parse_pk(asked) or 0).first()
            found = [one for one in successors_on(named, self.today) if one in found] if named else []
        if not found:
            raise Http404
        return found[0]

    @property
    def subject(self) -> None:
        return None

    @cached_property
    def contracts(self) -> list[Contract]:
        return yearly_contracts.contracts_of(self.object, self.today)

    @cached_property
    def sheets(self) -> list[RecordVersion]:
        return yearly_sheets.sheets_of(self.object, self.today)[:MAX_SHEET_ROWS]

    @property
    def shown(self) -> list[Contract]:
        return self.contracts[:MAX_ROWS]

    @cached_property
    def batch(self) -> RenewalBatch | None:
        return yearly_contracts.open_batch(self.object, self.today)

    @cached_property
    def is_head(self) -> bool:
        heads = self.user.departments_of(rules.charges(self.user, "submit_renewal"))
        return self.object.pk in heads

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if self.batch and self.batch.status == BatchStatus.AWAITING_HEAD:
            return htmx_redirect(request, self.batch)
        return super().get(request, *args, **kwargs)

    @transaction.atomic
    def perform(self, form: Any) -> RenewalBatch:
        """Save the choices for the yearly contract renewal, then take the next step that the pressed button asks for.

        That step opens a contract's draft, requests approval, or approves as the head. Nothing is saved unless it
        succeeds too.
        """
        batch: RenewalBatch = super().perform(form)
        if form.opened:
            self.draft = renewals.draft_of(batch, form.opened)
        if self.draft or self.request.POST.get("then") != "next":
            return batch
        if self.is_head:
            return renewals.submit_renewal(batch, actor=self.user, on_paper=sent_approval(self.request))
        return renewals.request_renewal(batch, actor=self.user)

    def get_success_message(self, result: RenewalBatch) -> str:
        said = {BatchStatus.DRAFT: "保存しました。", BatchStatus.AWAITING_HEAD: "課長に承認を依頼しました。"}
        return said.get(BatchStatus(result.status), ApproveRenewalView.success_message)

    def get_next_url(self, result: RenewalBatch) -> Any:
        if self.draft:
            return f"{filing_url(self.user, self.draft.proposal)}?sheet=1"
        return result.table_url if result.status == BatchStatus.DRAFT else result

    def page_context(self, form: Any) -> dict[str, Any]:
        earlier = BATCHES.filter(department__in=self.user.department_ids_today).exclude(status__in=OPEN)
        return {
            "batch": self.batch,
            "rows": list(form.rows()),
            "sheet_rows": list(form.sheet_rows),
            "under_way": yearly_contracts.under_way(self.object, self.today),
            "left": len(self.contracts) - len(self.shown),
            "days": yearly_contracts.AHEAD.days,
            "others": [(one, table_url(one)) for one in self.departments if one != self.object],
            "earlier": rules.permitted(earlier, self.user, "view_renewalbatch").order_by("-pk")[:EARLIER_BATCHES_SHOWN],
        }


def view_renewalbatch(request: HttpRequest, pk: int) -> HttpResponse:
    """Show a renewal batch (年度更新) with its contracts and the actual or expected outcome for each."""
    user: Any = request.user
    batch: Any = rules.find(BATCHES, user, "view_renewalbatch", pk=pk)
    lines, today = yearly_contracts.marked_lines(batch), timezone.localdate()
    sheet_lines = yearly_sheets.marked_lines(batch)
    if batch.status in OPEN:
        department = heir_for(user, batch.department, today)
        yearly_contracts.set_exclusions(lines, department, today)
        yearly_sheets.set_exclusions(sheet_lines, department, today)
    coming = yearly_contracts.changes_of(lines, today) if batch.status in OPEN else {}
    all_lines: list[RenewalLine | RenewalSheetLine] = [*lines, *sheet_lines]
    renewed = (line for line in all_lines if line.choice == "renew" and not line.exclusion)
    starts = [line.starts_on for line in renewed if line.starts_on]
    outcomes = yearly_contracts.ineffective_line_reasons(lines)
    context = {
        "batch": batch,
        "lines": lines,
        "rows": [(line, coming.get(line.record_id), outcomes.get(line.pk)) for line in lines],
        "sheet_lines": [(line, kind_of(line.sheet), yearly_sheets.other_party(line.sheet)) for line in sheet_lines],
        "summary": renewals.summary(lines) + (f"（全体のうち{len(outcomes)}件は効力なし）" if outcomes else ""),
        "version": yearly_contracts.batch_version_token(batch, lines, coming),
        "is_late": any(day < (batch.approved_on or today) for day in starts),
        "may": rules.allowed(user, _STEPS, batch),
        "entries": changes.entries([batch]),
    }
    return render(request, "records/renewal.html", context)


class ApproveRenewalView(PaperApprovalMixin, ActionView):
    queryset = BATCHES
    service = renewals.approve_renewal
    success_message = "年度更新を承認しました。"

    @cached_property
    def lines(self) -> list[RenewalLine]:
        lines = yearly_contracts.marked_lines(self.object)
        yearly_contracts.set_exclusions(lines, heir_for(self.user, self.object.department, self.today), self.today)
        return lines

    def get_shown_rows(self) -> list[Model]:
        """Return the rows from which the renewed versions are made.

        They are the renewal batch, its contracts, their paired computer link (電算結合) records, and any drafts of
        changes.
        """
        sheets = [sheet for line in self.lines for sheet in (line.record, line.linkage) if sheet]
        drafts = [sheet for line in self.lines if line.draft for sheet in line.draft.proposal.records()]
        return [self.object, *sheets, *drafts, *(line.sheet for line in yearly_sheets.marked_lines(self.object))]

    def get_own_versions(self) -> dict[str, str]:
        return {"version": yearly_contracts.batch_version_token(self.object, self.lines)}

    def respond_stale(self, stale: StalePage) -> HttpResponse:
        """Reject the approval of a yearly contract renewal (年度更新) whose page is out of date, and list the changes.

        This adds the changes in which contracts are excluded and in their new sheets. Both are computed, so the audit
        trail does not contain them.
        """
        seen = {part.partition(".")[0]: part for part in self.request.POST.get("version", "").split("-")[1:]}
        coming, found = yearly_contracts.changes_of(self.lines, self.today), []
        for line in self.lines:
            if (was := seen.get(str(line.pk), "")) == yearly_contracts.line_version_token(line, coming):
                continue
            new = [(f"{line}　{one.label}", one.before, one.after) for one in coming.get(line.record_id, ())]
            if line.exclusion or was.isdigit():
                found.append((str(line), "対象", line.exclusion) if line.exclusion else (str(line), "対象外", "対象"))
            elif not new:
                found.append((str(line), "新しい記録票で変更", "現在の記録票のとおり"))
            found += new
        stale.changes = [*stale.changes, *(changes.Change(*one) for one in found)]
        return super().respond_stale(stale)

    def perform(self) -> Any:
        return self.call_service(version=self.request.POST.get("version", ""))


class RenewalStepView(ServiceFormView):
    queryset = BATCHES
    form_class = ReasonForm
    is_destructive = True


class ReturnRenewalView(RenewalStepView):
    service = renewals.return_renewal
    submit_label = "差戻し"
    explanation = "理由を添えて、課の担当に戻します。入力した内容は残ります。"
    success_message = "担当へ差し戻しました。"


class WithdrawRenewalView(RenewalStepView):
    service = renewals.withdraw_renewal
    submit_label = "取下げ"
    explanation = "この年度更新を取り下げます。記録票は変わらず、契約は年度更新の対象のままです。"
    success_message = "取り下げました。"


class UndoRenewalView(RemaindersMixin, RenewalStepView):
    service = renewals.undo_renewal
    submit_label = "承認の取消し"
    explanation = (
        "更新した記録票の効力は当初からなかったものとなり、年度更新は下書きに戻ります。"
        "受理前の変更の案件は下書きに戻り、終了の案件と、目的外利用・外部提供の更新の案件は取り下げます。"
        "受理済みの案件がある場合は、取り消せません。"
    )
    success_message = "承認を取り消しました。"

    @cached_property
    def line(self) -> RenewalLine | None:
        """The one contract, selected by `?line=`, whose yearly renewal is undone. None means the whole batch."""
        asked = self.request.GET.get("line")
        return None if asked is None else get_object_or_404(self.object.lines, pk=parse_pk(asked) or 0)

    def get_explanation(self) -> str:
        if self.line is None:
            return super().get_explanation()
        return (
            f"「{self.line}」の更新のみを取り消します。現在の記録票を変更・終了でき、改めて年度更新の対象になります。"
        )

    def get_scope(self) -> Scope:
        """Return the rows that undoing a yearly renewal affects: the batch and the record versions that it renewed."""
        rows = self.object.lines.select_related("proposal", "record", "linkage")
        lines = [self.line] if self.line else rows
        renewed = [line for line in lines if line.choice == RenewalChoice.RENEW]
        proposals = {line.proposal for line in renewed if line.proposal}
        records = [record for proposal in proposals for record in proposal.records()]
        return Scope([self.object, *(sheet for line in renewed for sheet in renewed_by(line, records))])

    def perform(self, form: Any) -> Any:
        if self.line is None:
            return super().perform(form)
        reason = form.cleaned_data["reason"]
        return renewals.undo_renewal_line(self.object, line=self.line.pk, reason=reason, actor=self.user)
