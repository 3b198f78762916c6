"""はじめての設定: what a new ward needs before the application is of use, in the order in which it is done."""

from collections.abc import Callable
from dataclasses import dataclass

from django.db.models import Exists, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.http import require_GET

from common.regime import Regime
from councils.models import Body, BodyRule
from disclosures.kinds import KINDS
from disclosures.models import RequesterKind, TermPolicy
from file_register.models import PersonalFileVersion
from incidents.models import IncidentKind
from organization import rules
from organization.models import Assignment, Department, DepartmentKind, Role, User, Ward
from public.models import PublicPolicy
from registry.models import ActivityVersion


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

    @property
    def url(self) -> str:
        """Where it is done."""
        return reverse(self.page, args=self.arguments)


def _terms_of_every_kind() -> QuerySet:
    terms = TermPolicy.objects.filter(regime=Regime.ACT)
    return terms.filter(*(Exists(terms.filter(kind=kind)) for kind in KINDS[Regime.ACT]))


_ORGANIZATION, _REFERENCE = "edit_organization", "edit_reference"
STEPS = [
    Step(
        "ward", "区の名称", "様式と公表のページに出ます。", "区の名称を入力する",
        Ward.objects.all, "admin:organization_ward_add", (), _ORGANIZATION,
    ),
    Step(
        "departments", "組織", "部と課の表（CSV、Excel）を取り込みます。", "組織を取り込む",
        lambda: Department.objects.filter(kind=DepartmentKind.SECTION), "import_register", ("departments",),
        _ORGANIZATION,
    ),
    Step(
        "users", "利用者と担当", "だれが、どの課で、何をするかの表です。パスワードは「担当と異動」で決めます。",
        "利用者を取り込む",
        lambda: Assignment.objects.filter(role=Role.OFFICE), "import_register", ("users",), _ORGANIZATION,
    ),
    Step(
        "activities", "業務登録", "いまの台帳を、登録年月日のとおりに移します。", "業務登録を取り込む",
        ActivityVersion.objects.all, "import_register", ("registry",), "import_register",
    ),
    Step(
        "files", "個人情報ファイル", "ファイルの登録を移します。公表は、そのあと情報公開課が一件ずつ確かめて行います。",
        "個人情報ファイルを取り込む",
        PersonalFileVersion.objects.all, "import_register", ("files",), "import_register",
    ),
    Step(
        "choices", "はじめの区分", "請求者の区分、不開示の条文、事故の種別、保存年限などを、まとめて入れます。",
        "はじめの区分を入れる",
        lambda: IncidentKind.objects.filter(Exists(RequesterKind.objects.all())), "starting_choices", (), _REFERENCE,
    ),
    Step(
        "council", "審議会", "名称と種類を書きます。略号は半角の英字で決めます（例：council）。", "審議会を登録する",
        Body.objects.all, "admin:councils_body_add", (), _REFERENCE,
    ),
    Step(
        "council_rules", "審議会の定め", "定足数と回の数えかたを決めます。", "審議会の定めを登録する",
        BodyRule.objects.all, "admin:councils_bodyrule_add", (), _REFERENCE,
    ),
    Step(
        "terms", "開示等請求の期限", "開示、訂正、利用停止の三つです。法律の日数が入っているので、条例と見くらべます。",
        "期限の方針を登録する",
        _terms_of_every_kind, "admin:disclosures_termpolicy_add", (), _REFERENCE,
    ),
    Step(
        "public", "公表の方針", "だれでも見られるものを決めます。それまで業務登録は出ません。", "公表の方針を登録する",
        PublicPolicy.objects.all, "admin:public_publicpolicy_add", (), _REFERENCE,
    ),
]  # fmt: skip


@dataclass(frozen=True)
class State:
    """設定のひとつの状態: whether it is done, and whether this person may do it."""

    step: Step
    is_done: bool
    is_mine: bool


def states(user: User) -> list[State]:
    """Every step as it stands; one statement."""
    done = User.objects.filter(pk=user.pk).values(**{step.code: Exists(step.rows()) for step in STEPS}).get()
    return [State(step, done[step.code], rules.may(user, step.action)) for step in STEPS]


def left_for(user: User) -> int:
    """How many steps are left of which this person may do at least one; else 0."""
    if not user.roles_today & {Role.ADMIN, Role.OFFICE}:
        return 0
    left = [state for state in states(user) if not state.is_done]
    return len(left) if any(state.is_mine for state in left) else 0


@require_GET
def first_steps(request: HttpRequest) -> HttpResponse:
    """はじめての設定."""
    found = states(request.user)
    context = {"states": found, "done": sum(state.is_done for state in found)}
    return render(request, "home/first_steps.html", context)
