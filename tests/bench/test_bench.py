"""bin/manage bench, run for real once with few rows on the engine of this run; times are never compared here."""

import json
import math
import os
import subprocess
import sys
from pathlib import Path

import pytest
from django.conf import settings
from django.core.management import CommandError, call_command
from django.db import connection

from tests import migrated

WANTED = [
    "様式1枚の印刷／素のWeasyPrint",
    "起動後の最初の印刷／素のWeasyPrint",
    "字形の点検／素のWeasyPrint",
    "公表した年度の表：2回目の取得／1回目",
    "発出した通知書：2回目の取得／1回目",
    "発出した部分開示決定通知書：2回目の取得／1回目",
    "まとめた印刷50枚／素のWeasyPrint50回",
    "記録票500枚を一つのPDFに（1枚あたり）／素のWeasyPrint",
    "中身のない応答／素のWSGI",
    "案件の一覧：最初のページ／素の管理画面",
    "電算結合の一覧：最初のページ／values_list",
    "外部委託の一覧：3つの条件と並べ替え／素の管理画面",
    "外部委託のクロス集計／最初のページ",
    "外部委託の一覧のExcel／素のopenpyxl",
    "外部委託のクロス集計のPDF／素のWeasyPrint",
    "業務登録の一覧：最後のページ／最初のページ",
    "業務登録の一覧：過去の基準日／最初のページ",
    "情報の流れ／台帳の一覧",
    "相手方の画面のPDF／台帳の一覧のPDF",
    "はじめの画面（情報公開課）／素の管理画面の一覧",
    *(
        f"{page}：更新の直後／素の管理画面の一覧"
        for page in (
            "はじめの画面（監査）",
            "案件の審査",
            "審議会の会議",
            "開示等請求の画面",
            "事故の画面",
            "業務の画面",
        )
    ),
    "はじめの画面（所管課の担当）：手続の直後／素の管理画面の一覧",
    "はじめの画面（所管課の担当）：課で最初／素の管理画面の一覧",
    "はじめの画面（所管課の担当）：同僚の初回／素の管理画面の一覧",
    "期限の暦／素の管理画面の一覧",
    "検索の画面（保健）／素の管理画面の検索",
    "検索のSQL（保）／LIKE走査",
    "検索の画面：SQL文の数",
    "入力中の資料（3枚）の下見／記録票のページ",
    "入力中の資料（3枚）の下見：95％点／300ミリ秒",
    "履歴つきの保存／履歴なしの保存",
    "取込み（確認と履歴）／表への一括登録",
    "取込み（確認と履歴）／表への一括登録：検索文書もふくむ",
    "取込み（確認と履歴）／表への一括登録：メモリーの最大",
    "資料一式：資料を一つ直したあと／初回",
    "会議要録の取込み（126発言）／5,000ミリ秒",
    "先例の検索（10会議）／300ミリ秒",
    "事故の一覧：最初のページ／素の管理画面",
    "事故の一覧：最後のページ／最初のページ",
    "事故の検索（同封）／素の管理画面の検索",
    "事故の検索（電子証明書）／素の管理画面の検索",
    "事故のページ（似た事故をふくむ）／300ミリ秒",
    "開示等請求の状況のページ／300ミリ秒",
    "開示等請求の状況のページ：SQL文の数",
    "決定の画面：SQL文の数",
    "決定通知書のプレビュー：SQL文の数",
    "交付用の写し（2ページ）／素のpdftoppm",
    "墨塗りの焼き込み（2ページ）／素のpdftoppm",
    "焼き込んだ写しの検査（2ページ）／素のpdftoppm",
    "スキャンした1ページの読み取り／素のOCR",
    "運用状況の1年度／同じ数の素のSQL",
    "公表サイトの出力：初回／同じ枚数の素のWeasyPrint",
    "公表サイトの出力：1件の変更後／初回",
    "公表サイトの出力：全プロセスのメモリーの最大／1GB",
    "履歴の検証（1,000件あたり）／同じ行を読むだけ",
    "安全管理措置の実施状況／素の管理画面の一覧",
    "安全管理措置の集計：SQL文の数",
    "運用状況の1年度：SQL文の数",
    "事故のページ（似た事故をふくむ）：SQL文の数",
]
KEYS = [
    "name", "database", "value", "unit", "floor", "ratio", "target", "value_min", "value_p95", "floor_min", "floor_p95",
]  # fmt: skip


def _bench(*arguments: str) -> subprocess.CompletedProcess:
    """The command in a process of its own: it changes the connection that a test is on."""
    return subprocess.run(
        [sys.executable, "manage.py", "bench", *arguments],
        cwd=settings.BASE_DIR,
        env=os.environ
        | {"DJANGO_SETTINGS_MODULE": "nerima_privacy.settings.test", "TEST_TEMPLATE": migrated.template()},
        capture_output=True,
        text=True,
        timeout=600,
        check=False,
    )


@pytest.mark.both_engines
@pytest.mark.sweep
@pytest.mark.django_db
def test_prints_each_line_once_with_ratios_of_the_same_run_and_leaves_no_database_behind() -> None:
    run = _bench("--rows", "55", "--rounds", "1", "--format", "json")
    assert run.returncode == 0, run.stderr
    answer = json.loads(run.stdout)
    assert list(answer) == ["measured_on", "machine", "rows", "rounds", "lines"]
    lines = answer["lines"]
    for line in lines:
        _check(line)
    names = [line["name"] for line in lines]
    assert len(set(names)) == len(names)
    assert [wanted for wanted in WANTED if wanted not in names] == []
    query_counts = [line for line in lines if line["unit"] == "statements"]
    assert query_counts
    assert [line["name"] for line in query_counts if line["ratio"] != 1] == []
    assert _databases_of_benches() == []


@pytest.mark.sweep
@pytest.mark.django_db
def test_the_waits_during_jobs_are_measured_alone() -> None:
    run = _bench("--jobs", "--rows", "5", "--format", "json")
    assert run.returncode == 0, run.stderr
    names = [line["name"].partition("の間")[0].partition("（")[0] for line in json.loads(run.stdout)["lines"]]
    assert names == ["文書の廃棄", "変更の一括反映", "原本の読取り"]


def _check(line: dict) -> None:
    assert list(line) == KEYS
    assert line["database"] == connection.vendor
    assert line["unit"] in {"ms", "MB", "statements"}
    figures = (line["value"], line["floor"], line["ratio"], line["target"])
    assert all(math.isfinite(figure) and figure > 0 for figure in figures), line
    assert line["value_min"] <= line["value"] <= line["value_p95"]
    assert line["floor_min"] <= line["floor"] <= line["floor_p95"]
    assert line["ratio"] == pytest.approx(line["value"] / line["floor"], rel=0.05, abs=0.001)


def _databases_of_benches() -> list:
    if connection.vendor == "sqlite":
        return []  # a file in a temporary folder, which goes with it
    with connection.cursor() as cursor:
        cursor.execute("SELECT datname FROM pg_database WHERE datname LIKE 'bench%'")
        return cursor.fetchall()


@pytest.mark.parametrize("call", ["--rows 0", "--years 0", "--years 21", "--years 2 --site"])
def test_a_wrong_call_is_refused_in_one_line_and_writes_nothing(call, settings, tmp_path: Path) -> None:
    """It is not let at the database, either."""
    settings.VAR_DIR = tmp_path
    with pytest.raises(CommandError, match=rf"^{call.split()[0]} .*$") as refusal:
        call_command("bench", *call.split())
    assert refusal.value.returncode == 1
    assert list(tmp_path.iterdir()) == []
