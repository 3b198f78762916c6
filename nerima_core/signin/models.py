"""ログインの表: sessions with their person, and of which roles the ward asks a second factor."""

from typing import Any

from django.conf import settings
from django.contrib.sessions.base_session import AbstractBaseSession
from django.db import models
from django.db.models import F
from django.utils.module_loading import import_string

from nerima_core.history import casekeys
from nerima_core.history.models import TrackedModel
from nerima_core.history.periods import PeriodQuerySet, period_is_not_empty
from nerima_core.organization.models import User
from nerima_core.organization.roles import STAFF_ROLE_CHOICES


class Session(AbstractBaseSession):
    """ログイン中の端末: a browser's session; empty of a person until somebody signs in."""

    user = models.ForeignKey(User, models.CASCADE, null=True, related_name="sessions", verbose_name="利用者")

    class Meta:
        verbose_name = "ログイン中の端末"
        verbose_name_plural = "ログイン中の端末"

    @classmethod
    def get_session_store_class(cls) -> Any:
        """The store of the setting SESSION_ENGINE."""
        return import_string(f"{settings.SESSION_ENGINE}.SessionStore")


class SharedNote(models.Model):
    """短い控え: what every host must know for some minutes (signin.caching)."""

    key = models.CharField("名前", max_length=250, primary_key=True)
    value = models.JSONField("値")
    ends_at = models.DateTimeField("期限", db_index=True)

    class Meta:
        verbose_name = "一時データ"
        verbose_name_plural = "一時データ"

    def __str__(self) -> str:
        return self.key


class FormBuffer(models.Model):
    """画面の書きかけ: what one person typed into one form and did not send (signin.buffering). Not tracked."""

    user = models.ForeignKey(User, models.CASCADE, related_name="+", verbose_name="利用者")
    form = models.CharField("画面", max_length=64)
    opening = models.CharField("画面の識別子", max_length=20)  # two tabs, or today and yesterday, each have their own
    sealed = models.TextField("入力中の内容（暗号文）")
    saved_at = models.DateTimeField("自動保存の時刻")

    class Meta:
        verbose_name = "入力画面の一時保存"
        verbose_name_plural = "入力画面の一時保存"
        constraints = [models.UniqueConstraint(name="formbuffer_one_an_opening", fields=["user", "opening"])]

    def __str__(self) -> str:
        return self.form

    @property
    def typed(self) -> str:
        """As the page sent it. Raises WardKeyMissing."""
        return casekeys.decrypt(self.sealed)


class SecondFactorRule(TrackedModel):
    """二段階認証の方針: from a day on, who holds this role signs in with a second factor too."""

    role = models.CharField("役割", max_length=12, choices=STAFF_ROLE_CHOICES)
    valid_from = models.DateField("適用開始日", null=True, blank=True, help_text="空欄の場合は、開始日を限定しません。")
    valid_to = models.DateField("適用終了日の翌日", null=True, blank=True)  # first day no longer in force
    basis = models.CharField("根拠", max_length=200, help_text="例：情報セキュリティ対策基準 第○条")

    objects = PeriodQuerySet.as_manager()

    class Meta:
        verbose_name = "二段階認証の方針"
        verbose_name_plural = "二段階認証の方針"
        ordering = ["role", F("valid_from").asc(nulls_first=True)]
        constraints = [period_is_not_empty("secondfactorrule")]

    def __str__(self) -> str:
        return f"{self.get_role_display()}：{self.basis}"
