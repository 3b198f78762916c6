"""処理の状況とお知らせのページ."""

from collections.abc import Iterable
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.template.defaultfilters import linebreaksbr
from django.urls import reverse
from django.utils import timezone
from django.utils.safestring import SafeString
from django.views.decorators.http import require_GET, require_POST

from nerima_core.common.paging import ListPage
from nerima_core.common.templatetags.ui import chip
from nerima_core.common.views import htmx_redirect, local_url
from nerima_core.notices import jobs, presenting, queue, services
from nerima_core.notices.former_posts import with_readable_text
from nerima_core.notices.forms import ChooseMailForm
from nerima_core.notices.models import Job, Notice
from nerima_core.organization import rules
from nerima_core.web.columns import NUMBER, Column
from nerima_core.web.lists import ListView
from nerima_core.web.routes import link_to
from nerima_core.web.service_views import ServiceFormView


def _state_cell(row: presenting.JobRow) -> SafeString:
    return chip(row.words, row.look, row.icon)


def _failures_cell(row: presenting.JobRow) -> str:
    return f" {chip('一部未完了', 'warn', 'alert')}" if row.job.failures else ""


class JobListView(ListView):
    """One's own jobs."""

    title = "一括処理の状況"
    caption = "依頼した処理、新しい順"
    columns = [
        Column("処理", "job.title", link=link_to("view_job", "job.pk")),
        Column("依頼", "job.created_at", "num"),
        Column("終了", "job.finished_at", "num"),
        Column("件数", "figures", NUMBER),
        Column("状態", "words", html=_state_cell, below=_failures_cell),
    ]
    exportable = False

    def get_queryset(self) -> Any:
        return Job.objects.filter(owner=self.user)

    def present(self, rows: Iterable[Job]) -> Iterable[presenting.JobRow]:
        return map(presenting.job_row, rows)

    def get_empty(self) -> dict[str, str]:
        why = "取込みや一括印刷など、時間のかかる処理の進行状況を確認できます。"
        return {"title": "依頼した処理はありません", "why": why, "url": reverse("home"), "action": "ホームへ"}


@require_GET
def view_job(request: HttpRequest, pk: int) -> HttpResponse:
    """処理の状況, of one job; asked again every second while it lasts (the fragment alone)."""
    job = rules.find(Job.objects.select_related("owner"), request.user, "view_job", pk=pk)
    page = presenting.job_page(request.user, job, said=request.GET.get("said", ""))
    template = "notices/_job.html" if request.htmx else "notices/job.html"
    return render(request, template, {"page": page})


class WorkQueueView(JobListView):
    """What waits, runs or failed, of everybody; title, message and result of a job are its owner's and not shown."""

    template_name = "notices/work_queue.html"
    title = "全利用者の一括処理"
    caption = "待機中、処理中および失敗した処理"
    columns = [
        Column("番号", lambda row: str(row.job.pk), NUMBER, expression="pk"),
        Column("処理", lambda row: jobs.name_of(row.job), is_main=True),
        Column("依頼者", "job.owner.name"),
        Column("依頼", "job.created_at", "num"),
        Column("開始", "job.started_at", "num"),
        Column("終了", "job.finished_at", "num"),
        Column("件数", "figures", NUMBER),
        Column("実行回数", "job.tries", NUMBER),
        Column("状態", "words", html=_state_cell),
    ]

    def get_queryset(self) -> Any:
        return Job.objects.unsettled()

    def get_empty(self) -> dict[str, str]:
        title = "待機中の処理、失敗した処理はありません"
        return {"title": title, "url": reverse("system_state"), "action": "稼働状況へ"}

    def page_context(self, page: ListPage) -> dict[str, Any]:
        return {"entries": queue.standing()}


@require_POST
def cancel_job(request: HttpRequest, pk: int) -> HttpResponse:
    """取消し: leads back to the job."""
    job = rules.find(Job.objects.all(), request.user, "cancel_job", pk=pk)
    jobs.cancel(job, actor=request.user)
    messages.success(request, "処理を取り消しました。")
    return htmx_redirect(request, "view_job", pk=pk)


@require_POST
def restart_job(request: HttpRequest, pk: int) -> HttpResponse:
    """やり直し: leads back to the job."""
    job = rules.find(Job.objects.all(), request.user, "restart_job", pk=pk)
    jobs.restart(job, actor=request.user)
    messages.success(request, "再実行を受け付けました。")
    return htmx_redirect(request, "view_job", pk=pk)


class NoticeListView(ListView):
    template_name = "notices/notice_list.html"
    title = "お知らせ"
    caption = "お知らせ、新しい順"
    queryset = Notice.objects.all()
    columns = [
        Column("お知らせ", "readable_text", html=lambda row: linebreaksbr(row.readable_text)),
        Column("日時", "created_at", "num"),
        Column(
            "状態",
            lambda row: "確認済" if row.read_at else "未読",
            html=lambda row: chip("確認済") if row.read_at else chip("未読", "wait", "bell"),
        ),
    ]
    exportable = False

    def get_queryset(self) -> Any:
        return with_readable_text(super().get_queryset(), self.user)

    def get_empty(self) -> dict[str, str]:
        return {"url": reverse("home"), "action": "ホームへ"}

    def page_context(self, page: ListPage) -> dict[str, Any]:
        return {"unread": self.user.unread_notices}


@require_POST
def read_notice(request: HttpRequest, pk: int) -> HttpResponse:
    """お知らせの確認: leads to what it tells of, else back to the list."""
    notice = rules.find(Notice.objects.all(), request.user, "read_notice", pk=pk)
    services.read_notice(notice, actor=request.user, at=timezone.now())
    return htmx_redirect(request, local_url(notice.url) or "notice_list")


class ReadAllNoticesView(NoticeListView):
    """すべてのお知らせの確認; whom a new sign-in leads here finds the list."""

    def post(self, request: HttpRequest) -> HttpResponse:
        count = services.read_all_notices(actor=self.user, at=timezone.now())
        messages.success(request, f"お知らせ{count:,}件を確認済みにしました。")
        return htmx_redirect(request, "notice_list")


class ChooseMailView(ServiceFormView):
    form_class = ChooseMailForm
    service = services.choose_mail
    template_name = "notices/choose_mail.html"
    success_message = "メールの受信設定を保存しました。"
    success_url = "notice_list"

    def get_initial(self) -> dict[str, Any]:
        return {"timing": self.user.mail_timing}
