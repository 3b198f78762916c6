"""The main menu (主なメニュー): its seven entries, the pages under each, and which routes belong to each list.

An app's urls.py assigns routes to lists with `in_menu`. `web.role_menus` picks the pages of each role.
"""

from collections import defaultdict
from dataclasses import dataclass

from django.urls import URLPattern, get_resolver

from nerima_core.organization.models import Role
from nerima_core.organization.permissions import RULES

_ENTRIES_OF: dict[str, list[str]] = defaultdict(list)


@dataclass(frozen=True)
class Page:
    """A top-level page: its label, a shorter label for the submenu, and its URL name if that differs
    from its action.
    """

    label: str
    short: str = ""
    route: str = ""


@dataclass(frozen=True)
class MenuEntry:
    """An entry of the main menu.

    It links to the first of its `pages` (action names), and lists them while one is open.
    """

    label: str
    short: str  # the label in the narrow sidebar
    icon: str
    pages: tuple[str, ...]
    others: tuple[str, ...] = ()  # collapsed under "other lists" (その他の一覧)

    @property
    def all_pages(self) -> tuple[str, ...]:
        return self.pages + self.others

    @property
    def has_one_page(self) -> bool:
        return len(self.all_pages) == 1


def in_menu(entries: str, *patterns: URLPattern) -> list[URLPattern]:
    """Place the URL patterns under the menu's list pages named in `entries`, and return the patterns.

    `entries` has space-separated route names. On the patterns' pages, the menu highlights the first of them that the
    user may open.
    """
    for pattern in patterns:
        _ENTRIES_OF[pattern.name or ""].extend(entries.split())
    return list(patterns)


def entries_of(page: str) -> set[str]:
    """Return the route name `page` and those of the list pages under which the menu places it, as a set."""
    return set(lists_of(page))


def lists_of(page: str) -> list[str]:
    """Return the route name `page`, then those of the list pages under which the menu places it, in
    `in_menu`'s order.
    """
    get_resolver().url_patterns  # noqa: B018  imports the URLconf, which calls `in_menu`
    return [page, *_ENTRIES_OF.get(page, ())]


def routes_of(*lists: str) -> set[str]:
    """Return the route names of these list pages and of all the pages that the menu places under them."""
    return {action for action in RULES if not entries_of(action).isdisjoint(lists)}


PAGES = {
    "home": Page("ホーム", "要対応"),
    "due_calendar": Page("期限カレンダー"),
    "proposal_list": Page("案件"),
    "request_list": Page("開示等請求", "請求"),
    "referral_list": Page("開示等請求の照会", "照会"),
    "request_figures": Page("開示等請求の状況", "状況"),
    "check_redaction": Page("墨塗りの検査"),
    "incident_list": Page("事故"),
    "spread_list": Page("横展開"),
    "spread_answer_list": Page("横展開の照会"),
    "complaint_list": Page("苦情"),
    "meeting_list": Page("会議"),
    "followup_list": Page("要対応事項"),
    "precedent_list": Page("先例"),
    "criterion_list": Page("承認基準"),
    "amendment_list": Page("条例改正"),
    "member_list": Page("委員"),
    "activity_list": Page("業務登録"),
    "personal_file_list": Page("個人情報ファイル"),
    "outsourcing_list": Page("外部委託"),
    "linkage_list": Page("電算結合"),
    "out_of_purpose_list": Page("目的外利用"),
    "provision_list": Page("外部提供"),
    "partner_list": Page("相手方"),
    "supervision_list": Page("監督と検証"),
    "inspection_list": Page("実地検査"),
    "misfit_list": Page("台帳の点検"),
    "flow_map": Page("情報の流れ"),
    "register_changes": Page("異動一覧"),
    "safeguard_board": Page("安全管理措置"),
    "assessed_work_list": Page("特定個人情報保護評価", "評価"),
    "audit_list": Page("監査"),
    "finding_list": Page("指摘事項"),
    "training_list": Page("研修"),
    "disposal_list": Page("廃棄予定一覧", "廃棄予定"),
    "annual_report": Page("運用状況"),
    "site_status": Page("公表サイト"),
    "survey_list": Page("状況調査"),
    "survey_sheet_list": Page("状況調査票"),
    "matter_list": Page("個人情報保護委員会対応", "委員会対応"),
    "dispatch_list": Page("発出簿"),
    "change_list": Page("変更履歴"),
    "trail_check_list": Page("履歴の検証"),
    "look_list": Page("閲覧履歴"),
    "master_list": Page("マスタ管理"),
    "department_list": Page("組織"),
    "people_list": Page("担当と異動"),
    "access_change_list": Page("権限の変更"),
    "role_list": Page("役割の一覧"),
    "layout_list": Page("様式"),
    "import_list": Page("取込み"),
    "system_state": Page("稼働状況"),
    "job_list": Page("一括処理の状況", "一括処理"),
    "first_steps": Page("初期設定"),
    "choose_modules": Page("使用する機能"),
    "admin": Page("管理サイト", route="admin:index"),
}

_KINDS = ("outsourcing_list", "linkage_list", "out_of_purpose_list", "provision_list")
REGISTERS = ("activity_list", "personal_file_list", *_KINDS)  # lists in which a department sees the others' rows too
TRAIL_LISTS = ("look_list", "trail_check_list", "role_list")
_CHECKS = ("safeguard_board", "assessed_work_list", "audit_list", "finding_list", "training_list")

MENU = (
    MenuEntry("ホーム", "ホーム", "home", ("home", "due_calendar")),
    MenuEntry(
        "台帳・手続",
        "台帳",
        "docs",
        ("proposal_list", *REGISTERS),
        ("partner_list", "supervision_list", "inspection_list", "misfit_list", "flow_map", "register_changes"),
    ),
    MenuEntry("開示等請求", "請求", "key", ("request_list", "referral_list", "request_figures", "check_redaction")),
    MenuEntry("事故・苦情", "事故", "alert", ("incident_list", "spread_list", "spread_answer_list", "complaint_list")),
    MenuEntry(
        "審議会",
        "審議会",
        "people",
        ("meeting_list", "followup_list", "member_list"),
        ("precedent_list", "criterion_list", "amendment_list"),
    ),
    MenuEntry(
        "点検・報告",
        "点検",
        "shield",
        ("change_list", *_CHECKS, "annual_report", "survey_sheet_list"),
        ("survey_list", "site_status", "matter_list", "dispatch_list", "disposal_list", *TRAIL_LISTS),
    ),
    MenuEntry(
        "設定",
        "設定",
        "cols",
        (
            "first_steps",
            "master_list",
            "department_list",
            "people_list",
            "layout_list",
            "import_list",
            "choose_modules",
        ),
        ("access_change_list", "system_state", "job_list", "admin"),
    ),
)


def query_of(page: str, roles: frozenset[str]) -> str:
    """Return the query string for a menu link: "?own=1" on a register if the user has only department
    roles, else "".
    """
    return "?own=1" if page in REGISTERS and roles <= {Role.CLERK, Role.HEAD} else ""
