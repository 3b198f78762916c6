"""A mail's subject ends where a sentence or a clause does."""

import pytest

from nerima_core.notices.subjects import subject_of

FACT = "バックアップが一度も実施されていません。"
NAME = "住民基本台帳事務" * 8


@pytest.mark.parametrize(
    ("text", "subject"),
    [
        ("見本\nの通知", "見本 の通知"),
        (f"{FACT}systemctl start nerima-privacy-backup.service を実行してください。", FACT),
        (f"「税（国税を除く。）{NAME}」を受理しました。{FACT}", f"「税（国税を除く。）{NAME}」を受理しました。"),
        (f"{NAME}、{NAME}を受理しました。", f"{NAME}…"),
        (NAME, NAME),
        (NAME * 2, "お知らせがあります"),
    ],
)
def test_no_word_is_cut(text, subject):
    assert subject_of(text) == subject
