"""Rules for background jobs, notices, saved lists and downloads."""

from organization.permissions.grants import STAFF, Grant, Rule, Scope, page, ward
from organization.roles import Role

# What the application does in the background for a person, and what it tells them.
_MINE = {role: Grant(Scope.MINE) for role in STAFF}
NOTICES = {
    "job_list": page("処理の状況"),
    "view_job": Rule("処理の状況を見る", {**_MINE, Role.OFFICE: ward()}),
    "restart_job": Rule("中止・中断した処理のやり直し", _MINE),
    "cancel_job": Rule("処理の取消し", _MINE),
    "work_queue": page("背景処理の一覧", Role.ADMIN, Role.IT),
    "notice_list": page("お知らせ"),
    "view_notice": Rule("お知らせを見る", _MINE),
    "read_notice": Rule("お知らせの確認", _MINE),
    "save_list": page("一覧の条件を残す"),
    "view_savedlist": Rule("残した条件を見る", _MINE),
    "remove_saved_list": Rule("残した条件を消す", _MINE),
    "read_all_notices": page("すべてのお知らせの確認"),
    "choose_mail": page("お知らせのメールの届き方"),
    # Who may read a file is asked of what it was stored for (files.purposes).
    "download_file": page("ファイルを開く"),
}
