"""The setup checklist (利用開始の準備) on a new ward's home page. Each step's state is computed, not ticked by hand."""

from dataclasses import dataclass
from datetime import date
from functools import partial
from typing import NamedTuple

from django.conf import settings
from django.db.models import Exists, Func, IntegerField, QuerySet, Subquery
from django.urls import reverse

from nerima_core.common import municipality
from nerima_core.exchange import presenting
from nerima_core.history.result_cache import ResultCache
from nerima_core.history.versions import VersionModel
from nerima_core.organization import features, rules
from nerima_core.organization.models import Department, Role, User, Ward
from nerima_core.web.steps import StepLink
from nerima_core.web.tasks.sources import USERS_A_DAY
from nerima_privacy.home.first_run.open_settings import Setting, open_settings
from nerima_privacy.operations.health import backups
from registry.activities.models import ActivityVersion
from registry.file_register.models import PersonalFileVersion
from registry.records.sheets.kinds import KINDS

_NAMED_SETTINGS = 3
# List route -> register name, in the order of import.
_REGISTERS = {
    "activity_list": "業務登録",
    "personal_file_list": "個人情報ファイル",
    **{kind.list_page: "記録票" for kind in KINDS.values()},
}
_MEANWHILE = {"receive_request": "請求の受付", "report_incident": "事故の報告"}


@dataclass(frozen=True)
class SetupStep:
    """One step of the setup checklist.

    `state` is its status label until it is done; `other_way` is a link in its note.
    """

    title: str
    note: str
    is_done: bool
    state: str = "未着手"
    button: StepLink | None = None
    other_way: StepLink | None = None


@dataclass(frozen=True)
class SetupChecklist:
    """The setup checklist of a new ward. `meanwhile` names the work that can be done before the steps are finished."""

    steps: list[SetupStep]
    meanwhile: str

    @property
    def done_count(self) -> int:
        return sum(step.is_done for step in self.steps)

    @property
    def first_open(self) -> SetupStep:
        return next(step for step in self.steps if not step.is_done)


class _Facts(NamedTuple):
    sections: int
    people: int
    has_staff: bool
    has_entry: bool
    open_settings: list[Setting]


_FACTS: ResultCache[_Facts] = ResultCache(room=USERS_A_DAY)


def setup_checklist_for(user: User, today: date, trail: dict[int, object]) -> SetupChecklist | None:
    """Return the setup checklist for the user's home page, or None if no step is open for this user.

    Also return None if the ward has not answered the initial setup questions.
    """
    ward = municipality.last_read()
    if ward.started_on is None:
        return None
    steps = []
    if any(rules.may(user, action) for action in ("first_steps", "create_body")):
        facts = _FACTS.get((user.pk, rules.reach(user), today, ward), partial(_read, user, today), trail)
        steps = [_people(user, facts), _registers(user, facts), _settings(user, facts.open_settings)]
    shown = [step for step in [*steps, _backup(user)] if step]
    if all(step.is_done for step in shown):
        return None
    return SetupChecklist(shown, "と".join(words for action, words in _MEANWHILE.items() if rules.may(user, action)))


def _read(user: User, today: date) -> _Facts:
    models: list[type[VersionModel]] = [ActivityVersion, PersonalFileVersion]
    models += [kind.model for kind in KINDS.values()]
    sections, people, has_staff, *entries = Ward.objects.values_list(
        _count(Department.objects.sections().as_of(today)),
        _count(User.objects.filter(is_active=True)),
        Exists(User.objects.exclude(assignments__role=Role.ADMIN)),
        *(Exists(model.objects.exclude(valid_from=None)) for model in models),
    ).get()
    return _Facts(sections, people, has_staff, any(entries), open_settings(user))


def _count(rows: QuerySet) -> Subquery:
    return Subquery(rows.order_by().values(total=Func("pk", function="COUNT", output_field=IntegerField())))


def _people(user: User, facts: _Facts) -> SetupStep | None:
    if not rules.may(user, "edit_organization"):
        return None
    title = "組織と利用者を取り込む"
    if facts.sections > 1 or facts.has_staff:  # the initial setup creates only one section (課) and no staff
        button = StepLink("初期パスワードを発行", reverse("issue_first_passwords"))
        if not facts.has_staff:
            button = StepLink("利用者を取り込む", reverse("import_register", args=["users"]))
        return SetupStep(title, f"{facts.sections:,}課、{facts.people:,}人を登録しました。", True, button=button)
    return SetupStep(
        title,
        "現在のExcelやCSVを、組織、利用者の順に取り込みます。",
        False,
        button=StepLink("組織を取り込む", reverse("import_register", args=["departments"])),
        other_way=StepLink("直接入力", reverse("department_list")),
    )


def _registers(user: User, facts: _Facts) -> SetupStep | None:
    codes = {register.list_url: register.code for register in presenting.open_registers(user)}
    lists = [route for route in _REGISTERS if route in codes and features.is_on(route)]
    if not lists:
        return None
    title = "台帳を取り込む"
    if facts.has_entry:
        return SetupStep(
            title, "台帳に登録があります。", True, button=StepLink("続けて取り込む", reverse("import_list"))
        )
    names = list(dict.fromkeys(_REGISTERS[route] for route in lists))
    order = "、".join(names) + ("の順" if len(names) > 1 else "")
    forms = [route for route in ("create_activity", "create_personal_file") if rules.may(user, route)]
    return SetupStep(
        title,
        f"現在のExcelやCSVを、{order}に取り込みます。",
        False,
        button=StepLink(title, reverse("import_register", args=[codes[lists[0]]])),
        other_way=StepLink("直接入力", reverse(forms[0])) if forms else None,
    )


def _settings(user: User, unconfirmed: list[Setting]) -> SetupStep:
    if not unconfirmed:
        return SetupStep("設定を確認する", "未確認の設定はありません。", True)
    names = "、".join(setting.title for setting in unconfirmed[:_NAMED_SETTINGS])
    if len(unconfirmed) > _NAMED_SETTINGS:
        names += "など"
    # The secretariat may make only one setting, and may not open the list of settings.
    url = reverse("first_steps") if rules.may(user, "first_steps") else unconfirmed[0].url
    title = f"設定を確認する（{len(unconfirmed)}件）"
    return SetupStep(title, f"{names}が未確認です。", False, "未確認", StepLink("設定を確認", url))


def _backup(user: User) -> SetupStep | None:
    if not (settings.WATCH_OPERATION and rules.may(user, "system_state")):
        return None
    title = "バックアップを始める"
    if backups.has_succeeded():
        return SetupStep(title, "初回のバックアップが終わりました。", True)
    note = "サーバーの担当者に、毎晩のバックアップを依頼します。初回が終わると完了になります。"
    return SetupStep(title, note, False, "未実施", StepLink("手順を表示", reverse("system_state")))
