"""The main menu (主なメニュー): its entries, the lists that are tabs under each, and which pages belong to a list.

An app's urls.py says the latter with `in_menu`.
"""

from collections import defaultdict
from dataclasses import dataclass, replace
from functools import cache

from django.urls import URLPattern, get_resolver

from organization.models import Role
from organization.permissions import RULES

_ENTRIES_OF: dict[str, set[str]] = defaultdict(set)


@dataclass(frozen=True)
class Page:
    """A top-level page: its label, the short form for the narrow rail, and its route if that is not its action."""

    label: str
    short: str
    route: str = ""


@dataclass(frozen=True)
class Entry:
    """A line of the menu. It leads to the first of its `pages` (actions); several are drawn as tabs."""

    icon: str
    pages: tuple[str, ...]
    label: str = ""  # of several pages together; a single page lends its own
    short: str = ""
    needs: str = ""  # an action without which its pages are left to a later entry


Menu = list[tuple[str, list[Entry]]]


def in_menu(entries: str, *patterns: URLPattern) -> list[URLPattern]:
    """`patterns`, whose pages mark the list of this action as the current one; several are separated by spaces."""
    for pattern in patterns:
        _ENTRIES_OF[pattern.name or ""].update(entries.split())
    return list(patterns)


def entries_of(page: str) -> set[str]:
    """The actions of the lists that the route `page` belongs to."""
    get_resolver().url_patterns  # noqa: B018  imports the URLconf, which calls `in_menu`
    return {page, *_ENTRIES_OF.get(page, ())}


PAGES = {
    "home": Page("ホーム", "ホーム"),
    "due_calendar": Page("期限カレンダー", "期限"),
    "proposal_list": Page("案件", "案件"),
    "request_list": Page("開示等請求", "請求"),
    "referral_list": Page("開示等請求の照会", "照会"),
    "request_figures": Page("開示等請求の状況", "請求"),
    "check_redaction": Page("墨塗りの検査", "墨塗り"),
    "incident_list": Page("事故", "事故"),
    "spread_list": Page("横展開", "横展開"),
    "spread_answer_list": Page("横展開の照会", "照会"),
    "complaint_list": Page("苦情", "苦情"),
    "meeting_list": Page("会議", "会議"),
    "followup_list": Page("要対応事項", "要対応"),
    "precedent_list": Page("先例", "先例"),
    "criterion_list": Page("承認基準", "基準"),
    "amendment_list": Page("条例改正", "改正"),
    "member_list": Page("委員", "委員"),
    "activity_list": Page("業務登録", "業務"),
    "personal_file_list": Page("個人情報ファイル", "ファイル"),
    "outsourcing_list": Page("外部委託", "委託"),
    "linkage_list": Page("電算結合", "結合"),
    "out_of_purpose_list": Page("目的外利用", "利用"),
    "provision_list": Page("外部提供", "提供"),
    "partner_list": Page("相手方", "相手方"),
    "supervision_list": Page("監督と検証", "検証"),
    "inspection_list": Page("実地検査", "検査"),
    "misfit_list": Page("台帳の点検", "点検"),
    "flow_map": Page("情報の流れ", "流れ"),
    "safeguard_board": Page("安全管理措置", "安全"),
    "assessed_work_list": Page("特定個人情報保護評価", "評価"),
    "audit_list": Page("監査", "監査"),
    "finding_list": Page("指摘事項", "指摘"),
    "training_list": Page("研修", "研修"),
    "disposal_list": Page("廃棄予定一覧", "廃棄"),
    "annual_report": Page("運用状況", "運用"),
    "survey_list": Page("状況調査", "調査"),
    "survey_sheet_list": Page("状況調査票", "調査票"),
    "matter_list": Page("個人情報保護委員会対応", "委員会"),
    "dispatch_list": Page("発出簿", "発出簿"),
    "change_list": Page("変更履歴", "履歴"),
    "trail_check_list": Page("履歴の検証", "検証"),
    "look_list": Page("閲覧履歴", "閲覧"),
    "master_list": Page("マスタ管理", "マスタ"),
    "department_list": Page("組織", "組織"),
    "people_list": Page("担当と異動", "担当"),
    "access_change_list": Page("権限の変更", "権限"),
    "layout_list": Page("様式", "様式"),
    "import_list": Page("取込み", "取込み"),
    "system_state": Page("稼働状況", "稼働"),
    "job_list": Page("一括処理の状況", "処理"),
    "first_steps": Page("初期設定", "設定"),
    "admin": Page("管理サイト", "管理", route="admin:index"),
}

_HOME, _PROPOSALS = Entry("home", ("home",)), Entry("doc", ("proposal_list",))
_ACTIVITIES = Entry("docs", ("activity_list",))
_KINDS = ("outsourcing_list", "linkage_list", "out_of_purpose_list", "provision_list")
_RECORDS = Entry(
    "link",
    (*_KINDS, "partner_list", "supervision_list", "inspection_list", "misfit_list", "flow_map"),
    "記録票",
    "記録票",
)
_WARD_WIDE = ("activity_list", "personal_file_list", *_KINDS)  # lists in which a department sees the others' rows too
_COUNCIL = ("meeting_list", "followup_list", "precedent_list", "criterion_list", "amendment_list", "member_list")
_REQUESTS = ("request_list", "referral_list", "request_figures", "check_redaction")
_CHECKS = ("assessed_work_list", "audit_list", "finding_list", "training_list", "disposal_list")
_ANSWERS = ("referral_list", "survey_sheet_list", "spread_answer_list", "audit_list", "finding_list", "disposal_list")
_REPORTS = ("annual_report", "survey_list", "survey_sheet_list", "matter_list", "dispatch_list")
_TRAIL = ("change_list", "trail_check_list", "look_list", "access_change_list")
_PEOPLE = ("department_list", "people_list", "access_change_list")
_SETTINGS = (*_PEOPLE, "layout_list", "import_list", "system_state", "job_list", "trail_check_list", "first_steps")

# By subject. Nobody gets more entries than these 13, whatever their roles.
_OF_THE_WARD: Menu = [
    (
        "業務",
        [
            _HOME,
            Entry("clock", ("due_calendar",)),
            _PROPOSALS,
            Entry("key", _REQUESTS, "開示等請求", "請求"),
            Entry("alert", ("incident_list", "spread_list", "spread_answer_list", "complaint_list"), "事故", "事故"),
            Entry("people", _COUNCIL, "審議会", "審議会"),
        ],
    ),
    ("台帳", [_ACTIVITIES, Entry("db", ("personal_file_list",)), _RECORDS]),
    (
        "点検・報告",
        [
            Entry("shield", ("safeguard_board", *_CHECKS), "評価・監査", "監査"),
            Entry("chart", _REPORTS, "運用状況", "運用"),
            Entry("history", _TRAIL, "変更履歴", "履歴", needs="change_list"),
        ],
    ),
    ("管理", [Entry("cols", ("master_list", *_SETTINGS, "admin"), "設定・取込み", "設定")]),
]
# By what a department does: it files, it answers, it reports an incident.
_OF_A_DEPARTMENT: Menu = [
    (
        "業務",
        [
            _HOME,
            _PROPOSALS,
            Entry("inbox", (*_ANSWERS, "safeguard_board", "request_list", "check_redaction"), "照会・調査", "照会"),
            Entry("alert", ("incident_list",)),
        ],
    ),
    (
        "台帳",
        [
            _ACTIVITIES,
            Entry("db", ("personal_file_list", "assessed_work_list"), "個人情報ファイル", "ファイル"),
            _RECORDS,
        ],
    ),
    ("参考", [Entry("info", ("due_calendar", *_COUNCIL, "training_list", "job_list"), "期限・審議会など", "参考")]),
]


@cache
def menu_of(roles: frozenset[str]) -> Menu:
    """The entries of these roles, each with the pages that they may open. The permission table never changes."""
    left = {action for action in PAGES if roles & RULES[action].grants.keys()}
    menu = []
    for title, entries in _OF_A_DEPARTMENT if _is_a_department(roles) else _OF_THE_WARD:
        shown = []
        for entry in entries:
            pages = tuple(action for action in entry.pages if action in left)
            if pages and (not entry.needs or entry.needs in pages):
                left -= set(pages)
                named = entry if len(pages) > 1 else PAGES[pages[0]]
                shown.append(replace(entry, pages=pages, label=named.label, short=named.short))
        if shown:
            menu.append((title, shown))
    return menu


def query_of(page: str, roles: frozenset[str]) -> str:
    """What the menu's link to a page asks for: a department begins with its own rows."""
    return "?own=1" if page in _WARD_WIDE and _is_a_department(roles) else ""


def _is_a_department(roles: frozenset[str]) -> bool:
    return roles <= {Role.CLERK, Role.HEAD}


def current_page(menu: Menu, route: str) -> str:
    """The page of `menu` that `route` is, or else belongs to; "" if there is none."""
    pages, lists = [page for _, entries in menu for entry in entries for page in entry.pages], entries_of(route)
    return route if route in pages else next((page for page in pages if page in lists), "")
