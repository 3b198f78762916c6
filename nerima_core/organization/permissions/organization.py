"""Rules for departments, people and reference data."""

from nerima_core.organization.permissions import irreversible_actions
from nerima_core.organization.permissions.grants import EDITS, READS, STAFF, Grant, Rule, page, ward
from nerima_core.organization.roles import Role

_ADMINISTRATORS = {Role.ADMIN: ward(), Role.SYSTEM: ward()}

# Departments and staff over time: the administrator edits them and the office reads them.
ORGANIZATION = {
    "department_list": page("組織の一覧", Role.ADMIN, Role.OFFICE),
    "view_department": page("組織の閲覧", Role.ADMIN, Role.OFFICE, only=READS),
    "people_list": page("担当の一覧", Role.ADMIN, Role.OFFICE),
    "reorganize": Rule("組織改正", _ADMINISTRATORS, needs_reason=True, reverse="cancel_reorganization"),
    "cancel_reorganization": Rule("組織改正の取消し", _ADMINISTRATORS, needs_reason=True, reverse="reorganize"),
    "hand_over": Rule("異動・引継ぎ", _ADMINISTRATORS, needs_reason=True, reverse="cancel_moves"),
    "move_staff": Rule("一括異動", _ADMINISTRATORS, needs_reason=True, reverse="cancel_moves"),
    "cancel_moves": Rule("異動の取消し", _ADMINISTRATORS, needs_reason=True, reverse="move_staff"),
    "stand_in": Rule("代理", {Role.ADMIN: ward(), Role.SYSTEM: ward()}, needs_reason=True, only=EDITS),
}

_LAYOUTS = {Role.ADMIN: ward(), Role.OFFICE: ward(), Role.SYSTEM: ward()}

# Reference data. The command that seeds it runs as the system. A write needs both the rule of its page and the rule of
# its master table: `edit_reference` or `edit_organization`.
REFERENCE = {
    "master_list": page("マスタ管理", Role.ADMIN, Role.OFFICE),
    "closed_day_list": page("閉庁日", Role.ADMIN, Role.OFFICE),
    "master_rows": page("マスタの一覧", Role.ADMIN, Role.OFFICE),
    "view_master": page("マスタの閲覧", Role.ADMIN, Role.OFFICE),
    "create_master": page("マスタの登録画面", Role.ADMIN, Role.OFFICE, only=EDITS),
    "edit_master": page("マスタの編集画面", Role.ADMIN, Role.OFFICE, only=EDITS),
    "change_master": page("マスタの変更画面", Role.ADMIN, Role.OFFICE, only=EDITS),
    "end_master": page("マスタの終了画面", Role.ADMIN, Role.OFFICE, only=EDITS),
    "edit_reference": Rule("マスタの編集", {Role.ADMIN: ward(), Role.OFFICE: ward(), Role.SYSTEM: ward()}, only=EDITS),
    "edit_organization": Rule("組織・利用者の編集", {Role.ADMIN: ward(), Role.SYSTEM: ward()}, only=EDITS),
    "choose_modules": Rule("使用する機能の選択", _ADMINISTRATORS, only=EDITS),
    "seed_sheet_layout": Rule("様式の版の初期登録", {Role.SYSTEM: ward()}, only=EDITS),
    "layout_list": page("様式の一覧", Role.ADMIN, Role.OFFICE),
    "edit_layout": Rule("様式の編集", _LAYOUTS, only=EDITS),
    "adopt_layout": Rule("様式の採用", _LAYOUTS, reverse="undo_adoption"),
    "adopt_all_layouts": Rule("様式の一括採用", _LAYOUTS, reverse="undo_adoption"),
    "undo_adoption": Rule("様式の採用の取消し", _LAYOUTS, needs_reason=True, reverse="adopt_layout"),
    "create_own_letter": Rule("独自の通知書の追加", _LAYOUTS, reverse="end_own_letter"),
    "end_own_letter": Rule(
        "独自の通知書の使用の終了", _LAYOUTS, reverse="create_own_letter", caution=irreversible_actions.DROPPED
    ),
    "store_file": Rule("ファイルの保管", {role: Grant() for role in [*STAFF, Role.SYSTEM]}, only=EDITS),
    "send_reminders": Rule("継続の確認の通知", {Role.SYSTEM: ward()}, final=irreversible_actions.SENT),
    "discard_file": Rule("期限を経過したファイルの廃棄", {Role.SYSTEM: ward()}, final=irreversible_actions.DESTROYED),
    "load_demo": Rule("見本データの取込み", {Role.SYSTEM: ward()}, final="見本のデータは削除できません。"),
}
