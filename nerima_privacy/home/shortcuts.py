"""The home page's shortcuts: the buttons beside its heading, and the links for departments and auditors."""

from dataclasses import dataclass

from django.urls import reverse

from nerima_core.organization import features, rules
from nerima_core.organization.models import Role, User
from nerima_core.organization.paper_approvals import works_alone
from nerima_core.web.menu import PAGES
from registry.records.planning.forms import intention_choices
from registry.records.sheets.kinds import KINDS

_ICONS = {"outsourcing": "out", "linkage": "link", "out-of-purpose": "flow", "provision": "people"}
_REGISTERS = ["activity_list", "personal_file_list", *(kind.list_page for kind in KINDS.values())]
_SUBJECTS = {
    "activity_list": "業務の登録",
    "personal_file_list": "ファイル簿",
    "request_list": "開示等請求",
    "incident_list": "事故の報告",
    "meeting_list": "審議会",
}
_FILINGS = [
    ("create_activity", "個人情報を扱う業務を始める", "docs", "業務登録"),
    ("create_personal_file", "名簿やデータベースを作る", "plus", "個人情報ファイル"),
    ("choose_change", "登録した内容を変更する", "pen", "変更、廃止"),
]


@dataclass(frozen=True)
class Shortcut:
    """A link on the home page. `note` is its second line, and `css` an extra CSS class."""

    label: str
    url: str
    icon: str = ""
    note: str = ""
    css: str = ""


def purpose() -> str:
    """Return the welcome sentence that says what the product is for, omitting features that are off."""
    subjects = "、".join(words for route, words in _SUBJECTS.items() if features.is_on(route))
    return f"個人情報保護の事務（{subjects or '記録'}）を、期限とともに管理するシステムです。"


def is_department_clerk(user: User) -> bool:
    """Return whether the user is a clerk without the office role.

    Such a user's home page begins with the filing shortcuts. For the office's own clerks it begins with the tasks.
    """
    return Role.CLERK in user.roles_today and Role.OFFICE not in user.roles_today


def buttons(user: User, *, is_setting_up: bool = False) -> list[Shortcut]:
    """Return the buttons that the user sees beside the home page's heading.

    None of them is styled as primary, because the first task's button is. While the ward is being set up, only the
    urgent ones are shown: reporting an incident and receiving a request.
    """
    is_secretary = Role.SECRETARIAT in user.roles_today and rules.may(user, "create_meeting")
    has_report_button = rules.may(user, "report_incident") and not is_department_clerk(user)
    routine = [
        (rules.may(user, "move_staff"), Shortcut("一括異動", reverse("move_staff"), "out")),
        (rules.may(user, "edit_organization"), Shortcut("担当と異動", reverse("people_list"), "people")),
        (Role.ADMIN in user.roles_today, Shortcut("管理サイト", reverse("admin:index"), "db")),
        (is_secretary, Shortcut("会議を登録", reverse("create_meeting"), "plus")),
    ]
    pressing = [
        (has_report_button, Shortcut("事故を報告", reverse("report_incident"), "alert", css="btn-d")),
        (rules.may(user, "receive_request"), Shortcut("請求を受付", reverse("receive_request"), "plus")),
    ]
    offered = pressing if is_setting_up else routine + pressing
    return [button for is_shown, button in offered if is_shown]


def filing_shortcuts(user: User) -> list[Shortcut]:
    """Return the shortcuts that start a filing or an incident report, labelled by what the department wants to do.

    The list is empty unless the user is a clerk, a department head or the only officer.
    """
    if user.roles_today.isdisjoint([Role.CLERK, Role.HEAD]) and not works_alone(user):
        return []
    filings = [Shortcut(words, reverse(route), *look) for route, words, *look in _FILINGS if rules.may(user, route)]
    if rules.may(user, "find_procedures"):
        guide = reverse("find_procedures")
        for code, words in intention_choices():
            filings.append(Shortcut(words, f"{guide}?kind={code}", _ICONS[code], KINDS[code].label))
        filings.append(Shortcut("必要な手続を調べる", guide, "info", "マイナンバーを扱う場合、分からない場合"))
    if is_department_clerk(user) and rules.may(user, "report_incident"):
        filings.append(Shortcut("事故を報告", reverse("report_incident"), "alert", "誤送付、紛失など", "is-alert"))
    return filings


def register_shortcuts(user: User) -> list[Shortcut]:
    """Return the links to the register lists for the office and for auditors, or [] for other users.

    They put each register one click from the home page, and a record as of a past day three clicks.
    """
    if Role.OFFICE not in user.roles_today and not rules.may(user, "unusual_changes"):
        return []
    routes = [route for route in _REGISTERS if rules.may(user, route)]
    return [Shortcut(PAGES[route].label, reverse(route)) for route in routes]
