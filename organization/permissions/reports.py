"""権限表の中身（運用状況）: the office writes and issues the report, an auditor reads it."""

from organization.permissions.grants import Rule, page, ward
from organization.roles import Role

_OFFICE = {Role.OFFICE: ward(), Role.SYSTEM: ward()}
_SEE = {**_OFFICE, Role.AUDITOR: ward()}

REPORTS: dict[str, Rule] = {
    "annual_report": Rule("運用状況", _SEE),
    "annual_report_trends": page("運用状況の推移", Role.OFFICE, Role.AUDITOR),
    "annual_report_pictures": page("図で見る運用状況", Role.OFFICE, Role.AUDITOR),
    "print_annual_report": Rule("運用状況の印刷", _SEE),
    "export_annual_report": Rule("運用状況の文の書出し", _SEE),
    "edit_annual_report": Rule("運用状況の文の編集", _OFFICE),
    "issue_annual_report": Rule("運用状況の発行", _OFFICE),
    "carried_over_list": Rule("移行値の一覧", _SEE),
    "view_carriedoveryear": Rule("移行値の閲覧", _SEE),
    "record_carried_over": Rule("移行値の登録", _OFFICE),
    "edit_carried_over": Rule("移行値の編集", _OFFICE),
    "declare_registers": Rule("台帳の登録完了", _OFFICE),
    "commission_answers": page("国への回答の下書き", Role.OFFICE, Role.AUDITOR),
    "matter_list": Rule("委員会とのやりとりの一覧", _SEE),
    "view_commissionmatter": Rule("委員会とのやりとりを見る", _SEE),
    "record_matter": Rule("委員会とのやりとりの記入", _OFFICE),
    "edit_matter": Rule("委員会とのやりとりの編集", _OFFICE),
    "answer_matter": Rule("委員会への回答の記入", _OFFICE),
}
