"""主なメニュー: its entries, and which pages belong to each.

An app's urls.py says the latter with `in_menu`.
"""

from collections import defaultdict
from dataclasses import dataclass

from django.urls import URLPattern, get_resolver

_ENTRIES_OF: dict[str, set[str]] = defaultdict(set)


@dataclass(frozen=True)
class Entry:
    """A label, its short form for the narrow rail, an icon, and the action that shows it and names its route."""

    label: str
    short: str
    icon: str
    action: str
    route: str = ""  # where that is not the action


def in_menu(entries: str, *patterns: URLPattern) -> list[URLPattern]:
    """`patterns`, whose pages mark the entry of this action as the current one; several are separated by spaces."""
    for pattern in patterns:
        _ENTRIES_OF[pattern.name or ""].update(entries.split())
    return list(patterns)


def entries_of(page: str) -> set[str]:
    """The actions of the entries that the route `page` belongs to."""
    get_resolver().url_patterns  # noqa: B018  imports the URLconf, which calls `in_menu`
    return {page, *_ENTRIES_OF.get(page, ())}


SECTIONS: list[tuple[str, list[Entry]]] = [
    (
        "仕事",
        [
            Entry("はじめの画面", "はじめ", "home", "home"),
            Entry("期限の暦", "期限", "clock", "due_calendar"),
            Entry("案件", "案件", "doc", "proposal_list"),
            Entry("処理の状況", "処理", "clock", "job_list"),
            Entry("開示等請求", "請求", "inbox", "request_list"),
            Entry("墨塗りの検査", "墨塗り", "shield", "check_redaction"),
        ],
    ),
    (
        "台帳",
        [
            Entry("業務登録", "業務", "docs", "activity_list"),
            Entry("個人情報ファイル", "ファイル", "db", "personal_file_list"),
            Entry("目的外利用", "利用", "flow", "out_of_purpose_list"),
            Entry("外部提供", "提供", "flow", "provision_list"),
            Entry("外部委託", "委託", "people", "outsourcing_list"),
            Entry("電算結合", "結合", "link", "linkage_list"),
            Entry("情報の流れ", "流れ", "map", "flow_map"),
            Entry("監督と検証", "検証", "shield", "supervision_list"),
            Entry("相手方", "相手", "docs", "partner_list"),
            Entry("状況調査", "調査", "chart", "survey_list"),
            Entry("状況調査票", "調査票", "chart", "survey_sheet_list"),
            Entry("承認基準", "基準", "doc", "criterion_list"),
            Entry("事故", "事故", "alert", "incident_list"),
            Entry("特定個人情報保護評価", "評価", "shield", "assessed_work_list"),
            Entry("監査", "監査", "shield", "audit_list"),
            Entry("研修", "研修", "people", "training_list"),
            Entry("開示等請求の状況", "請求", "chart", "request_figures"),
            Entry("横展開", "横展開", "out", "spread_list"),
            Entry("横展開の照会", "照会", "out", "spread_answer_list"),
            Entry("開示等請求の照会", "開示", "msg", "referral_list"),
            Entry("廃棄予定一覧", "廃棄", "docs", "disposal_list"),
        ],
    ),
    (
        "審議会",
        [
            Entry("会議", "会議", "people", "meeting_list"),
            Entry("要望・宿題", "宿題", "msg", "followup_list"),
            Entry("先例", "先例", "search", "precedent_list"),
            Entry("条例改正", "改正", "doc", "amendment_list"),
            Entry("委員", "委員", "people", "member_list"),
        ],
    ),
    (
        "報告",
        [
            Entry("運用状況", "年報", "chart", "annual_report"),
            Entry("委員会とのやりとり", "委員会", "msg", "matter_list"),
            Entry("変更の記録", "記録", "history", "change_list"),
        ],
    ),
    (
        "管理",
        [
            Entry("はじめての設定", "設定", "check", "first_steps"),
            Entry("組織", "組織", "db", "department_list"),
            Entry("担当と異動", "担当", "people", "people_list"),
            Entry("履歴の検証", "履歴", "shield", "trail_check_list"),
            Entry("閲覧の記録", "閲覧", "people", "look_list"),
            Entry("稼働状況", "稼働", "chart", "system_state"),
            Entry("取込み", "取込", "inbox", "import_list"),
            Entry("様式", "様式", "print", "layout_list"),
            Entry("基礎データ", "管理", "shield", "admin", route="admin:index"),
        ],
    ),
]
