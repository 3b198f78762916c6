"""Rules for background jobs, notices, saved lists and downloads."""

from nerima_core.organization.permissions.grants import EDITS, READS, STAFF, Grant, Rule, Scope, page, ward
from nerima_core.organization.roles import Role

# Users may access their own background jobs and notices.
_MINE = {role: Grant(Scope.MINE) for role in STAFF}
NOTICES = {
    "job_list": page("一括処理の状況"),
    "view_job": Rule("一括処理の状況の閲覧", {**_MINE, Role.OFFICE: ward()}),
    "restart_job": Rule("中止・中断した処理の再実行", _MINE, reverse="cancel_job"),
    "cancel_job": Rule("処理の取消し", _MINE, reverse="restart_job"),
    "work_queue": page("全利用者の一括処理の一覧", Role.ADMIN, Role.IT),
    "notice_list": page("お知らせ"),
    "view_notice": Rule("お知らせの閲覧", _MINE),
    "read_notice": Rule("お知らせの確認", _MINE, only=EDITS),
    "save_list": page("一覧の条件の保存", only=EDITS),
    "view_savedlist": Rule("保存した条件の閲覧", _MINE),
    "remove_saved_list": Rule("保存した条件の削除", _MINE, only=EDITS),
    "read_all_notices": page("すべてのお知らせの確認", only=EDITS),
    "choose_mail": page("お知らせメールの受信設定", only=EDITS),
    # Who may read a stored file depends on the purpose for which it was stored (`files.purposes`).
    "download_file": page("ファイルの閲覧"),
    "file_findings": page("ファイルの検査の結果の閲覧"),
    "inspect_file": Rule("配布・公表するファイルの検査", {Role.SYSTEM: ward()}, only=READS),
    "clear_file": page("指摘のあるファイルの取扱いの登録", Role.OFFICE, Role.SECRETARIAT, only=EDITS),
    "review_exposures": page("配布・公表済みファイルの点検", Role.OFFICE, only=EDITS),
}
