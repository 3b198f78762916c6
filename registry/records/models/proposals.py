"""案件: the file that a department carries to the decision."""

from collections.abc import Callable, Iterable
from functools import cache
from typing import NamedTuple, Self

from django.db import models
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.db.models.functions import Coalesce, JSONObject

from nerima_core.common.detail_urls import HasPage
from nerima_core.common.validators import long_text, reason_text
from nerima_core.history.locking import CountedSaves
from nerima_core.history.models import TrackedModel, TrackedQuerySet
from nerima_core.organization.models import Department, User
from nerima_core.organization.scoping import DepartmentScoped
from registry.activities.models import Activity
from registry.records.models.record_versions import RecordVersion, taken_out
from registry.records.models.retention import RetentionPeriod
from registry.records.states import FINAL, UNDECIDED, WAITING, Status


class _Kind(NamedTuple):
    """What a proposal needs of a kind of record to load its versions."""

    model: type[RecordVersion]
    related: tuple[str, ...]


_KINDS: dict[str, _Kind] = {}
# `Proposal.owner` as an expression.
PROPOSAL_OWNER = Coalesce("transferred_to", "department")


def register_kind(code: str, model: type[RecordVersion], related: tuple[str, ...]) -> None:
    """Let proposals carry versions of `model`, loaded with `select_related(*related)`; called in AppConfig.ready."""
    _KINDS[code] = _Kind(model, related)
    _kinds_there.cache_clear()


class ShownState(NamedTuple):
    """状態の表示: code of the look, and the word."""

    code: str
    label: str


class ProposalQuerySet(TrackedQuerySet):
    """Reads of the files."""

    def with_unmet_conditions(self) -> Self:
        """Those with a condition of the council that nobody has reported as met."""
        return self.filter(~Q(conditions="") | ~Q(report_conditions=""), conditions_met_on=None)

    def with_kinds(self) -> Self:
        """With the kinds of their 記録票, for pages that only read: `records` then need not ask which there are."""
        return self.annotate(kinds=_kinds_there())


@cache  # putting it together takes longer than the database's answer
def _kinds_there() -> JSONObject:
    there = {code: kind.model.objects.filter(proposal=OuterRef("pk")) for code, kind in _KINDS.items()}
    return JSONObject(**{code: Exists(rows.order_by()) for code, rows in there.items()})


class Proposal(CountedSaves, DepartmentScoped, TrackedModel, HasPage):
    """案件: one or more records that a department files together."""

    title = models.CharField("件名", max_length=200)
    department = models.ForeignKey(Department, models.PROTECT, related_name="proposals", verbose_name="所管課")
    # 移管: who answers for a closed proposal, whose papers keep `department`. Derived as a record's; read `owner`.
    transferred_to = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, editable=False, related_name="+", verbose_name="移管先の課"
    )
    status = models.CharField("状態", max_length=16, choices=Status, default=Status.DRAFT)
    # Who wrote it: a head may submit directly only what they wrote themselves. Null: taken over from paper.
    written_by = models.ForeignKey(
        User, models.PROTECT, null=True, blank=True, related_name="proposals", verbose_name="起案者"
    )
    # The ward's own filing: its number, how long it is kept, and why, in the words of the 起案.
    document_number = models.CharField("文書番号", max_length=60, blank=True)
    retention = models.ForeignKey(
        RetentionPeriod, models.PROTECT, null=True, blank=True, related_name="proposals", verbose_name="保存年限"
    )
    filing_reason = models.TextField("起案の理由", blank=True, validators=[long_text])
    form_date = models.DateField("提出日", null=True, blank=True)
    # The day of the 決裁 on paper that the only officer entered with the latest submission; None if a head approved.
    paper_approved_on = models.DateField("紙の決裁日", null=True, blank=True, editable=False)
    # 移行: the day on which it came in from the former register. What was over by then is asked of nobody.
    migrated_on = models.DateField("移行日", null=True, blank=True, editable=False)
    return_reason = models.TextField("差戻しの理由", blank=True)
    late_reason = models.TextField("事後届出の理由", blank=True, default="", validators=[reason_text])
    # What the council said beside its decision.
    conditions = models.TextField("付された条件", blank=True, validators=[reason_text])
    report_conditions = models.TextField("報告に付された条件", blank=True, default="", validators=[reason_text])
    conditions_met_on = models.DateField("条件に対応した日", null=True, blank=True)
    conditions_report = models.TextField("条件への対応の内容", blank=True, default="", validators=[reason_text])
    # The last meeting that put its 諮問 off.
    deferred_on = models.DateField("継続審議となった日", null=True, blank=True, editable=False)
    rejection_reason = models.TextField("不承認の理由", blank=True, validators=[reason_text])
    # 資料の提出依頼: open while it has a day. The trail keeps those that were answered or cancelled.
    paper_due_on = models.DateField("資料の提出期限", null=True, blank=True)
    paper_request = models.TextField("資料の提出依頼の内容", blank=True, validators=[reason_text])
    lock = models.PositiveIntegerField("保存回数", default=0)
    token = models.UUIDField("送信票", unique=True, editable=False)
    # What 必要な手続を調べる found to be needed, or to be looked into, beside the records.
    further_procedures = models.JSONField("関連する手続", default=list, blank=True, editable=False)
    # The business whose 業務登録 was last started from here; its registration links the sheets.
    new_activity = models.ForeignKey(
        Activity, models.PROTECT, null=True, blank=True, editable=False, related_name="+", verbose_name="新規登録の業務"
    )
    source_note = models.CharField("出典・注記", max_length=200, blank=True)

    TRAIL_LABELS = {"new_activity": "新規登録の業務の番号"}
    CODE_LISTS = {"further_procedures": {"file": "個人情報ファイルの登録", "assessment": "特定個人情報保護評価"}}

    objects = ProposalQuerySet.as_manager()

    class Meta:
        verbose_name = "案件"
        verbose_name_plural = "案件"
        indexes = [models.Index(fields=["status", "form_date"], name="proposal_by_status")]
        constraints = [
            models.CheckConstraint(
                name="proposal_submitted_has_form_date",
                condition=~Q(status__in=FINAL) | Q(form_date__isnull=False),
                violation_error_message="提出した案件には提出日が必要です。",
            )
        ]

    def __str__(self) -> str:
        return self.title

    def save(self, *args: object, **kwargs: object) -> None:
        """An open proposal is filed under its owner, whichever step has opened it again."""
        if self.transferred_to is not None and self.status in UNDECIDED:
            self.department, self.transferred_to = self.transferred_to, None
        super().save(*args, **kwargs)

    @property
    def is_closed(self) -> bool:
        """Whether the procedure is over: the proposal was decided, withdrawn or imported."""
        return self.status not in UNDECIDED

    def parents_to_lock(self) -> QuerySet[Activity]:
        sheets = [kind.model.objects.filter(proposal=self.pk).order_by().values("activity") for kind in _KINDS.values()]
        return Activity.objects.filter(pk__in=sheets[0].union(*sheets[1:]).order_by())

    @property
    def owner(self) -> Department:
        """所管課: the department that filed it, or that the one activity of its sheets has gone to."""
        return self.transferred_to or self.department

    @classmethod
    def owned_by(cls, departments: Iterable[int], path: str = "") -> Q:
        """The rows whose `owner` is one of `departments`; `path` leads to them from another table."""
        filed = Q((f"{path}department__in", departments), (f"{path}transferred_to", None))
        return filed | Q((f"{path}transferred_to__in", departments))

    @classmethod
    def shared_with(cls, departments: Iterable[int]) -> Q:
        """The department that filed it, and from submission on the one that shall provide for a 目的外利用."""
        uses = _KINDS["out-of-purpose"].model
        shown = uses.objects.filter(uses.shown_to_provider(departments))
        return Q(department__in=departments) | Q(pk__in=shown.values("proposal"))

    @classmethod
    def requested_from(cls, departments: Iterable[int]) -> Q:
        """The proposals of `departments` for which a paper is requested."""
        return Q(department__in=departments, paper_due_on__isnull=False)

    @classmethod
    def deferred(cls) -> Q:
        """The proposals that a council has put off (継続審議)."""
        return Q(deferred_on__isnull=False)

    @property
    def all_conditions(self) -> str:
        """Those of the decision and those of the report."""
        return "\n".join(filter(None, [self.conditions, self.report_conditions]))

    @property
    def has_unmet_conditions(self) -> bool:
        """As `with_unmet_conditions`."""
        return bool(self.all_conditions) and self.conditions_met_on is None

    @property
    def is_called_off(self) -> bool:
        """Whether none of its sheets goes ahead. It takes queries: not for lists."""
        return all(one.is_called_off or one.status in (Status.WITHDRAWN, Status.REJECTED) for one in self.records())

    @property
    def is_waiting(self) -> bool:
        """Whether it was accepted and waits for the council."""
        return self.status in WAITING

    @property
    def awaits_paper(self) -> bool:
        """Whether a paper is requested; a request lapses when the council has dealt with the proposal."""
        return self.paper_due_on is not None and self.is_waiting

    @property
    def shown_state(self) -> ShownState:
        """The state as pages show it: a returned file is a draft again, but says so."""
        if self.status == Status.DRAFT and self.return_reason:
            return ShownState("returned", "差戻し")
        return ShownState(self.status, Status(self.status).label)  # a list asks for each of its rows

    def records(self, annotate: Callable[[QuerySet], QuerySet] = QuerySet.all) -> list[RecordVersion]:
        """Its 記録票 in the order of the file, without those taken out of the draft."""
        if self.status != Status.WITHDRAWN:
            return self._records(lambda rows: annotate(rows.exclude(status=Status.WITHDRAWN)))
        return self._records(lambda rows: annotate(rows.exclude(taken_out(rows.model))))

    def removed_records(self) -> list[RecordVersion]:
        """The 記録票 taken out of the draft."""
        return self._records(lambda rows: rows.filter(taken_out(rows.model), status=Status.WITHDRAWN))

    def _records(self, narrowed: Callable[[QuerySet], QuerySet]) -> list[RecordVersion]:
        """One statement asks which kinds there are, unless `with_kinds` has, and one each fetches these."""
        kinds = getattr(self, "kinds", None)
        if kinds is None:
            kinds = type(self).objects.with_kinds().values_list("kinds", flat=True).get(pk=self.pk)
        found: list[RecordVersion] = []
        for code, kind in _KINDS.items():
            if kinds[code]:
                found += narrowed(kind.model.objects.filter(proposal=self.pk).select_related(*kind.related).order_by())
        # A merged copy (registry.filing.timeline) belongs to the proposal of its original, but takes no step with it.
        found = [one for one in found if not (one.replaces and one.replaces.proposal_id == self.pk)]
        for record in found:
            record.proposal = self
        return sorted(found, key=lambda record: (record.position, record.pk))
