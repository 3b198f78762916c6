"""記録票: what all kinds of records share."""

from collections.abc import Iterable
from datetime import date, timedelta
from functools import reduce
from operator import and_, or_

from django.core.exceptions import ValidationError
from django.db import models
from django.db.models import Case, Exists, F, OuterRef, Q, When
from django.db.models.functions import Coalesce

from nerima_core.common.detail_urls import HasPage
from nerima_core.common.fields import PartialDateField
from nerima_core.common.row_fields import Column, RowsField
from nerima_core.common.validators import long_text, reason_text
from nerima_core.history.versions import VersionModel
from nerima_core.organization.models import Department
from nerima_core.organization.scoping import DepartmentScoped
from registry.activities.models import Activity
from registry.activities.models.custom_fields import CustomValuesField
from registry.records.interview.stored_answers import AnswersField
from registry.records.models.grounds import NumberData, SensitiveData
from registry.records.states import SETTLED, UNDECIDED, UNDER_REVIEW, WAITING, Route, Status

# 根拠文書: what obliges or allows, as the ward received it (死産届: 東京都の事務連絡; domain §5.3-4).
GROUND_DOCUMENTS = (
    Column("issued_by", "発出元"),
    Column("number", "文書番号"),
    Column("dated", "日付", is_date=True),
    Column("subject", "件名", needed=True),
    Column("article", "条"),
    Column("force", "義務・任意（できる規定）", choices={"duty": "義務", "discretion": "できる規定"}),
)
# `RecordVersion.owner` as an expression.
OWNER = Coalesce(
    Case(When(valid_from=None, then="proposal__transferred_to"), default="transferred_to"), "proposal__department"
)


class RecordVersion(DepartmentScoped, VersionModel, HasPage):
    """記録票の版: one state of a record as its sheet prints it; names stand as they were typed."""

    # Name of the foreign key to what the record is a version of; set by each kind.
    IDENTITY: str
    REGISTER: str  # the kind's code, by which a custom field names its register
    # 提供課の同意の撤回: a column of a 目的外利用 alone.
    consent_ends_on: date | None = None
    # The office settles the route when it accepts.
    PROPOSED_IN = {"route": (Status.DRAFT, *UNDER_REVIEW, Status.WITHDRAWN)}

    proposal = models.ForeignKey("records.Proposal", models.PROTECT, related_name="%(class)ss", verbose_name="案件")
    position = models.PositiveSmallIntegerField("案件内の順序", default=0)
    # A copy of the proposal's state, kept in step by `steps.move`: constraints and lists need it here.
    status = models.CharField("状態", max_length=16, choices=Status, default=Status.DRAFT)
    route = models.CharField("手続区分", max_length=16, choices=Route, default=Route.CONSULTATION)
    activity = models.ForeignKey(
        Activity, models.PROTECT, null=True, blank=True, related_name="%(class)ss", verbose_name="業務"
    )
    # 移管: who answers for the record in place of the proposal's department, once it is in force. The sheet stays.
    # Derived from `registry.transfers.responsible_departments` so that lists need no subquery; read it through `owner`.
    transferred_to = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, editable=False, related_name="+", verbose_name="移管先の課"
    )
    activity_number = models.CharField("業務登録番号", max_length=40, blank=True)
    department_name = models.CharField("所管課名", max_length=200, blank=True)
    activity_name = models.CharField("業務の名称", max_length=200, blank=True)
    purpose = models.TextField("目的", blank=True, validators=[long_text])
    # 審議会の日付・諮問番号: written by the decision; before it, the blank template as the sheet has it.
    council_date = PartialDateField("審議会の日付", blank=True)
    consultation_number = models.CharField("諮問番号", max_length=20, blank=True)
    reported_on = models.DateField("審議会への報告日", null=True, blank=True)
    responsible = models.CharField("個人情報保護管理責任者", max_length=100, blank=True)
    # Both are 未確認 while empty.
    sensitive_data = models.CharField("要配慮個人情報", max_length=12, choices=SensitiveData, blank=True)
    number_data = models.CharField("特定個人情報", max_length=12, choices=NumberData, blank=True)
    ground_documents = RowsField("根拠文書", GROUND_DOCUMENTS)
    # Why this is no duplicate of another record with the same activity and the same other party.
    distinction = models.CharField("既存の記録票との違い", max_length=200, blank=True, default="")
    # The interview's choices; read them through `Question.answer`. Their sentences stand in the sheet's fields.
    answers = AnswersField("選択式の回答", default=dict, blank=True, editable=False)
    # What the sheet goes on printing for a question that was answered after its acceptance.
    printed_answers = AnswersField("記録票に記載する受理時の回答", default=dict, blank=True, editable=False)
    custom_values = CustomValuesField("独自項目", default=dict, blank=True, editable=False)
    # 終了: such a version ends the one that it replaces after this day, and is itself never in force.
    ends_on = models.DateField("終了する日", null=True, blank=True)
    end_reason = models.TextField("終了の理由", blank=True, validators=[reason_text])
    is_called_off = models.BooleanField("終了の取りやめ", default=False, editable=False)  # it stays in its proposal

    # A 変更 or a 終了 took its place from its very first day: `valid_to` is `valid_from`, and it is never in force.
    is_superseded = models.BooleanField("効力発生前の変更", default=False, editable=False)

    class Meta(VersionModel.Meta):
        abstract = True
        ordering = ["position", "pk"]
        # What the lists count and order by, so that they need not read the long texts of every row.
        indexes = [models.Index(name="%(class)s_list", fields=["valid_from", "valid_to", "activity"])]

    def __str__(self) -> str:
        return self.activity_name or f"{self._meta.verbose_name}（業務未選択）"

    @classmethod
    def owned_by(cls, departments: Iterable[int]) -> Q:
        """The rows whose `owner` is one of `departments`."""
        filed = Q(proposal__department__in=departments)
        own = Q(filed, transferred_to=None) | Q(transferred_to__in=departments)
        with_proposal = Q(filed, proposal__transferred_to=None) | Q(proposal__transferred_to__in=departments)
        return Q(own, valid_from__isnull=False) | Q(with_proposal, valid_from=None)

    @property
    def owner(self) -> Department:
        """所管課: the department that filed it, or that its activity has gone to. Until it begins, its proposal's."""
        return (self.transferred_to or self.proposal.department) if self.valid_from else self.proposal.owner

    @classmethod
    def shared_with(cls, departments: Iterable[int]) -> Q:
        """Records that have been in force are open to all staff, and any other to the department that filed it."""
        return Q(valid_from__isnull=False) | Q(proposal__department__in=departments)

    @classmethod
    def once_submitted(cls) -> Q:
        """Of a file that was submitted; not a sheet that was taken out of its draft."""
        return Q(proposal__form_date__isnull=False) & (~Q(status=Status.WITHDRAWN) | ~taken_out(cls))

    def clean(self) -> None:
        """Only codes that the form knows (ValidationError by field)."""
        super().clean()
        for name, words in self.CODE_LISTS.items():
            if unknown := set(getattr(self, name)) - set(words):
                raise ValidationError({name: f"様式にない値です：{'、'.join(sorted(map(str, unknown)))}"})

    def parents_to_lock(self) -> models.QuerySet[Activity]:
        return Activity.objects.filter(pk__in=[self.activity_id])

    @property
    def shown_title(self) -> str:
        """Its 件名, or without one its activity."""
        return getattr(self, "subject", "") or str(self)

    @property
    def has_number_data(self) -> bool:
        """Whether it says that it handles 特定個人情報."""
        return self.number_data not in ("", NumberData.NONE)

    @property
    def is_change(self) -> bool:
        """変更: whether this version follows an earlier one."""
        return self.replaces_id is not None

    @property
    def has_effect(self) -> bool:
        """Whether it is settled, or accepted to be reported."""
        return self.status in SETTLED or (self.status in WAITING and self.route == Route.REPORT)

    @property
    def event(self) -> str:
        """What it does to its record, as a word."""
        return "終了" if self.is_end else "変更" if self.is_change else "開始"

    @property
    def is_migrated(self) -> bool:
        """移行: whether this version came from the former register, without the approval procedure."""
        return self.status == Status.MIGRATED

    @property
    def is_end(self) -> bool:
        """終了: whether this version takes the one before it out of force."""
        return self.ends_on is not None

    @property
    def consent_until(self) -> date | None:
        """The first day without the providing department's consent; None unless it was withdrawn."""
        return self.consent_ends_on + timedelta(days=1) if self.consent_ends_on else None


def taken_out(model: type[RecordVersion]) -> Exists:
    """取りやめ: whether a sheet was taken out by itself; the trail tells it from one withdrawn with its file."""
    back = model.history.filter(id=OuterRef("id"), action="undo_record_removal", history_id__gt=OuterRef("history_id"))
    return Exists(model.history.filter(~Exists(back), id=OuterRef("pk"), action="remove_record"))


def end_in_effect() -> Q:
    """終了が効いている: settled, or accepted to be reported, as with a case that is in force before its report."""
    accepted = Q(status__in=SETTLED) | Q(status__in=WAITING, route=Route.REPORT)
    return Q(accepted, ends_on__isnull=False, is_called_off=False)


def under_way() -> Q:
    """手続中: it has no effect yet. A record has one such version at most."""
    awaits_report = Q(status__in=WAITING, route=Route.REPORT, ends_on__isnull=False)
    return Q(status__in=UNDECIDED, valid_from__isnull=True) & ~awaits_report


def decided_has_number(name: str, *numbers: str) -> models.BaseConstraint:
    """決定 has its 諮問番号, in the bracket of the first decision or of the change."""
    return models.CheckConstraint(
        name=name,
        condition=reduce(or_, [~Q(**{number: ""}) for number in numbers], ~Q(status=Status.DECIDED)),
        violation_error_message="決定には、諮問番号が必要です。",
    )


def decided_has_day(name: str, *days: str) -> models.BaseConstraint:
    """決定 has 審議会の日付, in the bracket of the first decision or of the change; beside the number."""
    without = [Q(**{f"{day}__start": ""}) for day in days]
    return models.CheckConstraint(
        name=name,
        condition=~Q(status=Status.DECIDED) | ~reduce(and_, without),
        violation_error_message="決定には、審議会の日付が必要です。",
    )


def version_constraints(identity: str, never_in_force: Q | None = None) -> list[models.BaseConstraint]:
    """The rules that the database keeps for every kind of record; `identity` names its foreign key.

    `never_in_force`: the settled versions that may be without a first day, beside ends and what is called off.
    """
    has_start = ~Q(status__in=SETTLED) | Q(valid_from__isnull=False) | Q(ends_on__isnull=False) | Q(is_called_off=True)
    has_days = Q(valid_to__gt=F("valid_from"), is_superseded=False) | Q(valid_to=F("valid_from"), is_superseded=True)
    return [
        models.CheckConstraint(
            name="%(class)s_period_is_not_empty",
            condition=Q(valid_to__isnull=True) | Q(has_days, valid_from__isnull=False),
            violation_error_message="失効日は、効力発生日より後の日にしてください。",
        ),
        models.UniqueConstraint(
            name="%(class)s_one_undecided",
            fields=[identity],
            condition=under_way(),
            violation_error_message="この記録には手続中の変更があります。",
        ),
        models.UniqueConstraint(
            name="%(class)s_one_without_end",
            fields=[identity],
            condition=Q(valid_from__isnull=False, valid_to__isnull=True),
            violation_error_message="この記録には、終期のない版が既にあります。",
        ),
        models.UniqueConstraint(
            name="%(class)s_one_start",
            fields=[identity, "valid_from"],
            condition=Q(is_superseded=False),
            violation_error_message="この記録には、効力発生日が同じ版が既にあります。",
        ),
        models.CheckConstraint(
            name="%(class)s_settled_has_start",
            condition=has_start | never_in_force if never_in_force else has_start,
            violation_error_message="決定、報告または届出には、効力発生日が必要です。",
        ),
        models.CheckConstraint(
            name="%(class)s_in_force_by_decision",
            # In force: decided, reported, notified, or accepted under a pre-approval criterion from its 適用日.
            condition=Q(valid_from__isnull=True) | Q(status__in=SETTLED) | Q(status__in=WAITING, route=Route.REPORT),
            violation_error_message="決定または受理の前は、効力発生日を設定できません。",
        ),
        models.CheckConstraint(
            name="%(class)s_end_of_another",
            condition=Q(ends_on__isnull=True) | Q(replaces__isnull=False, valid_from__isnull=True),
            violation_error_message="終了の記録票には、終了の対象となる記録票が必要です。効力発生日は設定できません。",
        ),
    ]
