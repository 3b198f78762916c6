"""墨塗りの検査 in the browser: from an unfit PDF to the confirmed copy."""

from playwright.sync_api import expect

from nerima_core.notices import jobs
from nerima_core.notices.models import Job
from tests.e2e.access import axe_findings
from tests.files.test_redaction import BLACK, kinds, written


def test_a_clerk_makes_confirms_and_downloads_the_copy(ward, clerk):
    content = written(more=f'<div style="{BLACK}"></div><p style="margin: 25mm 20mm">保有個人情報（見本）</p>')
    clerk.goto("/requests/redaction-check/")
    clerk.get_by_label("交付するPDF").set_input_files(
        {"name": "写し.pdf", "mimeType": "application/pdf", "buffer": content}
    )
    clerk.get_by_role("button", name="検査", exact=True).click()
    expect(clerk.get_by_text("交付できません")).to_be_visible()
    assert axe_findings(clerk) == []
    clerk.get_by_role("button", name="交付用の写しを作成").click()
    clerk.wait_for_url("**/jobs/*/")
    jobs.run(Job.objects.first().pk)
    clerk.get_by_role("link", name="結果を開く").click()
    expect(clerk.get_by_role("img", name="写しの1ページ")).to_have_js_property("naturalWidth", 1241)
    assert axe_findings(clerk) == []
    clerk.get_by_label("1ページを確認しました").check()
    with clerk.expect_download() as download:
        clerk.get_by_role("button", name="写しをダウンロード").click()
    assert kinds(download.value.path().read_bytes()) == []
