"""Lists the settings that are still unconfirmed after the initial setup.

Work can begin without them: the national rule applies meanwhile, and the home page says so.
"""

from collections.abc import Callable
from typing import NamedTuple

from django.db.models import Exists, Model, Q, QuerySet, Subquery
from django.urls import reverse
from django.utils import timezone

from councils.models import Body
from disclosures.models import FeeSchedule, TermPolicy
from incidents.models import LeakPolicy, PublicationPolicy
from nerima_core.common.regime import Regime
from nerima_core.dispatches.models import ApprovalPolicy, Mode
from nerima_core.organization import features, rules
from nerima_core.organization.models import Assignment, Department, Role, User, Ward
from nerima_privacy.public.models import PublicPolicy
from registry.file_register.models import FilePolicy


class Setting(NamedTuple):
    """A setting to be made after the initial setup. It is outstanding while `lacks()` returns a row.

    `page` is the route that edits it, and `code` that route's argument, a master's code. `meanwhile` tells the user
    what applies until it is made.
    """

    title: str
    meanwhile: str
    module: str
    lacks: Callable[[], QuerySet]
    code: str
    page: str = "create_master"
    action: str = "edit_reference"
    role: str = ""  # the role of the user who is to be registered
    office_id: int | None = None

    @property
    def url(self) -> str:
        """The URL of the page that edits this setting.

        A master data form then returns to the list of unmade settings.
        """
        url = reverse(self.page, args=[self.code] if self.code else [])
        if self.page in ("create_master", "change_master"):
            url += f"?next={reverse('first_steps')}"
        if self.role:
            url += f"&role={self.role}"
        if self.office_id and self.role in (Role.OFFICE, Role.HEAD):
            url += f"&department={self.office_id}"
        return url


def _without(model: type[Model], **conditions: object) -> Callable[[], QuerySet]:
    return lambda: User.objects.filter(~Exists(model._default_manager.filter(**conditions)))


def _unconfirmed_terms() -> QuerySet:
    """Return the current and future rules for request deadlines under the Act (期限の方針) that are unconfirmed."""
    return TermPolicy.objects.filter(regime=Regime.ACT, is_confirmed=False).exclude(valid_to__lte=timezone.localdate())


_PEOPLE = ("users", "create_master", "edit_organization")
_OFFICE_HEADS = Assignment.objects.filter(role=Role.HEAD, department__assignments__role=Role.OFFICE)
_NO_HEAD = ApprovalPolicy.objects.filter(~Exists(_OFFICE_HEADS), mode=Mode.IN_APPLICATION)
_NO_CONTACT = Ward.objects.filter(Q(address="") | Q(telephone=""))
SETTINGS = (
    Setting("担当者", "請求や事故の処理に必要です。", "", _without(Assignment, role=Role.OFFICE), *_PEOPLE,
            role=Role.OFFICE),
    Setting("決裁する課長", "担当課の課長を登録するまで、決裁を依頼できません。", "", _NO_HEAD.all, *_PEOPLE,
            role=Role.HEAD),
    Setting("監査の担当者", "監査の実施に必要です。", "audits", _without(Assignment, role=Role.AUDITOR), *_PEOPLE,
            role=Role.AUDITOR),
    Setting("開示等請求の期限", "延長の日数と根拠の条も照合します。未確認の日数は、法の上限で計算します。", "requests",
            _unconfirmed_terms, "term-policies", "master_rows"),
    Setting("手数料と写しの費用", "登録するまで、通知書に金額は入りません。", "requests",
            _without(FeeSchedule), "fee-schedules"),
    Setting("条例要配慮個人情報の定め", "確認するまで、漏えい等報告の要否は法の基準で判定します。", "incidents",
            _without(LeakPolicy), "leak-policies"),
    Setting("事故の公表の基準", "登録するまで、公表の時期は判定しません。", "incidents",
            _without(PublicationPolicy), "publication-policies"),
    Setting("本人の数が少ないファイルの公表", "確認するまで、法が公表を求めるファイルのみ公表します。", "files",
            _without(FilePolicy, publishes_small__isnull=False), "file-policies", "change_master"),
    Setting("業務登録の公表の範囲", "登録するまで、業務登録は公表しません。", "activities",
            _without(PublicPolicy), "public-policies"),
    Setting("審議会の定め", "会議の登録に必要です。", "meetings", _without(Body), "", "create_body", "create_body"),
    Setting("所在地と電話番号", "登録するまで、通知書の問合せ先に入りません。", "",
            _NO_CONTACT.all, "municipality", "master_rows", "edit_organization"),
)  # fmt: skip


def open_settings(user: User) -> list[Setting]:
    """Return the outstanding settings that `user` may edit, among the features in use. Takes one query."""
    own = [one for one in SETTINGS if one.module not in features.codes_off() and rules.may(user, one.action)]
    asked = {f"lacks_{place}": Exists(one.lacks()) for place, one in enumerate(own)}
    offices = Department.objects.as_of(timezone.localdate()).filter(name__in=Ward.objects.values("office"))
    found = User.objects.filter(pk=user.pk).values(office_id=Subquery(offices.values("pk")[:1]), **asked).get()
    unsettled = [setting for setting, name in zip(own, asked, strict=True) if found[name]]
    return [setting._replace(office_id=found["office_id"]) for setting in unsettled]
