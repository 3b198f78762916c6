"""はじめての設定: what a new ward needs before the application is of use, in the order in which it is done."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from django.db.models import Exists, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.http import require_GET

from common.regime import Regime
from councils.models import Appointment, Body, BodyRule
from disclosures.kinds import KINDS
from disclosures.models import RequesterKind, TermPolicy
from dispatches.models import ApprovalPolicy
from file_register.models import FilePolicy, PersonalFileVersion
from incidents.models import IncidentKind, LeakPolicy, PublicationPolicy
from organization import first_passwords, rules
from organization.models import Assignment, Department, DepartmentKind, OrganHead, Role, User, Ward
from public.models import PublicPolicy
from records.models import OutsourcingVersion
from registry.models import ActivityVersion

_MASTER = "create_master"


@dataclass(frozen=True)
class Step:
    """設定のひとつ: done once `rows` has any; `page` and `arguments` say where, `action` who may do it."""

    code: str
    title: str
    why: str
    button: str
    rows: Callable[[], QuerySet]
    page: str
    arguments: tuple[str, ...]
    action: str
    whose: str = "管理者"

    @property
    def url(self) -> str:
        """Where it is done; a master's form leads back here."""
        back = f"?next={reverse('first_steps')}" if self.page == _MASTER else ""
        return reverse(self.page, args=self.arguments) + back

    @property
    def review_url(self) -> str:
        """Where a master that has been entered is seen."""
        return reverse("master_rows", args=self.arguments) if self.page == _MASTER else ""


def _terms_of_every_kind() -> QuerySet:
    terms = TermPolicy.objects.filter(regime=Regime.ACT)
    return terms.filter(*(Exists(terms.filter(kind=kind)) for kind in KINDS[Regime.ACT]))


def _everybody_has_a_password() -> QuerySet:
    return Assignment.objects.filter(~Exists(first_passwords.waiting()), role=Role.OFFICE)


_ORGANIZATION, _REFERENCE = "edit_organization", "edit_reference"
STEPS = [
    Step(
        "ward", "自治体",
        "名称、所在地、電話番号、担当課の名称を登録します。所在地と電話番号は、通知書の問合せ先になります。",
        "自治体を登録",
        lambda: Ward.objects.exclude(address="").exclude(telephone=""), _MASTER, ("municipality",), _ORGANIZATION,
    ),
    Step(
        "departments", "組織", "局、部、課の表（CSV、Excel）を取り込みます。", "組織を取り込む",
        lambda: Department.objects.filter(kind=DepartmentKind.SECTION), "import_register", ("departments",),
        _ORGANIZATION,
    ),
    Step(
        "users", "利用者と担当",
        "利用者の所属と役割の一覧を取り込みます。取込みの後、「初期パスワード」を発行します。",
        "利用者を取り込む",
        lambda: Assignment.objects.filter(role=Role.OFFICE), "import_register", ("users",), _ORGANIZATION,
    ),
    Step(
        "activities", "業務登録", "現行の台帳を、登録年月日を保ったまま移行します。", "業務登録を取り込む",
        ActivityVersion.objects.all, "import_register", ("registry",), "import_register",
    ),
    Step(
        "files", "個人情報ファイル", "ファイルの登録を移行します。公表は、移行後に情報公開課が確認して行います。",
        "個人情報ファイルを取り込む",
        PersonalFileVersion.objects.all, "import_register", ("files",), "import_register",
    ),
    Step(
        "choices", "標準の区分", "請求者の区分、不開示の条文、事故の種別、保存年限などを一括して登録します。",
        "標準の区分を登録",
        lambda: IncidentKind.objects.filter(Exists(RequesterKind.objects.all())), "starting_choices", (), _REFERENCE,
    ),
    Step(
        "council", "審議会", "審議会や審査会の名称、定足数、開催回の数え方を登録します。", "審議会を登録",
        Body.objects.all, "create_body", (), _REFERENCE,
    ),
    Step(
        "council_rules", "審議会の定め", "定足数と開催回の数え方を設定します。", "審議会の定めを登録",
        BodyRule.objects.all, _MASTER, ("body-rules",), _REFERENCE,
    ),
    Step(
        "terms", "開示等請求の期限",
        "開示、訂正、利用停止の3種類です。初期値は法定の日数のため、条例と照合してください。",
        "期限の方針を登録",
        _terms_of_every_kind, _MASTER, ("term-policies",), _REFERENCE,
    ),
    Step(
        "publication", "事故の公表の基準", "直ちに公表する事故の基準と、一括公表の間隔を設定します。",
        "公表の基準を登録",
        PublicationPolicy.objects.all, _MASTER, ("publication-policies",), _REFERENCE,
    ),
    Step(
        "public", "公表の方針", "一般に公表する範囲を設定します。設定するまで、業務登録は公表されません。",
        "公表の方針を登録",
        PublicPolicy.objects.all, _MASTER, ("public-policies",), _REFERENCE,
    ),
    Step(
        "approval", "決裁の方法",
        "通知書や報告を発出する前の決裁を、このシステムで行うか、記録だけにするかを選択します。",
        "決裁の方法を選択",
        lambda: ApprovalPolicy.objects.exclude(mode=""), _MASTER, ("approval-policy",), _REFERENCE,
    ),
]  # fmt: skip
# Not every municipality needs these, so the dashboard does not ask for them.
FURTHER_STEPS = [
    Step(
        "passwords", "初期パスワード", "取り込んだ利用者の全員に一括して発行します。", "初期パスワードを発行",
        _everybody_has_a_password, "issue_first_passwords", (), "issue_first_passwords",
    ),
    Step(
        "records", "記録票", "外部委託、電算結合、目的外利用、外部提供の現行の台帳を移行します。", "記録票を取り込む",
        OutsourcingVersion.objects.all, "import_list", (), "import_register",
    ),
    Step(
        "members", "審議会の委員", "会議を開く前に、委員と委嘱の期間を登録します。", "委員を登録",
        Appointment.objects.all, "member_list", (), "appoint_member", "審議会事務局",
    ),
    Step(
        "heads", "実施機関の長", "通知書に氏名を記載する場合や、職務代理者を置く場合に登録します。",
        "実施機関の長を登録",
        OrganHead.objects.all, _MASTER, ("organ-heads",), _ORGANIZATION,
    ),
    Step(
        "file_policy", "個人情報ファイルの方針",
        "単票に記載する請求の窓口と、本人の数が少ないファイルを公表するかどうかを設定します。",
        "ファイルの方針を登録",
        FilePolicy.objects.all, _MASTER, ("file-policies",), _REFERENCE,
    ),
    Step(
        "leak_policy", "漏えい等報告の方針", "条例要配慮個人情報を条例で定めているかどうかを設定します。",
        "報告の方針を登録",
        LeakPolicy.objects.all, _MASTER, ("leak-policies",), _REFERENCE,
    ),
]  # fmt: skip


@dataclass(frozen=True)
class State:
    """設定のひとつの状態: whether it is done, and whether this person may do it."""

    step: Step
    is_done: bool
    is_mine: bool


def states(user: User, steps: Sequence[Step] = STEPS) -> list[State]:
    """Every step as it stands; one statement."""
    done = User.objects.filter(pk=user.pk).values(**{step.code: Exists(step.rows()) for step in steps}).get()
    return [State(step, done[step.code], rules.may(user, step.action)) for step in steps]


def left_for(user: User) -> int:
    """How many steps are left of which this person may do at least one; else 0."""
    if not user.roles_today & {Role.ADMIN, Role.OFFICE}:
        return 0
    left = [state for state in states(user) if not state.is_done]
    return len(left) if any(state.is_mine for state in left) else 0


@require_GET
def first_steps(request: HttpRequest) -> HttpResponse:
    """はじめての設定."""
    every = states(request.user, STEPS + FURTHER_STEPS)
    found = every[: len(STEPS)]
    context = {"states": found, "further": every[len(STEPS) :], "done": sum(state.is_done for state in found)}
    return render(request, "home/first_steps.html", context)
