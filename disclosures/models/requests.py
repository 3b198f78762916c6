"""開示等請求: one request with its kind, its days and its state; who asks stands in a table of its own, encrypted."""

from collections.abc import Iterable
from datetime import date
from typing import Self

from django.db import models
from django.db.models import F, Q

from disclosures.kinds import RequestKind
from disclosures.models.choices import ENDINGS, Intake, Method, RequestStatus
from disclosures.models.policies import TermPolicy
from disclosures.models.reference import RequesterKind
from nerima_core.common import fiscal_year, regime
from nerima_core.common.detail_urls import HasPage
from nerima_core.common.expressions import FirstDayOfFiscalYear
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.regime import Regime
from nerima_core.common.validators import MAX_REASON, MAX_TEXT, reason_text
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.encrypted_texts import KeyedTextField
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.history.sealed import HoldsSealed, SealedField
from nerima_core.organization.scoping import DepartmentScoped
from registry.disposal.models import DisposalItem
from registry.records.models.proposals import ShownState

DISPOSAL_KIND = "request"  # what a 廃棄予定一覧 calls them
APPEALED = "appealed"  # a state that is never stored: an appeal awaits its ruling
STATES = [*RequestStatus.choices, (APPEALED, "審査請求中")]


class Requester(TrackedModel):
    """請求者: one person through all requests; only a number, so that persons are counted and nobody is named."""

    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    class Meta:
        verbose_name = "請求者"
        verbose_name_plural = "請求者"

    def __str__(self) -> str:
        return f"請求者{self.pk}"


class DisclosureRequestQuerySet(TrackedQuerySet):
    """Reads of the requests."""

    def in_fiscal_year(self, year: int) -> Self:
        """年度に受け付けた請求."""
        return self.filter(fiscal_year=year)

    def as_of(self, day: date) -> Self:
        """基準日: the requests received by `day`."""
        return self.filter(received_on__lte=day)

    def with_state_on(self, day: date) -> Self:
        """`state`: the 状態 that the request had on `day`, as its days tell; corrections of them reach back."""
        outcomes = self.model._meta.get_field("outcomes").related_model.objects.standing()
        of_this = outcomes.filter(case=models.OuterRef("pk"), earlier=None)
        appeals = self.model._meta.get_field("appeals").related_model.objects.standing()
        unruled = appeals.filter(filed_on__lte=day).exclude(ruled_on__lte=day)
        is_undecided = Q(status=RequestStatus.OPEN) | Q(models.Exists(of_this.filter(decided_on__gt=day)))
        state = models.Case(
            models.When(Q(pk__in=unruled.values("case")) & ~is_undecided, then=models.Value(APPEALED)),
            models.When(closed_on__lte=day, then=models.Value(RequestStatus.CLOSED)),
            models.When(is_undecided, then=models.Value(RequestStatus.OPEN)),
            models.When(models.Exists(of_this.exclude(kind__in=ENDINGS)), then=models.Value(RequestStatus.DECIDED)),
            models.When(models.Exists(of_this.filter(kind="deceased")), then=models.Value(RequestStatus.DECEASED)),
            default=models.Value(RequestStatus.WITHDRAWN),
            output_field=models.CharField(choices=STATES),
        )
        return self.annotate(state=state)

    def with_statutory_maximum(self) -> Self:
        """`is_statutory_maximum`: as `TermPolicy.is_statutory_maximum` of the request's policy."""
        day = models.OuterRef("received_on")
        policies = TermPolicy.objects.at_statutory_maximum().as_of(day).filter(kind=models.OuterRef("kind"))
        return self.annotate(is_statutory_maximum=models.Exists(policies))

    def kept_long_enough(self, day: date) -> Self:
        """保存年限のすぎた請求: closed, and by `day` so many fiscal years over since, but not erased yet.

        Without those that a 廃棄予定一覧 keeps longer.
        """
        extended = DisposalItem.objects.kept_longer(fiscal_year.of(day)).filter(kind=DISPOSAL_KIND)
        rows = self.filter(status=RequestStatus.CLOSED, erased_on=None, retention_years__isnull=False)
        rows = rows.exclude(pk__in=extended.values("document"))
        return rows.filter(closed_on__lt=FirstDayOfFiscalYear(fiscal_year.of(day) - F("retention_years")))


# How pages show a state.
_LOOKS = {
    RequestStatus.OPEN: "accepted",
    APPEALED: "accepted",
    RequestStatus.DECIDED: "decided",
    RequestStatus.CLOSED: "ended",
    RequestStatus.WITHDRAWN: "withdrawn",
    RequestStatus.DECEASED: "withdrawn",
}


class DisclosureRequest(HoldsSealed, CountedSaves, DepartmentScoped, TrackedModel, HasPage):
    """開示等請求: what a person asks about their own data. In code a `case`: a request is what a browser sends."""

    is_statutory_maximum: bool  # annotated by `with_statutory_maximum`
    opened_person: dict[str, str]  # set for a sheet, once the look is logged
    read_once: dict[object, object] | None = None  # disclosures.cases.prefetches

    fiscal_year = models.PositiveSmallIntegerField("年度", editable=False)
    serial = models.PositiveIntegerField("受付番号", editable=False)
    kind = models.CharField("請求の種類", max_length=16, choices=RequestKind)
    requester = models.ForeignKey(Requester, models.PROTECT, related_name="requests", verbose_name="請求者")
    requester_kind = models.ForeignKey(
        RequesterKind, models.PROTECT, related_name="requests", verbose_name="請求者の区分"
    )
    is_resident = models.BooleanField(localize_lazy("区民"))
    received_on = models.DateField("請求のあった日")
    intake = models.CharField("受付の方法", max_length=8, choices=Intake)
    # What is asked for may say more of a person than the name does.
    subject = SealedField("請求する個人情報の内容", longest=MAX_TEXT)
    status = models.CharField("状態", max_length=12, choices=RequestStatus, default=RequestStatus.OPEN)
    # 訂正 and 利用停止 follow a disclosure (法第90条第3項, 第98条第3項): when that was, and its request, if it is here.
    disclosed_on = models.DateField("開示を受けた日", null=True, blank=True)
    disclosure = models.ForeignKey(
        "self", models.PROTECT, null=True, blank=True, related_name="later_requests", verbose_name="元の開示請求"
    )
    information = SealedField("開示を受けた保有個人情報", blank=True, longest=MAX_REASON)
    # 令第23条: what a request for disclosure may ask about its execution.
    wished_method = models.CharField("求める開示の実施の方法", max_length=8, choices=Method, blank=True)
    wished_on = models.DateField("開示の実施を希望する日", null=True, blank=True)
    # 番号法第31条第1項: neither transferred nor suspended.
    is_exchange_record = models.BooleanField("情報提供等記録", default=False)
    # A case that another body transferred here; `received_on` stays the day of the original request.
    transferred_from = models.CharField("移送元", max_length=100, blank=True)
    transferred_on = models.DateField("移送を受けた日", null=True, blank=True)
    authority_lost_on = models.DateField("代理人の資格喪失の届出があった日", null=True, blank=True)
    death_known_on = models.DateField("本人の死亡を確認した日", null=True, blank=True)
    # Only where no department holds the data (disclosures.execution.corrections_and_suspensions).
    remedied_on = models.DateField("訂正または利用停止を実施した日", null=True, blank=True)
    # 法第89条第2項: the fee of the request itself, before its 減免. Null: nobody has recorded one.
    request_fee = models.PositiveIntegerField("手数料（円）", null=True, blank=True)
    fee_waived = models.PositiveIntegerField("手数料の減免額（円）", null=True, blank=True)
    waiver_reason = SealedField("減免の理由", blank=True, longest=MAX_REASON)
    fee_paid_on = models.DateField("手数料の受領日", null=True, blank=True)
    # The last cost of copies that was told apart from a notice.
    told_cost = models.PositiveIntegerField("請求者に知らせた費用（円）", null=True, blank=True)
    extended_on = models.DateField("延長を通知した日", null=True, blank=True)
    # Null: all the days that the policy allows.
    extension_days = models.PositiveSmallIntegerField("延長する日数", null=True, blank=True)
    extension_reason = KeyedTextField("延長の理由", blank=True, validators=[reason_text])
    # The three above are of the latest extension, with the days of all. These came before it, the first one first:
    # each has `on`, the `days` in all, and `entered_on`.
    earlier_extensions = models.JSONField("先に通知した延長", default=list, blank=True, editable=False)
    mass_notified_on = models.DateField("期限の特例を通知した日", null=True, blank=True)
    rest_by = models.DateField("残りの期限", null=True, blank=True)
    mass_reason = KeyedTextField("期限の特例の理由", blank=True, validators=[reason_text])
    # Both are about the extension or the notice of 84条 (disclosures.deadlines.notice_dates).
    is_notice_unsent = models.BooleanField("延長・期限の特例の通知が未送付", null=True, blank=True)
    term_entered_on = models.DateField("延長・期限の特例の登録日", null=True, blank=True, editable=False)
    # Follows from the days above and the 補正, and is written with each of them: lists sort by it.
    due_on = models.DateField("決定の期限", null=True, blank=True, editable=False)
    # Withheld words that had already gone out (disclosures.redaction.exposures). The day is set while some are pending.
    exposures = SealedField("送付・交付済みの不開示情報", blank=True, editable=False, longest=1_000_000)
    exposure_found_on = models.DateField("不開示情報の送付・交付が判明した日", null=True, blank=True, editable=False)
    closed_on = models.DateField("終了した日", null=True, blank=True, editable=False)
    retention_years = models.PositiveSmallIntegerField("保存年限", null=True, blank=True)
    erased_on = models.DateField("消去した日", null=True, blank=True, editable=False)
    key = models.OneToOneField(CaseKey, models.PROTECT, related_name="+", editable=False, verbose_name="鍵")
    lock = models.PositiveIntegerField("保存回数", default=0)
    token = models.UUIDField("送信票", unique=True, editable=False)
    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    objects = DisclosureRequestQuerySet.as_manager()

    class Meta:
        verbose_name = "開示等請求"
        verbose_name_plural = "開示等請求"
        ordering = ["-fiscal_year", "-serial"]
        indexes = [models.Index(fields=["status", "due_on"], name="request_by_deadline")]
        constraints = [
            models.UniqueConstraint(
                name="request_number_once",
                fields=["fiscal_year", "serial"],
                violation_error_message="この受付番号は使用済みです。",
            ),
            models.CheckConstraint(
                name="request_extension_is_whole",
                condition=Q(extended_on=None, extension_reason="")
                | Q(extended_on__isnull=False) & ~Q(extension_reason=""),
                violation_error_message="延長には、通知した日と理由の両方が必要です。",
            ),
            models.CheckConstraint(
                name="request_mass_notice_is_whole",
                condition=Q(mass_notified_on=None, rest_by=None, mass_reason="")
                | Q(mass_notified_on__isnull=False, rest_by__isnull=False) & ~Q(mass_reason=""),
                violation_error_message="期限の特例には、通知した日、残りの期限および理由が必要です。",
            ),
            models.CheckConstraint(
                name="request_is_extended_in_one_way",
                condition=Q(extended_on=None) | Q(mass_notified_on=None),
                violation_error_message="期限の特例を通知した請求は、延長しません。",
            ),
            models.CheckConstraint(
                name="request_closed_has_day",
                condition=Q(status="closed", closed_on__isnull=False) | ~Q(status="closed") & Q(closed_on=None),
                violation_error_message="終了した請求には、終了した日が必要です。",
            ),
            models.CheckConstraint(
                name="request_erased_is_over",
                condition=Q(erased_on=None) | Q(status__in=["closed", "withdrawn"], erased_on__gte=F("received_on")),
                violation_error_message="対応中の請求は消去できません。",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.number}　{self.get_kind_display()}"

    @property
    def number(self) -> str:
        """受付番号: 「令和3年度第12号」; lists, mails and the trail name a request by nothing else."""
        return f"{fiscal_year.label(self.fiscal_year)}第{self.serial}号"

    @property
    def shown_state(self) -> ShownState:
        """The state as pages show it; of rows read `with_state_on` a day, that of the day."""
        if self.erased_on:
            return ShownState("ended", "消去済")
        state = getattr(self, "state", self.status)
        return ShownState(_LOOKS[state], dict(STATES)[state])

    @property
    def lapsed_on(self) -> date | None:
        """Since when there is nobody to notify or to disclose to."""
        return self.death_known_on or self.authority_lost_on

    @property
    def fee_owed(self) -> int:
        """What is still to be paid of the request's fee."""
        return 0 if self.fee_paid_on else (self.request_fee or 0) - (self.fee_waived or 0)

    @property
    def regime(self) -> Regime:
        """制度 of the day on which it was received."""
        return regime.on(self.received_on).regime

    @property
    def case_key(self) -> CaseKey:
        """One key for each request."""
        return self.key

    text_key = case_key

    @classmethod
    def owned_by(cls, departments: Iterable[int]) -> Q:
        """The departments that were asked about it; nobody else sees that it exists."""
        asked = cls._meta.get_field("referrals").related_model.objects.filter(department__in=departments)
        return Q(pk__in=asked.filter(is_removed=False).values("case"))

    @classmethod
    def being_redecided(cls) -> Q:
        """Return the requests whose decision a ruling has quashed, until the new one is made."""
        return Q(pk__in=cls._meta.get_field("appeals").related_model.objects.redeciding().values("case"))


class AboutRequest(HoldsSealed, DepartmentScoped):
    """Mixed into the tables whose rows belong to one request (`case`): sealed with its key, seen by who sees it."""

    STATUS_PATH = "case__status"

    @property
    def case_key(self) -> CaseKey:
        """That of the request."""
        return self.case.key  # type: ignore[attr-defined]

    text_key = case_key

    @classmethod
    def owned_by(cls, departments: Iterable[int]) -> Q:
        """As the request itself."""
        cases = DisclosureRequest.objects.filter(DisclosureRequest.owned_by(departments))
        return Q(case__in=cases.values("pk"))
