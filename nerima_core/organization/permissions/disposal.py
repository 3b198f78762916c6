"""権限表の中身（廃棄）: the office draws the list up, departments keep what they need, the office's head decides."""

from nerima_core.organization.permissions import irreversible_actions
from nerima_core.organization.permissions.grants import EDITS, Grant, Rule, Scope, own, ward
from nerima_core.organization.roles import Role

OPEN = "open"
DECIDED = "decided"
DUE = "due"
EXTENDED = "extended"

# The list belongs to the disclosure office: 自課 is that office, and what others may see is there for its head too.
_READERS = {role: ward() for role in (Role.CLERK, Role.HEAD, Role.OFFICE, Role.AUDITOR, Role.SYSTEM)}
_RECORD = {Role.HEAD: own(DECIDED), **{role: ward(DECIDED) for role in (Role.OFFICE, Role.AUDITOR, Role.SYSTEM)}}

DISPOSALS: dict[str, Rule] = {
    "disposal_list": Rule("廃棄予定一覧の年度", _READERS),
    "view_disposal": Rule("廃棄予定一覧の閲覧", _READERS),
    "view_disposalitem": Rule(
        "廃棄予定の文書の閲覧",
        {
            **{role: Grant(Scope.OWN_OR_SHARED) for role in (Role.CLERK, Role.HEAD)},
            **{role: ward() for role in (Role.OFFICE, Role.AUDITOR, Role.SYSTEM)},
        },
    ),
    "draw_up_disposal": Rule("廃棄予定一覧の作成", {Role.OFFICE: ward()}, only=EDITS),
    "refresh_disposal": Rule("廃棄予定一覧の更新", {Role.OFFICE: ward(OPEN)}, only=EDITS),
    "move_disposal_due": Rule("廃棄予定一覧の確認期限の変更", {Role.OFFICE: ward(OPEN)}, needs_reason=True, only=EDITS),
    # The documents stay due, and can still be extended. The office may enter what a department told it.
    "confirm_disposal": Rule(
        "廃棄予定の文書の確認", {Role.CLERK: own(DUE), Role.HEAD: own(DUE), Role.OFFICE: ward(DUE)}, only=EDITS
    ),
    "extend_retention": Rule(
        "保存の延長",
        {Role.CLERK: own(DUE, EXTENDED), Role.HEAD: own(DUE, EXTENDED), Role.OFFICE: ward(DUE, EXTENDED)},
        needs_reason=True,
        reverse="take_back_retention",
    ),
    "take_back_retention": Rule(
        "保存の延長の取消し",
        {Role.CLERK: own(EXTENDED), Role.HEAD: own(EXTENDED), Role.OFFICE: ward(EXTENDED)},
        needs_reason=True,
        reverse="extend_retention",
    ),
    "decide_disposal": Rule("廃棄の決定", {Role.HEAD: own(OPEN)}, final=irreversible_actions.DESTROYED),
    "disposal_record": Rule("廃棄の記録の閲覧", _RECORD),
    "print_disposal": Rule("廃棄の記録の印刷", _RECORD),
}
