"""Models that record access changes (権限の変更).

They show who gave whom access to disclosure requests and incidents, or to another person's account.
"""

from django.core.serializers.json import DjangoJSONEncoder
from django.db import models
from django.urls import reverse

from nerima_core.history.models import TrackedWrites, trail
from nerima_core.organization.models.users import User


class AccessChangeKind(models.TextChoices):
    """What an access change affects: a role, a password, two-factor authentication or the sign-in method."""

    ROLE = "role", "役割"
    PASSWORD = "password", "パスワードの設定"
    SECOND_FACTOR = "second_factor", "二段階認証の登録の削除"
    LOCAL = "local", "このシステムのパスワードへの切替え"
    DIRECTORY = "directory", "認証基盤でのログインへの切替え"


class AccessChangeStatus(models.TextChoices):
    """The status of an access change.

    A request goes from PENDING to APPROVED or REJECTED. A change that has taken effect gets a separate DONE row.
    """

    PENDING = "pending", "承認待ち"
    APPROVED = "approved", "承認"
    REJECTED = "rejected", "却下"
    DONE = "done", "実施済"


class AccessChange(TrackedWrites):
    """A change to a user's role or credentials (権限の変更), or a request for such a change."""

    kind = models.CharField("種類", max_length=14, choices=AccessChangeKind)
    status = models.CharField("状態", max_length=10, choices=AccessChangeStatus, default=AccessChangeStatus.DONE)
    user = models.ForeignKey(User, models.PROTECT, related_name="+", verbose_name="対象者")
    actor = models.ForeignKey(User, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="操作者")
    summary = models.TextField("内容")
    reason = models.TextField("理由")
    created_at = models.DateTimeField("日時", auto_now_add=True)
    # For a role request: the requested field values of the Assignment.
    assignment = models.JSONField("申請した担当", default=dict, blank=True, encoder=DjangoJSONEncoder)
    # For a password request: the hash, kept until the decision. It is left out of the audit trail and exports.
    password = models.CharField("申請したパスワード", max_length=128, blank=True, editable=False)
    # Shared by requests that were made together, so that they are also decided together.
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
        """The name of the user who made or requested the change, or a label for the system."""
        return self.actor.name if self.actor else "システム（サーバーのコマンド）"

    @property
    def pending_message(self) -> str:
        """The message telling the requesting administrator that another administrator must approve the change."""
        return f"{self.summary}を申請しました。他の管理者が承認すると有効になります。"
