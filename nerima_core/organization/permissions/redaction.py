"""Permission rules for making redacted copies (写しの作成).

Originals are open to the office and to the department that owns them, never to auditors.
"""

from nerima_core.organization.permissions.disclosures import DECIDED, OPEN
from nerima_core.organization.permissions.grants import EDITS, READS, Grant, Rule, Scope, own, ward
from nerima_core.organization.permissions.irreversible_actions import Cause
from nerima_core.organization.roles import Role

_RUNNING = (OPEN, DECIDED)
# The head of the privacy office may act as the second checker, and sees a document once its copy is submitted.
_COPY_SUBMITTED = Grant(Scope.ADDRESSED, frozenset(_RUNNING))
_SEE = {Role.CLERK: own(), Role.HEAD: Grant(Scope.OWN, besides=_COPY_SUBMITTED), Role.OFFICE: ward()}
_EDIT = {Role.OFFICE: ward(*_RUNNING), Role.SYSTEM: ward(*_RUNNING)}
_ATTACH = _EDIT | {Role.CLERK: own(*_RUNNING), Role.HEAD: own(*_RUNNING)}
_SEE_COPY = {Role.HEAD: _COPY_SUBMITTED, Role.OFFICE: ward()}
_CHECK = {Role.HEAD: _COPY_SUBMITTED, Role.OFFICE: ward(*_RUNNING)}

REDACTION: dict[str, Rule] = {
    "view_document": Rule("対象文書の原本と写しの閲覧", _SEE),
    "original_picture": Rule("原本のページの閲覧", _SEE),
    "download_original": Rule("原本のダウンロード", _SEE),
    "attach_original": Rule("原本の添付", _ATTACH, reverse="remove_original"),
    "remove_original": Rule(
        "原本の取消し",
        _ATTACH,
        needs_reason=True,
        final=Cause.DESTROYED.because(
            "ファイルと、そのページの墨塗りは復元できません。必要なときは、改めて添付します。"
        ),
    ),
    "edit_redaction": Rule("墨塗りの画面", _EDIT),
    "page_characters": Rule("原本の文字の位置", _EDIT),
    "read_originals": Rule("原本の読取り", _EDIT, only=EDITS),
    "add_mark": Rule("墨塗りの追加", _EDIT, only=EDITS),
    "mark_whole_page": Rule("ページ全体の墨塗り", _EDIT, only=EDITS),
    "mark_characters": Rule("選択した文字の墨塗り", _EDIT, only=EDITS),
    "find_words": Rule("原本の語句の検索", _EDIT, only=READS),
    "mark_words": Rule("同じ語句の墨塗り", _EDIT, only=EDITS),
    "move_mark": Rule("墨塗りの位置の変更", _EDIT, only=EDITS),
    "accept_marks": Rule("墨塗りの候補の採用", _EDIT, only=EDITS),
    "reject_marks": Rule("墨塗りの除外と解除", _EDIT, only=EDITS),
    "edit_original_page": Rule("ページの回転、対象外、色および確認", _EDIT, only=EDITS),
    "add_withheld_part": Rule("不開示部分の追加", _EDIT, only=EDITS),
    "edit_withheld_part": Rule("不開示部分の編集", _EDIT, only=EDITS),
    "remove_withheld_part": Rule("不開示部分の削除", _EDIT, only=EDITS),
    "undo_redaction": Rule("墨塗りの操作の取消し", _EDIT, only=EDITS),
    "submit_copy": Rule("写しの確認の依頼", {Role.OFFICE: ward(*_RUNNING)}, reverse="return_copy"),
    "view_copy": Rule("写しの閲覧", _SEE_COPY),
    "copy_picture": Rule("写しのページの閲覧", _SEE_COPY),
    "confirm_findings": Rule("照合の指摘の確認", _CHECK, only=EDITS),
    "mark_findings": Rule("照合の指摘箇所の墨塗り", {Role.OFFICE: ward(*_RUNNING)}, only=EDITS),
    "approve_copy": Rule("写しの承認", _CHECK, reverse="return_copy"),
    "return_copy": Rule("写しの差戻し", _CHECK, reverse="submit_copy"),
    "download_approved_copy": Rule("承認済みの写しのダウンロード", {Role.OFFICE: ward()}),
}
