"""What waits of outgoing papers. A line never quotes a comment, which may be encrypted."""

from typing import Any

from django.db.models import Q, QuerySet
from django.urls import reverse

from dispatches.models import IN_FORCE, Approval, ApprovalPolicy, Dispatch, Status
from dispatches.register import marks_of
from organization.models import Role
from web.tasks import Task, TaskSource, register


class Dispatches(TaskSource):
    counted_in, assumed_days, limit, can_return = "dispatch_list", 1, None, True

    def tasks(self, items: list[Any]) -> list[Task]:
        marks = marks_of(items)
        return [self.task_of(row, marks.get(row.pk, "")) for row in items]

    def task_of(self, row: Dispatch, mark: str) -> Task:
        raise NotImplementedError


@register
class PapersToApprove(Dispatches):
    code, title, order = "papers_to_approve", "決裁待ちの書類", 5
    actions, related, button = ("approve_dispatch",), ["requested_by"], "決裁"
    queryset = Dispatch.objects.to_approve()

    def own_rows(self) -> QuerySet:
        return super().own_rows().exclude(requested_by=self.user)

    def task_of(self, row: Dispatch, mark: str) -> Task:
        parts = [mark, f"起案：{row.requested_by}" if row.requested_by else "", "発出済（事後決裁）" * row.is_in_force]
        url = row.paper_kind.desk_url(row) or reverse("approve_dispatch", args=[row.pk])
        return Task(row.title, url, "　".join(filter(None, parts)), ("awaiting_head", "決裁待ち"))


@register
class PapersToSend(Dispatches):
    code, title, order = "papers_to_send", "発出・送付を待つ書類", 6
    actions = ("record_sending",)
    queryset = Dispatch.objects.filter(
        Q(status=Status.DRAFT, approval=Approval.APPROVED)
        | Q(status__in=(Status.DRAFT, *IN_FORCE), approval__in=(Approval.RETURNED, Approval.OWED))
        | Q(status=Status.ISSUED)
        | Q(status=Status.DRAFT, approval="") & ~Q(digest="")  # its approval has lapsed
    )

    def own_rows(self) -> QuerySet:
        """The office may help the secretariat out, whose papers do not wait for it."""
        return super().own_rows().filter(Q(department__in=self.user.department_ids_today) | Q(department=None))

    def task_of(self, row: Dispatch, mark: str) -> Task:
        desk = row.paper_kind.desk_url(row)
        if row.approval == Approval.RETURNED:
            state, button, url = ("returned", "差戻し"), "確認", desk or row.get_absolute_url()
        elif row.status == Status.DRAFT:
            state, button, url = ("decided", "決裁済"), "発出", desk or row.paper_kind.issue_url(row)
        elif row.is_returned:
            state, button, url = ("returned", "返戻"), "再送", row.get_absolute_url()
        elif row.status == Status.ISSUED:
            state, button, url = ("waiting", "未送付"), "送付を登録", reverse("record_sending", args=[row.pk])
        else:
            state, button, url = ("waiting", "事後決裁"), "決裁を記録", reverse("record_approval", args=[row.pk])
        if mark or row.stage == Status.DRAFT:
            state, button, url = ("returned", "要確認" if mark else "決裁無効"), "確認", row.get_absolute_url()
        return Task(row.title, url, mark, state, button=button)


@register
class PolicyToChoose(TaskSource):
    code, title, order = "approval_policy", "決裁の方法の設定", 200
    actions, roles, counted_in, button = ("edit_reference",), [Role.OFFICE], "master_list", "設定"
    queryset = ApprovalPolicy.objects.filter(mode="")

    def task(self, row: ApprovalPolicy) -> Task:
        url = reverse("create_master", args=["approval-policy"])
        return Task(
            "決裁の方法を選択してください", url, "選択するまで、書類は決裁なしで発出されます。", ("waiting", "未選択")
        )
