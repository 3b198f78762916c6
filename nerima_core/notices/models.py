"""お知らせと背景処理: what the application tells people, and the long work that it does for them."""

from typing import Self

from django.core.serializers.json import DjangoJSONEncoder
from django.db import models
from django.db.models import F, Q

from nerima_core.notices.mail_text import GENERIC, Mailable, mailable
from nerima_core.organization.scoping import PersonScoped


class JobState(models.TextChoices):
    """処理の状態."""

    WAITING = "waiting", "順番待ち"
    RUNNING = "running", "処理中"
    DONE = "done", "完了"
    FAILED = "failed", "失敗"
    INTERRUPTED = "interrupted", "中断"
    CANCELLED = "cancelled", "取消し"


UNFINISHED = frozenset({JobState.WAITING, JobState.RUNNING})
SETTLED = frozenset({JobState.DONE, JobState.CANCELLED})  # nobody need look at it


class JobQuerySet(models.QuerySet["Job"]):
    """Rows of jobs."""

    def unsettled(self) -> Self:
        """What waits, runs, failed or broke off, with its owner: first what has not ended, then the newest end."""
        rows = self.exclude(state__in=SETTLED).select_related("owner")
        return rows.order_by(F("finished_at").desc(nulls_first=True), "pk")


class Job(PersonScoped, models.Model):
    """背景処理: long work that the worker does for its owner.

    Not tracked: it says of itself who began what and when it ended; what the work writes has its own history.
    On SQLite `done` and `total` stand in a file while it runs (notices.life.files), and here once it has ended.
    """

    owner = models.ForeignKey("organization.User", models.PROTECT, related_name="jobs", verbose_name="依頼者")
    kind = models.CharField("種類", max_length=60)
    title = models.CharField("処理の内容", max_length=200)
    arguments = models.JSONField("引数", default=dict, blank=True, encoder=DjangoJSONEncoder)
    state = models.CharField("状態", max_length=12, choices=JobState, default=JobState.WAITING)
    tries = models.PositiveSmallIntegerField("実行回数", default=0)
    done = models.PositiveIntegerField("処理済みの件数", default=0)
    total = models.PositiveIntegerField("総件数", default=0)
    message = models.TextField("結果", blank=True)
    # [{"item": …, "reason": …}]: what could not be done although the rest went on.
    failures = models.JSONField("処理できなかった項目", default=list, blank=True)
    result_url = models.CharField("結果の場所", max_length=500, blank=True)
    created_at = models.DateTimeField("依頼日時", auto_now_add=True)
    started_at = models.DateTimeField("開始日時", null=True, blank=True)
    finished_at = models.DateTimeField("終了日時", null=True, blank=True)

    objects = JobQuerySet.as_manager()

    class Meta:
        verbose_name = "一括処理"
        verbose_name_plural = "一括処理"
        ordering = ["-pk"]
        constraints = [
            models.CheckConstraint(
                name="job_end_fits_its_state",
                condition=Q(state__in=sorted(UNFINISHED)) ^ Q(finished_at__isnull=False),
            ),
            models.CheckConstraint(name="job_done_within_total", condition=Q(done__lte=F("total"))),
        ]

    def __str__(self) -> str:
        return self.title

    @property
    def is_unfinished(self) -> bool:
        """Whether it waits or runs."""
        return self.state in UNFINISHED


class Notice(PersonScoped, models.Model):
    """お知らせ: one line to one person, and where it leads.

    Not tracked: what it tells of has its own history.
    """

    PERSON = "user"
    QUOTE = "＞ "  # begins a line of typed words

    user = models.ForeignKey("organization.User", models.PROTECT, related_name="notices", verbose_name="宛先")
    text = models.TextField("内容")
    mail_text = models.TextField("メールの本文", default=GENERIC)  # without typed words; see notices.mail_text
    url = models.CharField("場所", max_length=500, blank=True)
    created_at = models.DateTimeField("日時", auto_now_add=True)
    read_at = models.DateTimeField("確認日時", null=True, blank=True)
    awaits_digest = models.BooleanField("まとめメールの送信待ち", default=False)
    tasks = models.TextField("依頼している要対応", blank=True, default="")  # `task_key`s, separated by spaces

    class Meta:
        verbose_name = "お知らせ"
        verbose_name_plural = "お知らせ"
        ordering = ["-pk"]
        indexes = [
            # Asked with every page, for the figure in the top bar.
            models.Index(name="notice_unread", fields=["user"], condition=Q(read_at__isnull=True)),
            models.Index(name="notice_awaits_digest", fields=["user"], condition=Q(awaits_digest=True)),
        ]

    def __str__(self) -> str:
        return self.text

    @classmethod
    def quoting(cls, text: str, typed: str) -> str:
        """Declare `text` mailable, and add the `typed` words below it as lines that no mail has."""
        quoted = "\n".join([text, *(cls.QUOTE + line for line in typed.splitlines())])
        return mailable(quoted, in_mail=text.in_mail if isinstance(text, Mailable) else text)

    @staticmethod
    def task_key(code: str, row: models.Model) -> str:
        """Names the task that the source with this code has for `row`."""
        return f"{code}:{row._meta.model_name}:{row.pk}"


class Reminder(models.Model):
    """通知済みの記録: a reminder that a user had or did not need, as a digest (nerima_core/web/tasks/reminders.py).

    Not tracked: it only keeps a notice from being sent twice. It is kept while its task is open, and until its day.
    """

    UPGRADE = "upgrade"  # a key of a user who was there before an upgrade; its day is that of the upgrade

    user = models.ForeignKey("organization.User", models.CASCADE, related_name="+", db_index=False, verbose_name="宛先")
    key = models.CharField("照合値", max_length=32)
    kept_until = models.DateField("保存する最終日")

    class Meta:
        verbose_name = "通知済みの記録"
        verbose_name_plural = "通知済みの記録"
        constraints = [models.UniqueConstraint(name="reminder_once", fields=["user", "key"])]

    def __str__(self) -> str:
        return self.key
