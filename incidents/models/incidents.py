"""事故: 個人情報に係る事務処理ミス, one case with its dates, its departments and its cause (domain §5.1)."""

from collections.abc import Iterable
from datetime import date
from typing import Self

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Q

from incidents import occurrence
from incidents.ditto import is_ditto
from incidents.models.choices import (
    ActorKind,
    CauseCertainty,
    Channel,
    Harm,
    Identifiability,
    IncidentStatus,
    NoticeExemption,
    PaymentMeans,
    Publication,
    Recipient,
    Recovery,
    SecondaryDamage,
    SubcontractConsent,
)
from incidents.models.kinds import CauseCode, IncidentKind
from nerima_core.common import fiscal_year
from nerima_core.common.breach_rules import Law
from nerima_core.common.detail_urls import HasPage
from nerima_core.common.fields import EndTransform, PartialDateField, StartTransform
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.validators import long_text, reason_text
from nerima_core.common.wareki import PartialDate
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.organization.models import Department
from nerima_core.organization.scoping import DepartmentScoped
from registry.records.models import Partner
from registry.records.models.proposals import ShownState

MY_NUMBER_OR_SERIOUS = Q(has_my_number=True) | Q(is_serious=True)
HARMS = {"leakage": "漏えい", "loss": "滅失", "damage": "毀損"}
NO_LEAK = "（漏えいなし）"  # behind a count or a heading that would read as that of a leak
# The facts that the office may mark as 調査中, by the key of the section that prints them.
INVESTIGABLE = {
    "persons": "件数・人数",
    "data_items": "個人情報の項目",
    "cause": "原因",
    "secondary_damage": "二次被害",
}
_ATTACKS = (Channel.INTRUSION, Channel.RANSOMWARE)


class IncidentQuerySet(TrackedQuerySet):
    """Reads of the cases."""

    def standing(self) -> Self:
        """取り消されていない事故."""
        return self.exclude(status=IncidentStatus.CANCELLED)

    def unfinished(self) -> Self:
        """終了していない事故: reported or under way."""
        return self.filter(status__in=[IncidentStatus.REPORTED, IncidentStatus.OPEN])

    def slips(self) -> Self:
        """事務処理ミス: all but the attacks."""
        return self.exclude(kind__is_attack=True).exclude(channel__in=_ATTACKS)

    def in_fiscal_year(self, year: int) -> Self:
        """年度に発生した事故: by the day, month or year in which they occurred."""
        return self.standing().occurred_in(year)

    def occurred_in(self, year: int) -> Self:
        """年度に発生したとして報告された事故, as `fiscal_year.of_span` counts: also those cancelled since."""
        first, last = fiscal_year.first_day(year), fiscal_year.last_day(year)
        found = self.filter(occurred_on__start__range=(f"{year}-01-01", last.isoformat()))
        begun_or_year = Q(occurred_on__start__gte=first.isoformat()) | Q(occurred_on__end=f"{year}-12-31")
        next_year = Q(occurred_on__start__gte=f"{year + 1}-01-01", occurred_on__end=f"{year + 1}-12-31")
        return found.filter(begun_or_year).exclude(next_year)

    def as_of(self, day: date) -> Self:
        """基準日: the cases that had occurred by `day`."""
        return self.standing().occurred_by(day)

    def occurred_by(self, day: date) -> Self:
        """`day` までに発生したとして報告された事故: also those cancelled since."""
        return self.filter(occurred_on__start__lte=day.isoformat()).exclude(occurred_on__start="")


# How pages show a state.
_LOOKS = {
    IncidentStatus.REPORTED: "submitted",
    IncidentStatus.OPEN: "accepted",
    IncidentStatus.CLOSED: "ended",
    IncidentStatus.CANCELLED: "withdrawn",
}


class FormerWording(models.Model):
    """What outsiders read before there were accounts. The trail holds these columns; only the upgrade reads them."""

    predates_accounts = models.BooleanField("対外説明の導入前の事故", default=False, editable=False)
    published_facts = models.JSONField("公表中の内容", null=True, blank=True, editable=False)
    public_title = models.CharField("対外的な件名", max_length=150, blank=True)
    public_summary = models.TextField("公表する内容", blank=True, validators=[long_text])
    contact = models.TextField("問合せ先", blank=True, validators=[reason_text])
    telephone = models.CharField("問合せ先の電話番号", max_length=100, blank=True)
    warns_of_fraud = models.BooleanField("不審な電話等への注意喚起", null=True, blank=True)
    asks_deletion = models.BooleanField("受信したメールの削除のお願い", default=False, editable=False)

    class Meta:
        abstract = True


class Incident(CountedSaves, DepartmentScoped, TrackedModel, FormerWording, HasPage):
    """事故: what happened, when who knew of it, who was at work, why, and what it concerns.

    The dates are kept apart: a yearly table goes by the first, the law's clocks by when the ward knew.
    """

    TRAIL_PARTS = ("quantities",)

    title = models.CharField("件名", max_length=200)
    kind = models.ForeignKey(IncidentKind, models.PROTECT, related_name="incidents", verbose_name="種別")
    # The department that reported it; all that share it are rows of `IncidentDepartment`.
    # Null: taken over from a table of a year, whose departments are gone or not known here.
    department = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="incidents", verbose_name="報告した課"
    )
    status = models.CharField("状態", max_length=12, choices=IncidentStatus, default=IncidentStatus.REPORTED)
    # 受付番号 (incidents.cases.services.numbering); null until it is accepted, and of a case taken over from a table.
    receipt_year = models.PositiveSmallIntegerField("受付年度", null=True, blank=True, editable=False)
    receipt_serial = models.PositiveIntegerField("受付番号", null=True, blank=True, editable=False)
    # Also a range or 不明 (incidents.occurrence); without days only where not even its 年度 is known.
    occurred_on = PartialDateField("発生日", blank=True)
    noticed_on = PartialDateField("発覚日", blank=True)
    department_knew_on = PartialDateField("所管課が知った日", blank=True)
    office_knew_on = PartialDateField(localize_lazy("情報公開課が知った日"), blank=True)
    # Where it proved reportable only later, the deadlines count from this day.
    reportable_on = models.DateField("報告の対象と知った日", null=True, blank=True)
    reportable_reason = models.TextField("後から報告の対象と知った理由", blank=True, validators=[reason_text])
    # The day of a complaint or another origin that the office has judged not to be day 1
    # (incidents.cases.source_cases).
    dismissed_knowing_on = models.DateField("起算日としないと判断した日付", null=True, blank=True, editable=False)
    # When its department wrote the report: by then it knew. Null: taken over from a table.
    filed_on = models.DateField("所管課が報告した日", null=True, blank=True, editable=False)
    reported_on = PartialDateField(
        localize_lazy("区の外へ報告した日"), blank=True, help_text="議会の委員会、個人情報保護委員会など"
    )
    published_on = PartialDateField("公表日", blank=True)
    # When something that everybody reads of the case was last put right.
    corrected_on = models.DateField("公表した内容を訂正した日", null=True, blank=True, editable=False)
    # Closed undecided under a policy of publication. An imported or old case owes none.
    owes_publication = models.BooleanField("公表方法が未決定のまま終了", default=False, editable=False)
    subcontract_consent = models.CharField(
        "再委託の承諾", max_length=10, choices=SubcontractConsent, blank=True, editable=False
    )
    # An audience had not heard of a change at closing or since (incidents.follow_up_notices). Telling it leaves this
    # set.
    owes_updates = models.BooleanField("終了後も続報の要否を確認", default=False, editable=False)
    # By the key of an update: the reason for not telling it, and the changes that the reason was given for.
    waived_updates = models.JSONField("続報・再通知を行わない理由", null=True, blank=True, editable=False)
    receivers = models.PositiveIntegerField("受け取った相手の数", null=True, blank=True)
    channel = models.CharField("発生経路", max_length=16, choices=Channel, blank=True)
    leakage = models.CharField("漏えい", max_length=8, choices=Harm, blank=True)
    loss = models.CharField("滅失", max_length=8, choices=Harm, blank=True)
    damage = models.CharField("毀損", max_length=8, choices=Harm, blank=True)
    recipient = models.CharField("漏えい先", max_length=20, choices=Recipient, blank=True)
    # In the words of the yearly table, without its month, （委託事業者） and （2名分）: those are facts of their own.
    summary = models.TextField("内容", validators=[long_text])
    cause_code = models.ForeignKey(
        CauseCode, models.PROTECT, null=True, blank=True, related_name="incidents", verbose_name="原因の分類"
    )
    cause = models.TextField("原因", blank=True, validators=[reason_text])
    cause_certainty = models.CharField("原因の確度", max_length=12, choices=CauseCertainty, blank=True)
    actor = models.CharField("発生元", max_length=16, choices=ActorKind, default=ActorKind.WARD)
    actor_note = models.CharField("発生元の補足", max_length=80, blank=True)  # 区内病院
    partner = models.ForeignKey(
        Partner, models.PROTECT, null=True, blank=True, related_name="incidents", verbose_name="相手方の台帳"
    )
    data_items = models.TextField("個人情報の項目", blank=True, validators=[reason_text])
    # How often an item was added to `data_items`. Whoever was told at a lower count has not heard of them all.
    item_additions = models.PositiveIntegerField("項目を追加した回数", default=0, db_default=0, editable=False)
    item_removals = models.PositiveIntegerField("項目を除いた回数", default=0, db_default=0, editable=False)
    # Of the persons who were told of fewer items. It holds while the items are those of `unaffected_coverage`.
    unaffected_persons = models.PositiveIntegerField(
        "追加した項目に該当しない本人の数", null=True, blank=True, editable=False
    )
    unaffected_coverage = models.JSONField("該当しないと確認した範囲", null=True, blank=True, editable=False)
    has_special_care = models.BooleanField("要配慮個人情報", null=True, blank=True)  # null: not known yet
    has_my_number = models.BooleanField("特定個人情報", null=True, blank=True)
    risks_property = models.BooleanField("財産的被害のおそれ", null=True, blank=True)
    payment_means = models.CharField("悪用のおそれがある支払手段", max_length=8, choices=PaymentMeans, blank=True)
    is_wrongful = models.BooleanField("不正の目的のおそれ", null=True, blank=True)
    # 高度な暗号化その他の権利利益を保護するために必要な措置 (規則第43条第1号); null: not known yet.
    is_encrypted = models.BooleanField("高度な暗号化等", null=True, blank=True)
    identifiability = models.CharField("本人の識別", max_length=20, choices=Identifiability, blank=True)
    loss_record_kept = models.BooleanField("持出し・使用の記録", null=True, blank=True)
    recovery = models.CharField("回収の状況", max_length=16, choices=Recovery, blank=True)
    recovery_note = models.TextField("回収・削除の経過", blank=True, validators=[reason_text])
    finder = models.TextField("発見者", blank=True, validators=[reason_text])
    media = models.TextField("媒体", blank=True, validators=[reason_text])  # empty: that of `channel`
    remarks = models.TextField("その他参考となる事項", blank=True, validators=[long_text])
    secondary_damage = models.CharField("二次被害", max_length=12, choices=SecondaryDamage, blank=True)
    secondary_damage_note = models.TextField("二次被害の内容", blank=True, validators=[reason_text])
    # Keys of INVESTIGABLE, with commas. A mark counts only while its field is blank.
    investigated = models.CharField("調査中の項目", max_length=60, blank=True, default="", editable=False)
    activity = models.ForeignKey(
        "registry.Activity", models.PROTECT, null=True, blank=True, related_name="incidents", verbose_name="業務"
    )
    personal_file = models.ForeignKey(
        "file_register.PersonalFile",
        models.PROTECT,
        null=True,
        blank=True,
        related_name="incidents",
        verbose_name="個人情報ファイル",
    )
    outsourcing = models.ForeignKey(
        "records.Outsourcing", models.PROTECT, null=True, blank=True, related_name="incidents", verbose_name="外部委託"
    )
    # It says which of the contract's companies is meant (incidents.cases.contractors).
    contract_version = models.ForeignKey(
        "records.OutsourcingVersion",
        models.PROTECT,
        null=True,
        blank=True,
        related_name="+",
        verbose_name="委託先の記録票",
    )
    provision = models.ForeignKey(
        "records.Provision", models.PROTECT, null=True, blank=True, related_name="incidents", verbose_name="外部提供"
    )
    related_to = models.ForeignKey(
        "self", models.PROTECT, null=True, blank=True, related_name="+", verbose_name="他の実施機関の事故"
    )
    notice_exemption = models.CharField("本人に通知しない場合", max_length=16, choices=NoticeExemption, blank=True)
    substitute_measure = models.TextField("本人への通知に代わる措置", blank=True, validators=[reason_text])
    exempt_persons = models.PositiveIntegerField("通知しない本人の数", null=True, blank=True)  # null: all not yet told
    # When that was decided or taken back: on a day before it, it is read from the trail.
    exemption_decided_on = models.DateField("通知の例外を判断した日", null=True, blank=True)
    # The codes of the laws that were asked, with commas; empty unless it was closed here
    # (incidents.duties.applicable_laws).
    closed_under = models.CharField("報告義務の有無を確認した法律", max_length=40, blank=True, editable=False)
    # Null also where an earlier release closed or cancelled it, which asked for no last report.
    ended_on = models.DateField("終了・取消しの日", null=True, blank=True, editable=False)
    # The office's decision, with the ground that the facts gave then (incidents.duties.severity); null: none.
    is_serious = models.BooleanField("重大事故の判定", null=True, blank=True)
    serious_reason = models.TextField("重大事故の判定の理由", blank=True, validators=[reason_text])
    serious_ground = models.CharField("重大事故の判定の対象", max_length=40, blank=True, editable=False)
    publication = models.CharField("公表方法", max_length=8, choices=Publication, blank=True)
    publication_ground = models.TextField("公表方法の理由", blank=True, validators=[reason_text])
    # A publication that is held back is stored as withheld, so nothing shows it. The reason outlasts the hold.
    held_until = models.DateField("公表の保留を見直す日", null=True, blank=True)
    hold_reason = models.TextField("公表を保留した理由", blank=True, validators=[reason_text])
    # False: it came from a table, whose words its account opens with.
    has_private_note = models.BooleanField("報告の内容は内部用", default=False, editable=False)
    cancel_reason = models.TextField("取消の理由", blank=True, validators=[reason_text])
    lock = models.PositiveIntegerField("保存回数", default=0)
    token = models.UUIDField("送信票", unique=True, editable=False)
    source_note = models.CharField("出典・注記", max_length=300, blank=True)

    CODE_LISTS = {"closed_under": dict(Law.choices), "investigated": INVESTIGABLE}

    objects = IncidentQuerySet.as_manager()

    class Meta:
        verbose_name = "事故"
        verbose_name_plural = "事故"
        ordering = ["-pk"]
        # By the day of occurrence: the list in its order, and what is counted of one cause or kind in a period.
        indexes = [
            models.Index(StartTransform("occurred_on"), "id", name="incident_by_day"),
            models.Index(EndTransform("occurred_on"), name="incident_by_last_day"),
            models.Index(fields=["status"], name="incident_by_status"),
            models.Index("cause_code", StartTransform("occurred_on"), name="incident_by_cause"),
            models.Index("kind", StartTransform("occurred_on"), name="incident_by_kind"),
            # What may be a 重大事故, however long ago it occurred (assessments.accidents).
            models.Index(fields=["filed_on"], name="incident_by_filing"),
            models.Index(fields=["id"], condition=MY_NUMBER_OR_SERIOUS, name="incident_of_my_number"),
        ]
        constraints = [
            models.UniqueConstraint(
                name="incident_receipt_once",
                fields=["receipt_year", "receipt_serial"],
                violation_error_message="この受付番号は、使用済みです。",
            ),
            models.CheckConstraint(
                name="incident_cancelled_has_reason",
                condition=~Q(status="cancelled") | ~Q(cancel_reason=""),
                violation_error_message="取消には、その理由が必要です。",
            ),
            models.CheckConstraint(
                name="incident_withheld_has_ground",
                condition=~Q(publication="withheld") | ~Q(publication_ground=""),
                violation_error_message="公表しないときは、その理由が必要です。",
            ),
            models.CheckConstraint(
                name="incident_exemption_has_measure",
                condition=~Q(notice_exemption="difficult") | ~Q(substitute_measure=""),
                violation_error_message="本人に通知しないときは、代替措置が必要です。",
            ),
        ]

    def __str__(self) -> str:
        return self.title

    @classmethod
    def owned_by(cls, departments: Iterable[int]) -> Q:
        """Every department that shares the case sees it as its own."""
        shares = cls._meta.get_field("departments").related_model.objects
        shared = shares.filter(department__in=departments, is_removed=False)
        return Q(department__in=departments) | Q(pk__in=shared.values("incident"))

    @property
    def shown_state(self) -> ShownState:
        """The state as pages show it."""
        status = IncidentStatus(self.status)
        return ShownState(_LOOKS[status], status.label)  # a list asks for each of its rows

    @property
    def receipt_number(self) -> str:
        """「令和8年度第14号」; empty for a case without one."""
        return f"{fiscal_year.label(self.receipt_year)}第{self.receipt_serial}号" if self.receipt_year else ""

    @property
    def outside_name(self) -> str:
        """In mail, calendar files and file names: its title may tell of a person."""
        return self.receipt_number or "受付番号なし"

    @property
    def actor_words(self) -> str:
        """「委託事業者（区内病院）」."""
        label = str(ActorKind(self.actor).label)  # a list asks for each of its rows
        return f"{label}（{self.actor_note}）" if self.actor_note else label

    @property
    def is_attack(self) -> bool:
        """By its kind or its channel."""
        return self.channel in _ATTACKS or self.kind.is_attack

    def is_investigated(self, key: str) -> bool:
        """Return whether the office has marked that fact of INVESTIGABLE as 調査中."""
        return key in self.investigated.split(",")

    @property
    def publication_words(self) -> str:
        return "公表を保留" if self.held_until else self.get_publication_display()

    @property
    def is_harmless(self) -> bool:
        """It is known that nothing leaked, was lost or was damaged."""
        return all(getattr(self, name) == Harm.NO for name in HARMS)

    @property
    def is_all_clear(self) -> bool:
        """Nothing leaked, and no loss or damage is known or feared."""
        return self.leakage == Harm.NO and {self.loss, self.damage} <= {"", Harm.NO}

    @property
    def leak_mark(self) -> str:
        return NO_LEAK if self.leakage == Harm.NO else ""

    @property
    def harm_words(self) -> str:
        """「漏えいのおそれ、毀損」. 「なし」 is a value too, so it is empty only while nothing is known."""
        endings = {Harm.YES: "", Harm.FEARED: "のおそれ"}
        harms = [label + endings[harm] for name, label in HARMS.items() if (harm := getattr(self, name)) in endings]
        if harms or self.leakage != Harm.NO:
            return "、".join(harms)
        return "漏えい等なし" if self.is_harmless else "漏えいなし"

    @property
    def occurred_words(self) -> str:
        """When it occurred, as understood: 令和3年5月ごろ, both ends of a range, or 不明."""
        return occurrence.display_approximate(self.occurred_on)

    @property
    def first_known_on(self) -> PartialDate:
        """知った日: the first recorded day on which anybody of the ward, or who works for it, noticed or knew."""
        return self.noticed_on or self.knew_first_on or self.office_knew_on

    @property
    def knew_first_on(self) -> PartialDate:
        """The department's day of knowing, or the office's if that is earlier: a resident may call the office first."""
        is_earlier = _is_before(self.office_knew_on, self.department_knew_on)
        return self.office_knew_on if is_earlier else self.department_knew_on

    def clean(self) -> None:
        """The days in the order of things: occurred, noticed, known, published (ValidationError)."""
        known = [
            ("noticed_on", self.noticed_on, "occurred_on", self.occurred_on),
            ("department_knew_on", self.department_knew_on, "occurred_on", self.occurred_on),
            ("department_knew_on", self.department_knew_on, "noticed_on", self.noticed_on),
            ("office_knew_on", self.office_knew_on, "occurred_on", self.occurred_on),
            ("office_knew_on", self.office_knew_on, "noticed_on", self.noticed_on),
            ("reported_on", self.reported_on, "occurred_on", self.occurred_on),
            ("reported_on", self.reported_on, "noticed_on", self.noticed_on),
            ("reported_on", self.reported_on, "department_knew_on", self.department_knew_on),
            ("reported_on", self.reported_on, "office_knew_on", self.office_knew_on),
            ("published_on", self.published_on, "noticed_on", self.noticed_on),
            ("published_on", self.published_on, "department_knew_on", self.department_knew_on),
            ("published_on", self.published_on, "office_knew_on", self.office_knew_on),
            ("published_on", self.published_on, "occurred_on", self.occurred_on),
        ]
        wrong = {
            later: f"{self._label(later)}（{day.text}）が、{self._label(earlier)}（{before.text}）より前です。"
            for later, day, earlier, before in known
            if _is_before(day, before)
        }
        if is_ditto(self.cause):
            wrong["cause"] = "「同上」ではなく、この事故の原因を入力してください。"
        if self.occurred_on.is_blank and not occurrence.is_unknown(self.occurred_on):
            wrong["occurred_on"] = "発生日を入力してください。年または月までの入力も可能です。"
        if wrong:
            raise ValidationError(wrong)

    def _label(self, name: str) -> str:
        return str(self._meta.get_field(name).verbose_name)


def _is_before(day: PartialDate, other: PartialDate) -> bool:
    """Whether the whole of `day` lies before `other` begins; a month does not lie before a day in it."""
    if day.is_blank or other.is_blank or day.end is None or other.start is None:
        return False
    return day.end < other.start
