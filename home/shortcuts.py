"""The home's ways to start: the buttons beside its heading, and the links of a department and of an auditor."""

from dataclasses import dataclass
from datetime import date

from common import fiscal_year
from organization import rules
from organization.models import Role, User
from organization.paper_approvals import works_alone
from records.planning.forms import intentions
from records.sheets.kinds import KINDS
from reports.models import AnnualReport
from web.menu import PAGES
from web.routes import url_of

_ICONS = {"outsourcing": "out", "linkage": "link", "out-of-purpose": "flow", "provision": "people"}
_REGISTERS = {
    "activity_list": "docs", "personal_file_list": "docs", "outsourcing_list": "out", "linkage_list": "link",
    "out_of_purpose_list": "flow", "provision_list": "people",
}  # fmt: skip
_FILINGS = [
    ("create_activity", "個人情報を扱う業務を始める", "docs", "業務登録"),
    ("create_personal_file", "名簿やデータベースを作る", "plus", "個人情報ファイル"),
    ("choose_change", "登録した内容を変更する", "pen", "変更、廃止"),
]


@dataclass(frozen=True)
class Shortcut:
    """A link. `note` is its second line, `css` a button's look."""

    label: str
    url: str
    icon: str
    note: str = ""
    css: str = ""


def buttons(user: User, today: date) -> list[Shortcut]:
    """None is the primary one, which is that of the first task."""
    year = fiscal_year.of(today) - 1
    report, issued = f"{url_of('annual_report')}?year={year}", AnnualReport.objects.exclude(issued_on=None)
    owes_report = rules.may(user, "issue_annual_report") and not issued.filter(fiscal_year=year).exists()
    is_secretary = Role.SECRETARIAT in user.roles_today and rules.may(user, "create_meeting")
    offered = [
        (owes_report, Shortcut("運用状況を作成", report, "chart")),
        (rules.may(user, "change_list"), Shortcut("変更履歴", url_of("change_list"), "history")),
        (rules.may(user, "move_staff"), Shortcut("一括異動", url_of("move_staff"), "out")),
        (rules.may(user, "edit_organization"), Shortcut("担当と異動", url_of("people_list"), "people")),
        (is_secretary, Shortcut("会議を登録", url_of("create_meeting"), "plus")),
        (rules.may(user, "report_incident"), Shortcut("事故を報告", url_of("report_incident"), "alert", css="btn-d")),
        (rules.may(user, "receive_request"), Shortcut("請求を受付", url_of("receive_request"), "plus")),
    ]
    return [button for is_shown, button in offered if is_shown]


def starts(user: User) -> list[Shortcut]:
    """Named by what the department intends, with the form that it takes; none for other roles."""
    if user.roles_today.isdisjoint([Role.CLERK, Role.HEAD]) and not works_alone(user):
        return []
    filings = [Shortcut(words, url_of(route), *look) for route, words, *look in _FILINGS if rules.may(user, route)]
    if not rules.may(user, "find_procedures"):
        return filings
    guide = url_of("find_procedures")
    return [
        *filings,
        *(Shortcut(words, f"{guide}?kind={code}", _ICONS[code], KINDS[code].label) for code, words in intentions()),
        Shortcut("必要な手続を調べる", guide, "info", "マイナンバーを扱う場合、分からない場合"),
    ]


def lookups(user: User) -> list[Shortcut]:
    """For an auditor: each register is one page from the home, and so a record of a past day is three."""
    if not rules.may(user, "unusual_changes"):
        return []
    lists = [(route, icon) for route, icon in _REGISTERS.items() if rules.may(user, route)]
    return [
        *(Shortcut(PAGES[route].label, url_of(route), icon, "基準日時点の内容、変更の経緯") for route, icon in lists),
        Shortcut("要確認操作", url_of("unusual_changes"), "clock", "別の職員の確認を経ていない操作など"),
    ]
