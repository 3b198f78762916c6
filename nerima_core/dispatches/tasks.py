"""Home page tasks for outgoing documents that await approval, issue or sending.

A task never quotes a comment, because comments may be encrypted.
"""

from dataclasses import replace
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse

from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds
from nerima_core.dispatches.approval_bundles import FOLLOWS_LEAD
from nerima_core.dispatches.models import HAS_LAPSED, IN_FORCE, LAPSED, Approval, ApprovalPolicy, Dispatch, Status
from nerima_core.dispatches.register import cancellation_labels
from nerima_core.dispatches.steps import LAPSED_NOTE
from nerima_core.organization.models import Role
from nerima_core.web.tasks import Priority, Task, TaskSource, register
from nerima_core.web.tasks.keys import approval_key, case_key, paper_key

_VERBS = {
    "書類を確認": "書類を見直す",
    "作成": "訂正・再送の書類を作成する",
    "発出": "書類を発出する",
    "公開": "書類を公開する",
    "再送": "返戻された書類を再送する",
    "送付を登録": "書類を送付する",
    "決裁を記録": "事後の決裁を記録する",
}
_IS_REISSUE = Q(kind=OuterRef("kind"), row=OuterRef("row"), approval__in=(Approval.APPROVED, Approval.RETURNED))
# An unsent paper that is known to be wrong must not go out, so its correction takes over its task.
_IS_BEING_CORRECTED = Exists(Dispatch.objects.filter(Q(replaces=OuterRef("pk")) | _IS_REISSUE, status=Status.DRAFT))


class Dispatches(TaskSource):
    counted_in, assumed_days, can_return = "dispatch_list", 1, True

    def tasks(self, items: list[Any]) -> list[Task]:
        marks = cancellation_labels(items)
        return [
            replace(self.task_of(row, marks.get(row.pk, "")), case=case_key(*kinds.of(row).case_of(row)))
            for row in items
        ]

    def task_of(self, row: Dispatch, mark: str) -> Task:
        raise NotImplementedError

    def outside_name(self, item: Dispatch) -> str:
        return kinds.of(item).notice_name(item)


@register
class PapersToApprove(Dispatches):
    code, title, order = "papers_to_approve", "決裁待ちの書類", 5
    priority = Priority.REVIEW
    verb, button = "書類を決裁する", "決裁"
    actions, related = ("approve_dispatch",), ["requested_by"]
    queryset = Dispatch.objects.to_approve().exclude(FOLLOWS_LEAD)

    def own_rows(self) -> QuerySet:
        return super().own_rows().exclude(requested_by=self.user)

    def read(self, rows: QuerySet) -> QuerySet:
        return super().read(rows.annotate(has_followers=Exists(Dispatch.objects.filter(lead=OuterRef("pk")))))

    def tasks(self, items: list[Any]) -> list[Task]:
        leads = [row.pk for row in items if row.has_followers]
        followers = Dispatch.objects.to_approve().filter(FOLLOWS_LEAD, lead__in=leads).order_by("pk")
        self.followers = list(followers.values_list("lead", "title")) if leads else []
        return super().tasks(items)

    def task_of(self, row: Dispatch, mark: str) -> Task:
        # A title is the document's name followed by its case, which the task already names.
        others = "、".join(title.partition("　")[0] for lead, title in self.followers if lead == row.pk)
        parts = [mark, others and f"併せて決裁：{others}"]
        parts += [f"起案：{row.requested_by}" if row.requested_by else "", "発出済（事後決裁）" * row.is_in_force]
        url = kinds.of(row).desk_url(row) or reverse("approve_dispatch", args=[row.pk])
        return Task(
            row.title, url, "　".join(filter(None, parts)), ("awaiting_head", "決裁待ち"), key=approval_key(row.pk)
        )


@register
class PapersToSend(Dispatches):
    code, title, order = "papers_to_send", "発出・送付を待つ書類", 6
    actions = ("record_sending",)
    queryset = Dispatch.objects.filter(
        Q(status=Status.DRAFT, approval=Approval.APPROVED)
        | Q(status__in=(Status.DRAFT, *IN_FORCE), approval__in=(Approval.RETURNED, Approval.OWED))
        | Q(~_IS_BEING_CORRECTED, status=Status.ISSUED)
        | Q(status=Status.DRAFT, approval="", replaces__status=Status.ISSUED)
        | HAS_LAPSED
    ).exclude(FOLLOWS_LEAD, status=Status.DRAFT)
    is_personal = False

    def rows(self) -> QuerySet:
        rows = super().rows()
        for kind in kinds.every():
            rows = rows.exclude(kind=kind.code, row__in=kind.held_back().values("pk"))
        for enclosures in kinds.ENCLOSURES:
            rows = rows.exclude(pk__in=enclosures().values("pk"))
        return rows

    def own_rows(self) -> QuerySet:
        """Limit the rows to the documents of the user's current departments, or of no department.

        The office may help with the secretariat's documents, but they are not the office's own tasks.
        """
        return super().own_rows().filter(Q(department__in=self.user.department_ids_today) | Q(department=None))

    def task_of(self, row: Dispatch, mark: str) -> Task:
        desk = kinds.of(row).desk_url(row)
        if row.approval == Approval.RETURNED:
            state = ("returned", "差戻し")
            button = "書類を確認"
            url = desk or row.get_absolute_url()
        elif row.status == Status.DRAFT and not row.approval:
            state = ("draft", "下書き")
            button = "作成"
            url = desk or row.get_absolute_url()
        elif row.status == Status.DRAFT:
            state = ("decided", "決裁済")
            button = kinds.of(row).issue_label
            url = desk or kinds.of(row).issue_url(row)
        elif row.is_returned:
            state, button, url = ("returned", "返戻"), "再送", row.get_absolute_url()
        elif row.status == Status.ISSUED:
            state = ("waiting", "未送付")
            button = "送付を登録"
            url = desk or reverse("record_sending", args=[row.pk])
        else:
            state, button, url = ("waiting", "事後決裁"), "決裁を記録", reverse("record_approval", args=[row.pk])
        key = self.key_of(row) if row.is_returned else paper_key(row.pk)
        if mark or row.stage == LAPSED:
            # use this source's own key, because the case's task source does not cover this state
            key = self.key_of(row)
            state = ("returned", "要確認" if mark else "決裁無効")
            button = "書類を確認"
            url = row.get_absolute_url()
            mark = mark or LAPSED_NOTE
        task = Task(row.title, url, mark, state, button=button, verb=_VERBS[button], key=key)
        if row.stage == Approval.APPROVED and not mark and row.paper_day > self.day:
            detail = f"書類の日付（{format_date(row.paper_day)}）から発出できます。"
            return replace(task, detail=detail, not_before=row.paper_day)
        return task


@register
class PolicyToChoose(TaskSource):
    code, title, order = "approval_policy", "決裁の方法の設定", 200
    verb, button, assumed_days = "決裁の方法を選択する", "設定", 7
    actions, roles, counted_in = ("edit_reference",), [Role.OFFICE], "master_list"
    queryset = ApprovalPolicy.objects.filter(mode="")
    is_personal = False

    def task(self, row: ApprovalPolicy) -> Task:
        url = reverse("create_master", args=["approval-policy"])
        return Task("決裁の方法", url, "選択するまで、書類は決裁なしで発出されます。", ("waiting", "未選択"))
