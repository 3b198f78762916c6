"""Minutes that the reader does not fully understand are settled on the review page."""

import pytest
from playwright.sync_api import expect

from councils.models import Minutes

NAMES = "内田、廣田、中里、岡澤、太巻、浅見、飴谷、荻本、加賀美、西川、松島、小泉、吉田"
TEXT = f"""第7期第30回練馬区情報公開および個人情報保護運営審議会会議録
日時 平成25年11月14日（木）午後2時から4時まで
場所 見本会議室
構成員
{NAMES}
議事
1 見本制度について
（会長）説明を求めます。
（事務局）資料のとおりです。
見本社：補足します。
2 見本事務について
（委員）件数を教えてください。
閉会
"""


@pytest.mark.sweep
@pytest.mark.parametrize("has_script", [True, False])
def test_the_secretariat_gives_roles_and_corrects_a_value(ward, has_script):
    page = ward.window("shingikai", java_script_enabled=has_script)
    page.goto("/council/minutes/import/")
    file = {"name": "見本の会議録.txt", "mimeType": "text/plain", "buffer": TEXT.encode()}
    page.get_by_label("会議要録のファイル").set_input_files(file)
    page.get_by_role("button", name="内容を確認").click()
    expect(page.get_by_role("button", name="この内容で取り込む")).to_be_disabled()
    page.get_by_label("4行目の扱い", exact=True).select_option("見出し")
    page.get_by_label("5行目の扱い", exact=True).select_option("出席委員")
    page.get_by_label("場所", exact=True).fill("見本第2会議室")
    page.keyboard.press("Enter")
    expect(page.get_by_text("ファイルの値：見本会議室")).to_be_visible()
    page.get_by_role("button", name="10行目を 修正").click()
    page.get_by_label("10行目の内容").fill("（説明員）補足します。")
    page.get_by_role("button", name="確定").click()
    expect(page.get_by_label("10行目の扱い")).to_have_value("speaker")
    page.get_by_role("button", name="この内容で取り込む").click()
    expect(page.get_by_text("「案」として取り込みました")).to_be_visible()
    minutes = Minutes.objects.get(place="見本第2会議室")
    assert [row.speaker for row in minutes.utterances.all()] == ["会長", "事務局", "説明員", "委員"]
