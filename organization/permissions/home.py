"""Rules for the dashboard and the other pages that have no row of their own."""

from organization.permissions.grants import page
from organization.roles import Role

PAGES = {
    "home": page("はじめの画面"),
    "date_echo": page("日付の読み取り"),
    "due_calendar": page("期限の暦"),
    "due_calendar_file": page("期限の暦のファイル"),
    "first_steps": page("はじめての設定", Role.ADMIN, Role.OFFICE),
    "starting_choices": page("はじめの区分の記入", Role.ADMIN, Role.OFFICE),
    "system_state": page("稼働状況", Role.ADMIN, Role.IT),
    "stopped_parts": page("はじめの画面の止まっているもの", Role.ADMIN),
    "year_so_far": page("はじめの画面の年度の動き", Role.OFFICE),
    "next_meeting": page("はじめの画面の次回の審議会", Role.OFFICE, Role.SECRETARIAT),
    "manual": page("手引き"),
    "manual_task": page("手引きの一項"),
    "search": page("検索"),
    "password_change": page("パスワードの変更"),
    "password_change_done": page("パスワードの変更の完了"),
    "account_reauthenticate": page("パスワードの確認"),
    "continue_form": page("書きかけの送信"),
    "form_buffer": page("画面の書きかけの自動保存"),
    "admin": page("基礎データの管理", Role.ADMIN, Role.OFFICE),
}
