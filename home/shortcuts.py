"""The dashboard's ways to start: the buttons beside its heading, and a department's tiles (手続を始める)."""

from dataclasses import dataclass, replace
from datetime import date

from common import fiscal_year
from common.municipality import localize
from organization import rules
from organization.models import Role, User
from records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from reports.models import AnnualReport
from web.routes import url_of

_INTENTIONS = [
    (OUTSOURCING, "個人情報を扱う業務を事業者に委託する", "out"),
    (LINKAGE, "外部のシステムと回線で接続する", "link"),
    (OUT_OF_PURPOSE, "他の課の個人情報を利用する", "flow"),
    (PROVISION, "区の外部に個人情報を提供する", "people"),
]


@dataclass(frozen=True)
class Shortcut:
    """A link. `note` is a tile's second line, `css` a button's look."""

    label: str
    url: str
    icon: str
    note: str = ""
    css: str = "btn-n"


def buttons(user: User, today: date) -> list[Shortcut]:
    """Of a person with several roles only the last main button is the primary one."""
    year = fiscal_year.of(today) - 1
    report, issued = f"{url_of('annual_report')}?year={year}", AnnualReport.objects.exclude(issued_on=None)
    owes_report = rules.may(user, "issue_annual_report") and not issued.filter(fiscal_year=year).exists()
    audits, administers = rules.may(user, "change_list"), rules.may(user, "edit_organization")
    others = [
        (audits, Shortcut("履歴の検証", url_of("trail_check_list"), "shield")),
        (administers, Shortcut("マスタ管理", url_of("master_list"), "db")),
        (rules.may(user, "move_staff"), Shortcut("一括異動", url_of("move_staff"), "out")),
        (owes_report, Shortcut("運用状況を作成", report, "chart")),
        (rules.may(user, "report_incident"), Shortcut("事故を報告", url_of("report_incident"), "alert", css="btn-d")),
    ]
    main = [
        (audits, Shortcut("変更履歴", url_of("change_list"), "history")),
        (administers, Shortcut("担当と異動", url_of("people_list"), "people")),
        (Role.SECRETARIAT in user.roles_today, Shortcut("会議を登録", url_of("create_meeting"), "plus")),
        (rules.may(user, "receive_request"), Shortcut("請求を受付", url_of("receive_request"), "plus")),
    ]
    shown = [button for is_shown, button in others + main if is_shown]
    if any(is_shown for is_shown, _ in main):
        shown[-1] = replace(shown[-1], css="btn-p")
    return shown


def tiles(user: User) -> list[Shortcut]:
    """Named by what the department intends, with the form that it takes; none for other roles."""
    if not rules.may(user, "find_procedures"):
        return []
    guide, activities = url_of("find_procedures"), url_of("activity_list")
    if len(user.department_ids_today) == 1:
        activities += f"?department={min(user.department_ids_today)}"
    return [
        Shortcut("個人情報を扱う業務を始める・変更する", activities, "docs", "業務登録"),
        *(
            Shortcut(localize(label), f"{guide}?kind={kind.code}", icon, kind.label)
            for kind, label, icon in _INTENTIONS
        ),
        Shortcut("必要な手続を調べる", guide, "info", "質問に答えると、必要な様式を案内します"),
    ]
