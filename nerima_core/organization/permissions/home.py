"""Permission rules for the dashboard and other pages that are not about a particular row."""

from nerima_core.organization.permissions.grants import EDITS, READS, page
from nerima_core.organization.roles import Role

PAGES = {
    "home": page("ホーム", only=READS),
    "dismiss_welcome": page("ホームの案内の非表示", only=EDITS),
    "menu_counts": page("メニューの件数"),
    "date_echo": page("日付の読み取り", only=READS),
    "due_calendar": page("期限カレンダー"),
    "due_calendar_file": page("期限カレンダーの出力"),
    "first_steps": page("初期設定", Role.ADMIN, Role.OFFICE),
    "answer_first_questions": page("初期設定の質問への回答", Role.ADMIN, only=EDITS),
    "starting_choices": page("標準の区分の登録", Role.ADMIN, Role.OFFICE, only=EDITS),
    "system_state": page("稼働状況", Role.ADMIN, Role.IT, Role.OFFICE),
    "manual": page("手引き"),
    "manual_task": page("手引きの項目"),
    "permission_table": page("権限表"),
    "search": page("検索", only=READS),
    "print_blank_form": page("白紙の様式の印刷"),
    "password_change": page("パスワードの変更", only=EDITS),
    "password_change_done": page("パスワードの変更の完了"),
    "account_reauthenticate": page("パスワードの確認", only=READS),
    "continue_form": page("一時保存した内容の送信", only=EDITS),
    "form_buffer": page("入力内容の一時保存", only=EDITS),
    "admin": page("管理サイト", Role.ADMIN, Role.OFFICE, only=EDITS),
}
