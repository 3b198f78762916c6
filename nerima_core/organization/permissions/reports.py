"""権限表の中身（運用状況）: the office writes and issues the report, an auditor reads it."""

from nerima_core.organization.permissions import irreversible_actions
from nerima_core.organization.permissions.grants import DEPARTMENT, EDITS, Rule, own, page, ward
from nerima_core.organization.permissions.irreversible_actions import Cause
from nerima_core.organization.roles import Role

_OFFICE = {Role.OFFICE: ward(), Role.SYSTEM: ward()}
_SEE = {**_OFFICE, Role.AUDITOR: ward()}
_OWN = {role: own() for role in DEPARTMENT}

REPORTS: dict[str, Rule] = {
    "annual_report": Rule("運用状況", _SEE),
    "annual_report_trends": page("運用状況の推移", Role.OFFICE, Role.AUDITOR),
    "annual_report_pictures": page("運用状況のグラフ", Role.OFFICE, Role.AUDITOR),
    "print_annual_report": Rule("運用状況の印刷", _SEE),
    "export_annual_report": Rule("運用状況の本文の出力", _SEE),
    "edit_annual_report": Rule("運用状況の本文の編集", _OFFICE, only=EDITS),
    "issue_annual_report": Rule(
        "運用状況の発行",
        _OFFICE,
        final=Cause.ISSUED.because("発行後は、数値と本文を変更できません。発行後に判明した相違は、正誤に表示します。"),
    ),
    "publish_errata": Rule("正誤表への掲載", _OFFICE, reverse="withdraw_errata"),
    "withdraw_errata": Rule("正誤表の掲載の取消し", _OFFICE, needs_reason=True, reverse="publish_errata"),
    "carried_over_list": Rule("移行値の一覧", _SEE),
    "view_carriedoveryear": Rule("移行値の閲覧", _SEE),
    "record_carried_over": Rule("移行値の登録", _OFFICE, only=EDITS),
    "edit_carried_over": Rule("移行値の編集", _OFFICE, only=EDITS),
    "enter_report_figures": Rule("運用状況の数の入力", _OFFICE, only=EDITS),
    "declare_registers": Rule("台帳の登録完了", _OFFICE, only=EDITS),
    "commission_answers": page("国の調査への回答案", Role.OFFICE, Role.AUDITOR),
    "matter_list": Rule("個人情報保護委員会対応の一覧", _SEE),
    "view_commissionmatter": Rule("個人情報保護委員会対応の閲覧", _SEE),
    "record_matter": Rule("個人情報保護委員会対応の登録", _OFFICE, reverse="strike_out_matter"),
    "strike_out_matter": Rule(
        "個人情報保護委員会対応の取消し",
        _OFFICE,
        needs_reason=True,
        reverse="record_matter",
        caution=irreversible_actions.REMOVED,
    ),
    "edit_matter": Rule("個人情報保護委員会対応の編集", _OFFICE, only=EDITS),
    "answer_matter": Rule("委員会への回答の記入", _OFFICE, only=EDITS),
    "edit_visit": Rule("委員会の調査の内容の編集", _OFFICE, only=EDITS),
    "add_visit_finding": Rule("委員会の指摘事項の登録", _OFFICE, reverse="edit_visit_finding"),
    "edit_visit_finding": Rule("委員会の指摘事項の訂正", _OFFICE, needs_reason=True, only=EDITS),
    "visit_finding_list": Rule("委員会の指摘事項の一覧", _SEE | _OWN),
    "view_visitfinding": Rule("委員会の指摘事項の閲覧", _SEE | _OWN),
    "improve_visit_finding": Rule("改善状況の入力", _OFFICE | _OWN, only=EDITS),
}
