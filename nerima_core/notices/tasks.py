"""What the worker is asked to do, one function for each kind of entry in its queue.

What raises is tried again, later and later (notices.queue). The queue stores each task by its dotted path, so
the tasks stay in this module. Whoever enqueues them imports it; it imports none of them. A mail's task returns the
address that it reached, which ends an earlier refusal of that address.
"""

import logging

from django.conf import settings
from django.tasks import TaskContext, task
from django.urls import reverse

from nerima_core.notices import mail_filters
from nerima_core.notices.delivery import Undelivered, deliver
from nerima_core.notices.models import Notice
from nerima_core.notices.signals import chore_due, hour_due, job_due, night_due
from nerima_core.notices.subjects import subject_of
from nerima_core.notices.workers import queues
from nerima_core.organization.models import User

logger = logging.getLogger("notices.tasks")

SUBJECT_START = "［個人情報保護 台帳と審議］"


@task()
def run_job(job_pk: int) -> None:
    """背景処理."""
    job_due.send(sender=None, job_pk=job_pk)


@task()
def run_nightly() -> None:
    """毎晩の仕事."""
    night_due.send(sender=None)


@task()
def run_hourly(is_start: bool = False) -> None:
    """毎時の確認."""
    hour_due.send(sender=None, is_start=is_start)


@task()
def run_chore(name: str) -> None:
    """定期処理の再実行."""
    chore_due.send(sender=None, name=name)


@task(takes_context=True, queue_name=queues.MAIL)
def send_text(context: TaskContext, address: str, subject: str, text: str) -> str:
    """お知らせではないメール."""
    owners = User.objects.filter(email=address)
    if owners and not any(owner.is_in_service for owner in owners):  # they have left since it was queued
        return ""
    return _mail(context, address, subject, text, what=f"a mail ({subject})")


@task(takes_context=True, queue_name=queues.MAIL)
def send_notice(context: TaskContext, notice_pk: int) -> str:
    """お知らせのメール; whatever becomes of it, the notice stays in the application."""
    notice = Notice.objects.select_related("user").get(pk=notice_pk)
    if not mail_filters.allow(notice.url):
        return ""
    lines = [notice.mail_text]
    if address := _address(notice.url):
        lines += ["", address]
    return _send(context, notice.user, subject_of(notice.mail_text), lines, f"notice {notice.pk}")


@task(takes_context=True, queue_name=queues.MAIL)
def send_digest(context: TaskContext, person: int, notices: list[int]) -> str:
    """まとめメール to one person: of `notices` what is not read yet."""
    unread = list(Notice.objects.filter(pk__in=notices, read_at__isnull=True).order_by("pk"))
    unread = [notice for notice in unread if mail_filters.allow(notice.url)]
    if not unread:
        return ""
    lines = [f"未確認のお知らせが{len(unread):,}件あります。", ""]
    for notice in unread:
        lines += [f"・{notice.mail_text}", *filter(None, [_address(notice.url)]), ""]
    lines.append(
        "このメールは、1日1回まとめてお送りしています。受信方法は、「お知らせ」の「メールの受信設定」で変更できます。"
    )
    lines += filter(None, [_address(reverse("choose_mail"))])
    subject = f"お知らせが{len(unread):,}件あります"
    return _send(context, User.objects.get(pk=person), subject, lines, f"the digest of user {person}")


def _address(url: str) -> str:
    """The whole address of a page, where the application knows its own."""
    return f"{settings.SITE_ADDRESS}{url}" if url and settings.SITE_ADDRESS else ""


def _send(context: TaskContext, user: User, subject: str, lines: list[str], what: str) -> str:
    """Send `lines` to `user`, unless the address was taken away since, or the person has left."""
    if not user.email or user.is_shut_out or not user.assignments_today:
        return ""
    return _mail(context, user.email, subject, "\n".join([f"{user.name} さん", "", *lines]), what=what)


def _mail(context: TaskContext, address: str, subject: str, text: str, *, what: str) -> str:
    try:
        deliver(address, f"{SUBJECT_START}{subject}", text, key=context.task_result.id)
    except OSError, Undelivered:  # smtplib's errors are of the first class
        logger.exception("%s could not be mailed", what)
        raise
    return address
