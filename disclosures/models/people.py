"""請求者: name and address, what proved them, and who read them; the number of the request is all that others see."""

from typing import Self

from django.db import models

from disclosures.models.reference import ProofKind
from disclosures.models.requests import AboutRequest, DisclosureRequest
from nerima_core.history.casekeys import CaseKey, WardKeyMissing
from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.history.optional_encryption import SealableCharField, SealableRow
from nerima_core.history.sealed import STAND_IN, SealedField
from nerima_core.history.soft_delete import SoftDeleteQuerySet


class RequesterIdentity(AboutRequest, TrackedModel):
    """請求者の氏名・住所: read only where somebody works on the request, and each look is written down."""

    case = models.OneToOneField(DisclosureRequest, models.PROTECT, related_name="identity", verbose_name="開示等請求")
    name = SealedField("氏名")
    kana = SealedField("フリガナ", blank=True)
    postcode = SealedField("郵便番号", blank=True)
    address = SealedField("住所または居所", longest=400)
    phone = SealedField("電話番号", blank=True)
    # Of whom a representative speaks.
    principal_name = SealedField("本人の氏名", blank=True)
    principal_address = SealedField("本人の住所または居所", blank=True, longest=400)
    # Of the person whose data is asked for, so never of a representative.
    birth_date = SealedField("本人の生年月日", blank=True, default="")

    class Meta:
        verbose_name = "請求者の氏名・住所"
        verbose_name_plural = "請求者の氏名・住所"

    def __str__(self) -> str:
        return f"{self.case.number}の請求者"


class LookQuerySet(TrackedQuerySet):
    """Reads of the looks."""

    def at_names(self) -> Self:
        """氏名・住所の閲覧."""
        return self.exclude(purpose="")

    def at_contents(self) -> Self:
        """請求の内容の閲覧."""
        return self.filter(purpose="")


class Look(AboutRequest, SealableRow):
    """請求者の閲覧: who read name and address, when and why; a row each time.

    Without a purpose: who had the pages of the request before them, with what is asked for; a row a day.
    """

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="looks", verbose_name="開示等請求")
    user = models.ForeignKey(
        "organization.User", models.PROTECT, null=True, related_name="+", verbose_name="閲覧者"
    )  # null: the system
    looked_at = models.DateTimeField("閲覧日時")
    purpose = SealableCharField("目的", max_length=200)

    objects = LookQuerySet.as_manager()

    class Meta:
        verbose_name = "請求者の閲覧"
        verbose_name_plural = "請求者の閲覧"
        ordering = ["-looked_at", "-pk"]

    def __str__(self) -> str:
        return f"{self.case.number}（{self.shown_purpose or self.what}）"

    @property
    def sealing_key(self) -> CaseKey | None:
        """A purpose is typed freely, so it ends with the request's key. Those of earlier releases are in clear."""
        return self.case.key if self.purpose else None

    @property
    def shown_purpose(self) -> str:
        """Who looked and when can be audited without the ward's keys, too."""
        try:
            return self.purpose
        except WardKeyMissing:
            return STAND_IN

    @property
    def trail_subject(self) -> str:
        """Without the purpose."""
        return f"{self.case.number}（{self.what}）"

    @property
    def what(self) -> str:
        """見たもの."""
        return "氏名・住所" if self.sealed or self.purpose else "請求の内容"


class SeenProof(AboutRequest, TrackedModel):
    """確認した書類: which kind of paper was shown, and when; never its number, never a copy."""

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="proofs", verbose_name="開示等請求")
    kind = models.ForeignKey(ProofKind, models.PROTECT, related_name="+", verbose_name="書類")
    seen_on = models.DateField("確認した日")
    made_on = models.DateField("書類の作成日", null=True, blank=True)
    is_removed = models.BooleanField("取消し", default=False)

    objects = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "確認した書類"
        verbose_name_plural = "確認した書類"
        ordering = ["seen_on", "pk"]

    def __str__(self) -> str:
        return str(self.kind)
