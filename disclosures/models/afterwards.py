"""決定のあと: third parties, the showing itself with its fee, complaints, and who is told of a correction."""

from typing import Self

from django.db import models
from django.db.models import Exists, F, OuterRef, Q

from disclosures.models.choices import (
    Finding,
    IdentityProof,
    Method,
    OutcomeKind,
    PartyRole,
    RequestStatus,
    Ruling,
    SpecialBasis,
)
from disclosures.models.handling import Document, Outcome
from disclosures.models.requests import AboutRequest, DisclosureRequest
from nerima_core.common.validators import MAX_REASON, reason_text
from nerima_core.dispatches.models import POSTAL_WAYS
from nerima_core.history.encrypted_texts import KeyedTextField
from nerima_core.history.models import TrackedModel
from nerima_core.history.sealed import SealedField
from nerima_core.history.soft_delete import SoftDeleteQuerySet
from nerima_core.organization.models import Department


class ThirdParty(AboutRequest, TrackedModel):
    """第三者への意見照会: somebody else whom a document is about is heard (法第86条)."""

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="third_parties", verbose_name="開示等請求")
    document = models.ForeignKey(
        Document, models.PROTECT, null=True, blank=True, related_name="third_parties", verbose_name="対象文書"
    )
    name = SealedField("氏名または名称")
    address = SealedField("住所または所在地", blank=True, longest=400)
    # Empty: heard at the office's discretion (法第86条第1項).
    basis = models.CharField("開示しようとする根拠", max_length=12, choices=SpecialBasis, blank=True)
    basis_reason = SealedField("その根拠に該当する理由", blank=True, longest=MAX_REASON)
    asked_on = models.DateField("照会した日")
    is_notice_unsent = models.BooleanField(
        "照会書が未送付", null=True, blank=True
    )  # disclosures.deadlines.notice_dates
    due_on = models.DateField("意見書の提出期限")
    answered_on = models.DateField("意見書の届いた日", null=True, blank=True)
    opposes = models.BooleanField("開示に反対", null=True, blank=True)
    opinion = SealedField("意見", blank=True, longest=MAX_REASON)
    # 法第86条第3項: who opposed is told at once that it will be shown nevertheless.
    told_on = models.DateField("開示決定を通知した日", null=True, blank=True)
    is_removed = models.BooleanField("取消し", default=False)

    objects = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "第三者への意見照会"
        verbose_name_plural = "第三者への意見照会"
        ordering = ["asked_on", "pk"]
        constraints = [
            models.CheckConstraint(
                name="thirdparty_answer_says_whether_opposed",
                condition=Q(answered_on=None, opposes=None) | Q(answered_on__isnull=False, opposes__isnull=False),
                violation_error_message="意見書には、届いた日と、反対の有無の両方が必要です。",
            ),
            models.CheckConstraint(
                name="thirdparty_days_in_order",
                condition=Q(due_on__gte=F("asked_on")) & (Q(answered_on=None) | Q(answered_on__gte=F("asked_on"))),
                violation_error_message="提出期限と届いた日は、照会した日より前にできません。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.case.number}の意見照会"


class Execution(AboutRequest, TrackedModel):
    """開示の実施: how and when a decision was carried out, and what the copies cost."""

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="executions", verbose_name="開示等請求")
    outcome = models.ForeignKey(Outcome, models.PROTECT, related_name="executions", verbose_name="処理の結果")
    method = models.CharField("実施の方法", max_length=8, choices=Method)
    applied_on = models.DateField("申出のあった日", null=True, blank=True)  # 法第87条第3項
    executed_on = models.DateField("実施した日")
    sheets = models.PositiveIntegerField("写しの枚数", null=True, blank=True)
    colour_sheets = models.PositiveIntegerField("うちカラーの枚数", null=True, blank=True)
    discs = models.PositiveIntegerField("光ディスクの枚数", null=True, blank=True)
    application = models.ForeignKey(
        "Application", models.PROTECT, null=True, blank=True, related_name="executions", verbose_name="実施の申出"
    )
    identity_proof = models.CharField("本人確認の書類", max_length=12, choices=IdentityProof, blank=True, default="")
    returned_on = models.DateField("返戻日", null=True, blank=True)
    # Once this is set, `fee`, `waived` and `paid_on` follow the decision's payments
    # (disclosures.execution.payment_balances).
    charge = models.PositiveIntegerField("納付を求めた額（円）", null=True, blank=True)
    fee = models.PositiveIntegerField("費用（円）", default=0)
    waived = models.PositiveIntegerField("費用の減免額（円）", null=True, blank=True)  # `fee` is what is left
    paid_on = models.DateField("費用の受領日", null=True, blank=True)
    way = models.CharField("送付の方法", max_length=10, choices=POSTAL_WAYS, blank=True, default="")
    tracking_number = SealedField("追跡番号", blank=True, default="", longest=40)
    # The copy that was examined for what its black boxes hide, by its digest; the copy itself is not kept.
    copy_digest = models.CharField("検査した写し（SHA-256）", max_length=64, blank=True)
    is_removed = models.BooleanField("取消し", default=False)

    objects = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "開示の実施"
        verbose_name_plural = "開示の実施"
        ordering = ["executed_on", "pk"]

    def __str__(self) -> str:
        return f"{self.case.number}　{self.get_method_display()}"


class AppealQuerySet(SoftDeleteQuerySet):
    def redeciding(self) -> Self:
        """Return those that the requester has won, until the decision after the ruling is made.

        `disclosures.appeals.searches.appeal_awaiting_redecision` says the same of loaded rows.
        """
        letters = self.model._meta.get_field("letters").related_model.objects.issued().filter(kind="decision")
        won = self.standing().filter(ruling__in=(Ruling.UPHELD, Ruling.PARTLY_UPHELD), is_by_third_party=False)
        won = won.filter(case__status=RequestStatus.DECIDED, outcome__is_replaced=False)
        won = won.exclude(outcome__kind__in=(OutcomeKind.TRANSFERRED, OutcomeKind.REVOKED))
        is_told = Exists(letters.filter(appeal=OuterRef("pk")))
        return won.filter(~is_told, new_decided_on=None, new_notified_on=None)


class Appeal(AboutRequest, TrackedModel):
    """審査請求: a complaint about a decision, the 諮問 to the 審査会 and what was ruled (法第105条)."""

    case = models.ForeignKey(DisclosureRequest, models.PROTECT, related_name="appeals", verbose_name="開示等請求")
    # Null: against 不作為.
    outcome = models.ForeignKey(
        Outcome, models.PROTECT, null=True, blank=True, related_name="appeals", verbose_name="不服のある決定"
    )
    # Set where `outcome` replaced the decision that was appealed, and the ruling overturns it.
    filed_against = models.ForeignKey(
        Outcome, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="審査請求の時の決定"
    )
    # Set where several 実施機関 hold the data.
    organ = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="審査庁"
    )
    is_by_third_party = models.BooleanField("第三者による審査請求", default=False)
    filed_on = models.DateField("審査請求のあった日")
    claim = SealedField("審査請求の趣旨", blank=True, longest=MAX_REASON)
    grounds = SealedField("審査請求の理由", blank=True, longest=MAX_REASON)
    consulted_on = models.DateField("審査会に諮問した日", null=True, blank=True)
    consultation_number = models.CharField("諮問番号", max_length=20, blank=True)
    review_on = models.DateField("答申の状況を確認する日", null=True, blank=True)
    reported_on = models.DateField("答申のあった日", null=True, blank=True)
    report_number = models.CharField("答申番号", max_length=20, blank=True, default="")
    report_conclusion = models.CharField("答申の結論", max_length=16, choices=Ruling, blank=True, default="")
    report_summary = SealedField("答申の要旨", blank=True, default="", longest=MAX_REASON)
    report_file = models.ForeignKey(
        "files.StoredFile", models.PROTECT, null=True, blank=True, related_name="+", verbose_name="答申書"
    )
    # Both are JSON: which withheld parts are to be disclosed (disclosures.appeals.part_rulings).
    report_parts = SealedField("答申が開示すべきとした部分", blank=True, default="", longest=60_000)
    ruling_parts = SealedField("裁決により開示する部分", blank=True, default="", longest=60_000)
    board_told_on = models.DateField("諮問の取下げを通知した日", null=True, blank=True)
    # A 取下げ is no 裁決, but ends the appeal as one does, and is stored in these two.
    ruled_on = models.DateField("裁決した日", null=True, blank=True)
    ruling = models.CharField("裁決", max_length=16, choices=Ruling, blank=True)
    # Until the 決裁 of its 裁決書, which gives it its day.
    draft_ruling = models.CharField("裁決の案", max_length=16, choices=Ruling, blank=True, default="")
    follows_approval = models.BooleanField("決裁日を裁決した日とする", default=False)
    ruling_reason = SealedField("裁決の理由", blank=True, longest=MAX_REASON)
    departure_reason = SealedField("答申と異なる理由", blank=True, default="", longest=MAX_REASON)
    inaction_finding = models.CharField("不作為についての宣言", max_length=8, choices=Finding, blank=True, default="")
    # The decision after the ruling. Read it through disclosures.appeals.current_decision: a letter alone may tell it
    # too.
    new_kind = models.CharField("裁決に基づく決定", max_length=20, choices=OutcomeKind, blank=True, default="")
    new_decided_on = models.DateField("裁決に基づく決定をした日", null=True, blank=True)
    new_notified_on = models.DateField("裁決に基づく決定を別の書面で通知した日", null=True, blank=True)
    new_reason = SealedField("裁決に基づく決定の理由", blank=True, default="", longest=MAX_REASON)
    is_removed = models.BooleanField("取消し", default=False)

    objects = AppealQuerySet.as_manager()

    class Meta:
        verbose_name = "審査請求"
        verbose_name_plural = "審査請求"
        ordering = ["filed_on", "pk"]
        constraints = [
            models.CheckConstraint(
                name="appeal_ruling_has_day",
                condition=Q(ruled_on=None, ruling="") | Q(ruled_on__isnull=False) & ~Q(ruling=""),
                violation_error_message="裁決には、その日と内容の両方が必要です。",
            ),
            models.CheckConstraint(
                name="appeal_days_in_order",
                condition=(Q(consulted_on=None) | Q(consulted_on__gte=F("filed_on")))
                & (Q(reported_on=None) | Q(reported_on__gte=F("consulted_on")))
                & (Q(ruled_on=None) | Q(ruled_on__gte=F("filed_on"))),
                violation_error_message="審査請求、諮問、答申、裁決の日の順が合いません。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.case.number}の審査請求"

    @property
    def has_draft(self) -> bool:
        """Whether the decision after its ruling is entered and awaits its 決裁, which gives it its day."""
        return bool(self.new_kind) and self.new_decided_on is None

    @property
    def is_withdrawn(self) -> bool:
        """Whether it ended without a 裁決."""
        return bool(self.ruling == Ruling.WITHDRAWN)

    @property
    def has_needless_consultation(self) -> bool:
        """Whether it ended while the 審査会 was still to answer."""
        return bool(self.ruled_on and self.consulted_on and not self.reported_on)


class AppealParty(AboutRequest, TrackedModel):
    """審査請求の関係人: someone who is owed notices about an appeal, and the days on which they were sent.

    The person is a third party who was heard, or is named here; with neither, it is the requester.
    """

    case = models.ForeignKey(
        DisclosureRequest, models.PROTECT, related_name="appeal_parties", verbose_name="開示等請求"
    )
    appeal = models.ForeignKey(Appeal, models.PROTECT, related_name="parties", verbose_name="審査請求")
    role = models.CharField("立場", max_length=12, choices=PartyRole)
    third_party = models.ForeignKey(
        ThirdParty, models.PROTECT, null=True, blank=True, related_name="+", verbose_name="第三者"
    )
    name = SealedField("氏名または名称", blank=True)
    address = SealedField("住所または所在地", blank=True, longest=400)
    # 行政不服審査法第12条, 第13条第3項. The party's letters go to the 代理人 (disclosures.appeals.agents).
    agent_name = SealedField("代理人の氏名", blank=True, default="")
    agent_postcode = SealedField("代理人の郵便番号", blank=True, default="", longest=10)
    agent_address = SealedField("代理人の住所または事務所", blank=True, default="", longest=400)
    joined_on = models.DateField("参加した日", null=True, blank=True)
    opposes = models.BooleanField("開示に反対", default=False)
    order_told_on = models.DateField("補正命令書を送付した日", null=True, blank=True)
    defence_told_on = models.DateField("弁明書を送付した日", null=True, blank=True)
    reply_by = models.DateField("弁明書に記載した反論書等の提出期限", null=True, blank=True)
    stay_told_on = models.DateField("執行停止を通知した日", null=True, blank=True)
    stay_end_told_on = models.DateField("執行停止の終了を通知した日", null=True, blank=True)
    conclusion_told_on = models.DateField("審理手続の終結を通知した日", null=True, blank=True)
    change_told_on = models.DateField("決定の取消しまたは変更を通知した日", null=True, blank=True)
    consultation_told_on = models.DateField("諮問をした旨を通知した日", null=True, blank=True)
    ruling_told_on = models.DateField("裁決書を送付した日", null=True, blank=True)
    disclosure_told_on = models.DateField("裁決により開示する旨を通知した日", null=True, blank=True)
    is_removed = models.BooleanField("取消し", default=False)

    objects = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "審査請求の関係人"
        verbose_name_plural = "審査請求の関係人"
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.case.number}の{self.get_role_display()}"

    @property
    def is_requester(self) -> bool:
        """Whether this is the person who made the request."""
        return self.third_party_id is None and not self.name


class RecipientNotice(AboutRequest, TrackedModel):
    """提供先への通知: who had been given the data that was corrected is told, or why that is not needed."""

    case = models.ForeignKey(
        DisclosureRequest, models.PROTECT, related_name="recipient_notices", verbose_name="開示等請求"
    )
    # Where the ward's own records name the recipient: one of the two, or none of them.
    provision = models.ForeignKey(
        "records.Provision", models.PROTECT, null=True, blank=True, related_name="+", verbose_name="外部提供"
    )
    linkage = models.ForeignKey(
        "records.Linkage", models.PROTECT, null=True, blank=True, related_name="+", verbose_name="電算結合"
    )
    name = models.CharField("提供先の名称", max_length=200)
    notified_on = models.DateField("通知した日", null=True, blank=True)
    needless_reason = KeyedTextField("通知しない理由", blank=True, validators=[reason_text])
    is_removed = models.BooleanField("取消し", default=False)

    objects = SoftDeleteQuerySet.as_manager()

    class Meta:
        verbose_name = "提供先への通知"
        verbose_name_plural = "提供先への通知"
        ordering = ["pk"]
        constraints = [
            models.CheckConstraint(
                name="recipientnotice_is_done_or_needless",
                condition=Q(notified_on=None) | Q(needless_reason=""),
                violation_error_message="通知した日と、通知しない理由の、いずれか一方を入力してください。",
            ),
            models.CheckConstraint(
                name="recipientnotice_has_one_record",
                condition=Q(provision=None) | Q(linkage=None),
                violation_error_message="外部提供と電算結合の、いずれか一方を選択してください。",
            ),
        ]

    def __str__(self) -> str:
        return self.name
