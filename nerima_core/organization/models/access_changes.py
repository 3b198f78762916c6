"""権限の変更: who gave whom access to requests and incidents, or to another person's account."""

from django.core.serializers.json import DjangoJSONEncoder
from django.db import models
from django.urls import reverse

from nerima_core.history.models import TrackedWrites, trail
from nerima_core.organization.models.users import User


class AccessChangeKind(models.TextChoices):
    """What changes."""

    ROLE = "role", "役割"
    PASSWORD = "password", "パスワードの設定"
    SECOND_FACTOR = "second_factor", "二段階認証の登録の削除"
    LOCAL = "local", "このシステムのパスワードへの切替え"
    DIRECTORY = "directory", "認証基盤でのログインへの切替え"


class AccessChangeStatus(models.TextChoices):
    """A request waits, and is approved or rejected; what has taken effect has a row of its own."""

    PENDING = "pending", "承認待ち"
    APPROVED = "approved", "承認"
    REJECTED = "rejected", "却下"
    DONE = "done", "実施済"


class AccessChange(TrackedWrites):
    """権限の変更: one that was made, or the request for one."""

    kind = models.CharField("種類", max_length=14, choices=AccessChangeKind)
    status = models.CharField("状態", max_length=10, choices=AccessChangeStatus, default=AccessChangeStatus.DONE)
    user = models.ForeignKey(User, models.PROTECT, related_name="+", verbose_name="対象者")
    actor = models.ForeignKey(User, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="操作者")
    summary = models.TextField("内容")
    reason = models.TextField("理由")
    created_at = models.DateTimeField("日時", auto_now_add=True)
    # Of a request for a role: the assignment's columns as they shall be.
    assignment = models.JSONField("申請した担当", default=dict, blank=True, encoder=DjangoJSONEncoder)
    # Of a request for a password: its hash until the decision. Neither the trail nor an export holds it.
    password = models.CharField("申請したパスワード", max_length=128, blank=True, editable=False)
    # Requests that were made in one step are decided in one.
    batch = models.UUIDField("一括の申請", null=True, blank=True, editable=False)

    history = trail(excluded_fields=["password"])

    class Meta:
        verbose_name = "権限の変更"
        verbose_name_plural = "権限の変更"
        ordering = ["-pk"]

    def __str__(self) -> str:
        return f"{self.user.name}：{self.summary}"

    def get_absolute_url(self) -> str:
        return reverse("access_change_list")

    @property
    def actor_label(self) -> str:
        """Who did it, or asks for it."""
        return self.actor.name if self.actor else "システム（サーバーのコマンド）"

    @property
    def pending_message(self) -> str:
        """What the administrator who asked for it is told."""
        return f"{self.summary}を申請しました。他の管理者が承認すると有効になります。"
