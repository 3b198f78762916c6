"""請求の処理: 補正, the departments that were asked, the documents they found, and what was decided about each."""

from collections.abc import Iterable
from typing import Self

from django.db import models
from django.db.models import Exists, F, OuterRef, Q

from disclosures.models.choices import ENDINGS, OutcomeKind, RequestStatus, Revision, SpecialBasis, Unheard
from disclosures.models.reference import Ground
from disclosures.models.requests import AboutRequest, DisclosureRequest
from nerima_core.common.detail_urls import HasPage
from nerima_core.common.validators import MAX_REASON, MAX_TEXT
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel
from nerima_core.history.sealed import SealedField
from nerima_core.history.soft_delete import SoftDeleteQuerySet
from nerima_core.organization.models import Department


class RequestCorrection(AboutRequest, TrackedModel):
    """補正: what the ward asked to have put right; the days until then are not counted (法第83条第1項ただし書)."""

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="corrections", verbose_name="開示等請求")
    text = SealedField("補正を求める内容", longest=MAX_REASON)
    asked_on = models.DateField("補正を求めた日")
    is_notice_unsent = models.BooleanField("通知が未送付", null=True, blank=True)  # disclosures.deadlines.notice_dates
    due_on = models.DateField("補正の期限", null=True, blank=True)
    corrected_on = models.DateField("補正された日", null=True, blank=True)
    wording = SealedField(
        "補正後の請求の内容", blank=True, default="", longest=MAX_TEXT
    )  # disclosures.cases.current_subject
    is_removed = models.BooleanField("取消し", default=False)

    objects = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "補正"
        verbose_name_plural = "補正"
        ordering = ["asked_on", "pk"]
        constraints = [
            models.UniqueConstraint(
                name="requestcorrection_one_open",
                fields=["case"],
                condition=Q(corrected_on=None, is_removed=False),
                violation_error_message="完了していない補正があります。先に補正の完了を登録してください。",
            ),
            models.CheckConstraint(
                name="requestcorrection_days_in_order",
                condition=Q(corrected_on=None) | Q(corrected_on__gte=F("asked_on")),
                violation_error_message="補正された日が、補正を求めた日より前です。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.case.number}の補正"


class Referral(CountedSaves, AboutRequest, TrackedModel, HasPage):
    """所管課への照会: a department looks for the documents and says what of them may be shown."""

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="referrals", verbose_name="開示等請求")
    department = models.ForeignKey(Department, models.PROTECT, related_name="+", verbose_name="所管課")
    question = SealedField("照会の内容", blank=True, longest=MAX_REASON)
    asked_on = models.DateField("照会した日")
    due_on = models.DateField("回答期限")
    answered_on = models.DateField("回答した日", null=True, blank=True, editable=False)
    # Whether the department holds what is asked for; null until it has answered.
    is_held = models.BooleanField("保有している", null=True, blank=True)
    opinion = SealedField("所管課の意見", blank=True, longest=MAX_REASON)
    # Why the last answer went back to the department; empty once it has answered again.
    return_reason = SealedField("差戻しの理由", blank=True, longest=MAX_REASON)
    # JSON of what the department has typed and attached so far (disclosures.decisions.answer_drafts).
    draft = SealedField("一時保存した回答", blank=True, default="", longest=1_000_000)
    # JSON of the documents as they were answered (disclosures.decisions.answered_documents).
    answered_documents = SealedField("回答した文書", blank=True, default="", longest=10_000_000)
    remedied_on = models.DateField("訂正または利用停止を実施した日", null=True, blank=True)
    is_removed = models.BooleanField("取消し", default=False)
    lock = models.PositiveIntegerField("保存回数", default=0)

    objects = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "所管課への照会"
        verbose_name_plural = "所管課への照会"
        ordering = ["asked_on", "pk"]
        constraints = [
            models.UniqueConstraint(
                name="referral_once_a_department",
                fields=["case", "department"],
                condition=Q(is_removed=False),
                violation_error_message="この課には照会済みです。",
            ),
            models.CheckConstraint(
                name="referral_answer_says_whether_held",
                condition=Q(answered_on=None, is_held=None) | Q(answered_on__isnull=False, is_held__isnull=False),
                violation_error_message="回答には、保有の有無が必要です。",
            ),
            models.CheckConstraint(
                name="referral_days_in_order",
                condition=Q(due_on__gte=F("asked_on")) & (Q(answered_on=None) | Q(answered_on__gte=F("asked_on"))),
                violation_error_message="回答期限と回答した日は、照会した日より前にできません。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.case.number}の照会（{self.department.name}）"

    @property
    def is_needless(self) -> bool:
        """回答不要: the request was decided or has ended before the answer came."""
        if self.answered_on or self.case.status == RequestStatus.OPEN:
            return False
        return not Referral.objects.filter(Referral.being_redecided(), pk=self.pk).exists()

    @classmethod
    def being_redecided(cls) -> Q:
        """Return those that were asked after a ruling, for the decision that is still to follow it."""
        appeals = DisclosureRequest._meta.get_field("appeals").related_model.objects.redeciding()
        return Q(Exists(appeals.filter(case=OuterRef("case"), ruled_on__lte=OuterRef("asked_on"))))

    @classmethod
    def owned_by(cls, departments: Iterable[int]) -> Q:
        """Of the department that is asked; the answer of another is its own."""
        return Q(department__in=departments, is_removed=False)


class OutcomeQuerySet(SoftDeleteQuerySet):
    """Reads of the results."""

    def standing(self) -> Self:
        """Those that were made and not taken back."""
        return super().standing().filter(is_draft=False)

    def drafts(self) -> Self:
        """決定案; a request has one at most."""
        return self.filter(is_draft=True, is_removed=False)


class Outcome(AboutRequest, TrackedModel):
    """処理の結果: one decision on the request or a part of it, or its withdrawal; a request may have several."""

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="outcomes", verbose_name="開示等請求")
    kind = models.CharField("結果", max_length=20, choices=OutcomeKind)
    decided_on = models.DateField("決定した日")
    notified_on = models.DateField("通知した日", null=True, blank=True)
    # Which part of the request it is about, where there are several; and why, in the words of the notice.
    part = SealedField("対象", blank=True, longest=MAX_REASON)
    reason = SealedField("理由", blank=True, longest=MAX_REASON)
    # What a 部分開示 or 不開示 cannot disclose because it is not held (一部不存在).
    absent_part = SealedField("保有していない部分", blank=True, default="", longest=MAX_REASON)
    absent_reason = SealedField("保有していない理由", blank=True, default="", longest=MAX_REASON)
    # Of a 不開示: a title or a number of sheets can give away what is withheld.
    hides_titles = models.BooleanField("文書の件名と枚数を通知しない", default=False)
    # Of a partial withdrawal (disclosures.cases.current_subject).
    remaining = SealedField("取下げ後の請求の内容", blank=True, default="", longest=MAX_REASON)
    # Who decides where no department's answer tells it (disclosures.holders).
    organ = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="決定する実施機関"
    )
    # 令第24条第2項; null where the request named no method or day, or nobody has said yet.
    is_as_wished = models.BooleanField("希望どおりに実施できる", null=True, blank=True)
    basis = models.CharField("開示の特別の根拠", max_length=12, choices=SpecialBasis, blank=True)
    unheard = models.CharField("意見照会をしない理由", max_length=12, choices=Unheard, blank=True)
    transferred_to = models.CharField("移送先", max_length=100, blank=True)
    conferred_on = models.DateField("移送の協議をした日", null=True, blank=True)
    # Of a further decision. A 職権取消し has two: the revocation itself, and the decision after it.
    earlier = models.ForeignKey(
        "self", models.PROTECT, null=True, blank=True, related_name="further", verbose_name="先の決定"
    )
    revision = models.CharField("見直しの種類", max_length=12, choices=Revision, blank=True, default="")
    revision_reason = SealedField("見直しの理由", blank=True, default="", longest=MAX_REASON)
    # Of the earlier one, until the further decision is made; `leaves_rest`: the request was open in any case.
    awaits = models.CharField("手続中の見直し", max_length=12, choices=Revision, blank=True, default="")
    awaits_reason = SealedField("手続中の見直しの理由", blank=True, default="", longest=MAX_REASON)
    leaves_rest = models.BooleanField("見直しのほかに未決定の部分あり", default=False)
    is_replaced = models.BooleanField("変更または職権取消しの対象", default=False)
    # A draft ties no document, so `draft_scope` has the keys of the chosen `documents`, `leaves_rest`, and
    # the `checked_titles`.
    is_draft = models.BooleanField("決裁前の案", default=False)
    draft_scope = models.JSONField("案の対象", default=dict, blank=True)
    follows_approval = models.BooleanField("決裁日を決定した日とする", default=False)
    is_removed = models.BooleanField("取消し", default=False)

    objects = OutcomeQuerySet.as_manager()

    class Meta:
        verbose_name = "処理の結果"
        verbose_name_plural = "処理の結果"
        ordering = ["decided_on", "pk"]
        constraints = [
            models.CheckConstraint(
                name="outcome_is_told_after_it_is_decided",
                condition=Q(notified_on=None) | Q(notified_on__gte=F("decided_on")),
                violation_error_message="通知した日が、決定した日より前です。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.case.number}　{self.get_kind_display()}"

    def covers(self, document: Document) -> bool:
        """Whether it is about `document`. A draft that names neither documents nor a part is about all that is left."""
        if not self.is_draft:
            return document.outcome_id == self.pk
        chosen, is_left = self.draft_scope["documents"], document.outcome_id is None and not document.is_removed
        return is_left and (document.pk in chosen if chosen else not self.part)

    @property
    def revision_words(self) -> str:
        """What a further decision with a result is called; else empty."""
        if self.kind in (OutcomeKind.REVOKED, *ENDINGS):
            return ""
        return "取消し後の決定" if self.revision == Revision.REVOCATION else self.get_revision_display()


class Document(AboutRequest, TrackedModel, HasPage):
    """対象文書: one document that a department found, with the decision about it."""

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="documents", verbose_name="開示等請求")
    referral = models.ForeignKey(
        Referral, models.PROTECT, null=True, blank=True, related_name="documents", verbose_name="照会"
    )
    title = SealedField("文書の件名", longest=400)
    pages = models.PositiveIntegerField("枚数", null=True, blank=True)
    colour_pages = models.PositiveIntegerField("うちカラーの枚数", null=True, blank=True)
    discs = models.PositiveIntegerField("光ディスクの枚数", null=True, blank=True)
    purpose = SealedField("利用目的", blank=True, default="", longest=MAX_TEXT)  # as its department named it
    outcome = models.ForeignKey(
        Outcome, models.PROTECT, null=True, blank=True, related_name="documents", verbose_name="処理の結果"
    )
    # Set on the row that keeps what a replaced decision said of a document; it is `is_removed`, so in no list.
    current = models.ForeignKey(
        "self", models.PROTECT, null=True, blank=True, related_name="former", verbose_name="見直し後の文書"
    )
    # Set where it was found after this appeal's ruling had quashed `outcome`, which itself says nothing of it.
    found_after = models.ForeignKey(
        "Appeal", models.PROTECT, null=True, blank=True, related_name="+", verbose_name="裁決の後に特定した審査請求"
    )
    position = models.PositiveSmallIntegerField("並び順", default=0)
    is_removed = models.BooleanField("取消し", default=False)

    objects = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "対象文書"
        verbose_name_plural = "対象文書"
        ordering = ["position", "pk"]

    def __str__(self) -> str:
        return f"{self.case.number}の文書{self.position + 1}"

    @classmethod
    def owned_by(cls, departments: Iterable[int]) -> Q:
        """Of the department whose answer names it; another that was asked does not see it."""
        return Q(referral__department__in=departments, referral__is_removed=False)

    @classmethod
    def addressed_to(cls, departments: Iterable[int]) -> Q:
        """Those of which the office's staff in one of `departments` has handed in a copy."""
        copies = cls._meta.get_field("copies").related_model
        return Q(pk__in=copies.objects.filter(copies.made_in(departments)).values("document"))


class Withholding(AboutRequest, TrackedModel):
    """不開示部分: which part of a document is withheld, on which ground, and why."""

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="withholdings", verbose_name="開示等請求")
    document = models.ForeignKey(Document, models.PROTECT, related_name="withholdings", verbose_name="対象文書")
    part = SealedField("開示しない部分", longest=MAX_REASON)
    # Null: under the ordinance, whose heads no source says.
    ground = models.ForeignKey(
        Ground, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="不開示の理由（条文）"
    )
    reason = SealedField("理由", longest=MAX_REASON)
    position = models.PositiveSmallIntegerField("並び順", default=0)
    is_removed = models.BooleanField("取消し", default=False)

    objects = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "不開示部分"
        verbose_name_plural = "不開示部分"
        ordering = ["position", "pk"]

    def __str__(self) -> str:
        return f"{self.document}の不開示部分"
