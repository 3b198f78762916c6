"""次第: the blocks and items of a meeting, and the 諮問 whose numbers no reordering changes."""

from collections.abc import Iterable

from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Q

from councils.models.bodies import Body
from councils.models.meetings import Meeting, OfMeeting
from nerima_core.common.validators import reason_text
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel
from registry.records.models import Proposal


class BlockKind(models.TextChoices):
    """議事の区分: Ⅰ 報告 / Ⅱ 諮問 / Ⅲ 報告."""

    REPORT = "report", "報告"
    CONSULTATION = "consultation", "諮問"
    OTHER = "other", "その他"


class Subject(models.TextChoices):
    """議題の種類: where an item comes from."""

    PROPOSAL = "proposal", "案件"
    PRE_APPROVAL = "pre_approval", "事前一括承認基準の適用"
    INCIDENT = "incident", "事故の報告"
    AUDIT = "audit", "監査"
    ASSESSMENT = "assessment", "特定個人情報保護評価"
    AMENDMENT = "amendment", "条例改正"
    FOLLOW_UP = "follow_up", "要対応事項の報告"
    FREE = "free", "その他"


class Consultation(TrackedModel):
    """諮問: a question put to a body under a number of its own; one 諮問 may carry records of several kinds."""

    body = models.ForeignKey(Body, models.PROTECT, related_name="consultations", verbose_name="審議体")
    # Within what the number counts, as the body's rule had it when it was given: "term:7", "year:2012", "all".
    series = models.CharField("番号の数え方", max_length=20)
    number = models.PositiveIntegerField("諮問番号")
    proposal = models.OneToOneField(
        Proposal, models.PROTECT, null=True, blank=True, related_name="consultation", verbose_name="案件"
    )
    title = models.CharField("件名", max_length=300)
    given_on = models.DateField("付番日")
    # 法129条: what the law still lets a council be asked, from 2023-04-01 on; empty before.
    ground = models.CharField("諮問の根拠", max_length=200, blank=True)
    source_note = models.CharField("備考", max_length=300, blank=True)

    class Meta:
        verbose_name = "諮問"
        verbose_name_plural = "諮問"
        ordering = ["body", "series", "number"]
        constraints = [
            models.UniqueConstraint(
                name="consultation_number_once",
                fields=["body", "series", "number"],
                violation_error_message="この諮問番号は、既に使われています。",
            ),
            models.CheckConstraint(
                name="consultation_number_positive",
                condition=Q(number__gt=0),
                violation_error_message="諮問番号は1以上です。",
            ),
        ]

    def __str__(self) -> str:
        return f"諮問第{self.number}号"


class AgendaBlock(OfMeeting, TrackedModel):
    """議事の区分: one of the parts Ⅰ, Ⅱ, Ⅲ of a meeting, numbered by its place."""

    meeting = models.ForeignKey(Meeting, models.PROTECT, related_name="blocks", verbose_name="会議")
    kind = models.CharField("区分", max_length=12, choices=BlockKind)
    heading = models.CharField("見出し", max_length=40)
    position = models.PositiveSmallIntegerField("順")
    is_removed = models.BooleanField("取りやめ", default=False)

    class Meta:
        verbose_name = "議事の区分"
        verbose_name_plural = "議事の区分"
        ordering = ["position", "pk"]

    def __str__(self) -> str:
        return self.heading


class AgendaItem(CountedSaves, OfMeeting, TrackedModel):
    """議題: one item; its own number follows from its place, its 諮問番号 from the 諮問."""

    meeting = models.ForeignKey(Meeting, models.PROTECT, related_name="items", verbose_name="会議")
    block = models.ForeignKey(AgendaBlock, models.PROTECT, related_name="items", verbose_name="議事の区分")
    position = models.PositiveSmallIntegerField("順")
    subject = models.CharField("種類", max_length=16, choices=Subject)
    title = models.CharField("議題", max_length=300)
    # Only the line that is printed: 高齢社会対策課・光が丘総合福祉事務所. Who is meant is in `presenters`.
    presenter = models.CharField("説明担当課", max_length=200, blank=True)
    # Who explained it at the meeting, by title. Only a person enters it.
    explainer = models.CharField("説明者", max_length=60, blank=True, default="")
    is_oral = models.BooleanField("口頭", default=False)
    consultation = models.ForeignKey(
        Consultation, models.PROTECT, null=True, blank=True, related_name="items", verbose_name="諮問"
    )
    proposal = models.ForeignKey(
        Proposal, models.PROTECT, null=True, blank=True, related_name="agenda_items", verbose_name="案件"
    )
    amendment = models.ForeignKey(
        "councils.Amendment", models.PROTECT, null=True, blank=True, related_name="items", verbose_name="条例改正"
    )
    incident = models.ForeignKey(
        "incidents.Incident", models.PROTECT, null=True, blank=True, related_name="agenda_items", verbose_name="事故"
    )
    # The row of another kind that it is about (councils.agenda.matters).
    matter_kind = models.CharField("対象の種類", max_length=20, blank=True, default="", editable=False)
    matter_row = models.PositiveBigIntegerField("対象の番号", null=True, blank=True, editable=False)
    # What a report of several rows lists, so that the next report leaves them out (`Matter.keys`).
    matter_keys = models.JSONField("報告の対象", default=list, blank=True, editable=False)
    # 法129条: with a point the item is a 諮問 about that alone, and its proposal is only reported.
    point = models.TextField("諮問する論点", blank=True, default="", validators=[reason_text])
    # Of an item without a proposal: the same matter at the meeting that put it off.
    carried_from = models.ForeignKey(
        "self", models.PROTECT, null=True, blank=True, related_name="carried_to", verbose_name="持越し元の議題"
    )
    # Since when it is dealt with; an item begun and without an outcome is the one in progress.
    begun_at = models.TimeField("審議開始の時刻", null=True, blank=True)
    is_public = models.BooleanField("公開", default=True)
    closed_ground = models.TextField("非公開の理由", blank=True, validators=[reason_text])
    public_title = models.CharField("公表用の議題名", max_length=300, blank=True, default="")
    # False if it was heard under an earlier release, so that its papers are reprinted as the members had them.
    marks_closed_pages = models.BooleanField("資料への非公開の表示", default=True, editable=False)
    is_removed = models.BooleanField("取りやめ", default=False)
    # Removed by the cancellation of its meeting and not on purpose, so it is offered for another agenda.
    is_dropped = models.BooleanField("会議の中止による削除", default=False, editable=False)
    lock = models.PositiveIntegerField("保存回数", default=0)
    # Null in new rows. It stays because the signed history holds it.
    token = models.UUIDField("送信票", unique=True, null=True, editable=False)

    class Meta:
        verbose_name = "議題"
        verbose_name_plural = "議題"
        ordering = ["block__position", "position", "pk"]
        constraints = [
            models.UniqueConstraint(
                name="agendaitem_consultation_once_a_meeting",
                fields=["meeting", "consultation"],
                condition=Q(is_removed=False, consultation__isnull=False),
                violation_error_message="この諮問は、この会議の次第に既にあります。",
            ),
            models.UniqueConstraint(
                name="agendaitem_proposal_once_a_meeting",
                fields=["meeting", "proposal", "block"],
                condition=Q(is_removed=False, proposal__isnull=False),
                violation_error_message="この案件は、この区分に既にあります。",
            ),
            models.CheckConstraint(
                name="agendaitem_closed_has_ground",
                condition=Q(is_public=True) | ~Q(closed_ground=""),
                violation_error_message="非公開の議題には、その理由が必要です。",
            ),
        ]

    def __str__(self) -> str:
        return self.title

    @classmethod
    def owned_by(cls, departments: Iterable[int]) -> Q:
        """Match the items that one of `departments` presents: it owns the proposal, or was chosen as a presenter."""
        chosen = apps.get_model("councils", "Presenter").objects.filter(department__in=departments, is_removed=False)
        return Proposal.owned_by(departments, "proposal__") | Q(pk__in=chosen.order_by().values("item"))

    @classmethod
    def shared_with(cls, departments: Iterable[int]) -> Q:
        """Every department reads what was said in public."""
        return Q(is_public=True, meeting__is_public=True)

    @property
    def is_closed(self) -> bool:
        """Say whether it is heard in closed session, by itself or with its whole meeting."""
        return not (self.is_public and self.meeting.is_public)

    @property
    def public_wording(self) -> str:
        """Return the title for a reader to whom it is closed."""
        return self.public_title or "非公開の議題"

    @property
    def lacks_number(self) -> bool:
        """Whether it is a 諮問 without its number."""
        return self.block.kind == BlockKind.CONSULTATION and self.consultation_id is None

    @property
    def may_be_oral(self) -> bool:
        """Whether it is other business, such as the next meeting's day, which needs no paper or presenter."""
        return self.subject == Subject.FREE and self.block.kind == BlockKind.OTHER

    @property
    def is_oral_report(self) -> bool:
        """The mark does not count once the item has become a 諮問."""
        return self.is_oral and self.block.kind != BlockKind.CONSULTATION

    @property
    def goes_without_paper(self) -> bool:
        return self.may_be_oral or self.is_oral_report

    @property
    def needs_paper(self) -> bool:
        """Whether the packet waits for its paper. A typed report, or one on a 要対応事項, may be oral."""
        if self.is_oral_report:
            return False
        is_typed = self.subject in (Subject.FREE, Subject.FOLLOW_UP)
        return not is_typed or self.block.kind == BlockKind.CONSULTATION

    @property
    def reports_filing(self) -> bool:
        """Say whether its proposal is reported, as opposed to being put to the council for approval."""
        return bool(self.point) or self.block.kind != BlockKind.CONSULTATION

    @property
    def asked_title(self) -> str:
        """Return the subject of its letters and its result, which for a point is not the proposal itself."""
        if not self.point:
            return self.title
        return f"{self.title.removesuffix('について')[:280]}の論点について"

    @property
    def printed_presenters(self) -> list[str]:
        """Return the names of the printed line one by one. They never decide who reads or hears of the item."""
        return [name.strip() for name in self.presenter.replace("、", "・").split("・") if name.strip()]

    def clean(self) -> None:
        """The block is the meeting's, a 諮問 stands in a block of 諮問 and belongs to the body (ValidationError)."""
        if self.block_id and self.block.meeting_id != self.meeting_id:
            raise ValidationError({"block": "この会議の区分ではありません。"})
        if self.consultation_id and self.block.kind != BlockKind.CONSULTATION:
            raise ValidationError({"block": "諮問は、諮問の区分に置いてください。"})
        if self.consultation_id and self.consultation.body_id != self.meeting.body_id:
            raise ValidationError({"consultation": "他の審議体の諮問です。"})
