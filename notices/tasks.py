"""What the worker is asked to do, one function for each kind of entry in its queue.

What raises is tried again, later and later (notices.queue). The queue stores each task by its dotted path, so
the tasks stay in this module. Whoever enqueues them imports it; it imports none of them.
"""

import logging

from django.conf import settings
from django.core.mail import send_mail
from django.urls import reverse
from django_tasks import task

from notices.models import Notice
from notices.signals import chore_due, hour_due, job_due, night_due
from organization.models import User

logger = logging.getLogger(__name__)

SUBJECT_START, SUBJECT_LENGTH = "［個人情報保護 台帳と審議］", 60


@task()
def run_job(job_pk: int) -> None:
    """背景処理."""
    job_due.send(sender=None, job_pk=job_pk)


@task()
def run_nightly() -> None:
    """毎晩の仕事."""
    night_due.send(sender=None)


@task()
def run_hourly() -> None:
    """毎時の確認."""
    hour_due.send(sender=None)


@task()
def run_chore(name: str) -> None:
    """定期処理の再実行."""
    chore_due.send(sender=None, name=name)


@task()
def send_text(address: str, subject: str, text: str) -> None:
    """お知らせではないメール."""
    _mail(address, subject, text, what=f"a mail ({subject})")


@task()
def send_notice(notice_pk: int) -> None:
    """お知らせのメール; whatever becomes of it, the notice stays in the application."""
    notice = Notice.objects.select_related("user").get(pk=notice_pk)
    lines = [notice.text]
    if address := _address(notice.url):
        lines += ["", address]
    _send(notice.user, " ".join(notice.text.split())[:SUBJECT_LENGTH], lines, f"notice {notice.pk}")


@task()
def send_digest(person: int, notices: list[int]) -> None:
    """まとめメール to one person: of `notices` what is not read yet."""
    unread = list(Notice.objects.filter(pk__in=notices, read_at__isnull=True).order_by("pk"))
    if not unread:
        return
    lines = [f"未確認のお知らせが{len(unread):,}件あります。", ""]
    for notice in unread:
        lines += [f"・{notice.text}", *filter(None, [_address(notice.url)]), ""]
    lines.append(
        "このメールは、1日1回まとめてお送りしています。受信方法は、「お知らせ」の「メールの受信設定」で変更できます。"
    )
    lines += filter(None, [_address(reverse("choose_mail"))])
    _send(User.objects.get(pk=person), f"お知らせが{len(unread):,}件あります", lines, f"the digest of user {person}")


def _address(url: str) -> str:
    """The whole address of a page, where the application knows its own."""
    return f"{settings.SITE_ADDRESS}{url}" if url and settings.SITE_ADDRESS else ""


def _send(user: User, subject: str, lines: list[str], what: str) -> None:
    """Send `lines` to `user`, unless the address was taken away since, or the person has left."""
    if not user.email or not user.assignments_today:
        return
    _mail(user.email, subject, "\n".join([f"{user.name} さん", "", *lines]), what=what)


def _mail(address: str, subject: str, text: str, *, what: str) -> None:
    try:
        send_mail(f"{SUBJECT_START}{subject}", text, None, [address])
    except OSError:  # smtplib's refusals are among them
        logger.exception("%s could not be mailed", what)
        raise
