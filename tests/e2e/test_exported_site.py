"""The demo's ZIP, unpacked into a subfolder of a plain file server, as a resident's browser finds it."""

import threading
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer

import pytest
from axe_playwright_python.base import AXE_SCRIPT
from django.utils import timezone
from playwright.sync_api import expect

from nerima_core.history.write_context import SYSTEM
from nerima_privacy.home.demo import loading
from nerima_privacy.public.models import PublicPolicy
from nerima_privacy.public.site import services
from tests.e2e.access import RULES, axe_findings
from tests.e2e.leading import Walk
from tests.public.factories import listed_export, publishing_by, site_zip
from tests.public.test_site_export import broken_links, files_of
from tests.unzipping import unzip

pytestmark = pytest.mark.sweep
FOLDER = "kusei/privacy"


class QuietHandler(SimpleHTTPRequestHandler):
    def log_message(self, *args):
        pass


@pytest.fixture
def site(ward, settings, tmp_path):
    """The URL of the folder, and the files in it."""
    settings.VAR_DIR = tmp_path
    loading.load_samples("nerima", today := timezone.localdate())
    loading.finish.call("nerima", today.isoformat())
    content = site_zip()
    unzip(content, tmp_path / "www" / FOLDER)
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(QuietHandler, directory=tmp_path / "www")) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/{FOLDER}/", files_of(content)
        server.shutdown()


def test_a_resident_reads_and_searches_the_exported_site(ward, site):
    top, files = site
    assert broken_links(files) == []
    page, asked, failed = ward.window(own=True), [], []
    page.on("request", lambda request: asked.append(request.url))
    page.on("response", lambda response: response.status < 400 or failed.append(response.url))
    # One page of each kind: by its first folder and its depth.
    kinds = {(name.split("/")[0], name.count("/")): name for name in files if name.endswith(".html")}
    for name in kinds.values():
        page.goto(top + name)
        page.evaluate(AXE_SCRIPT)
        found = page.evaluate("rules => axe.run(rules).then(all => all.violations.map(one => one.id))", RULES)
        assert found == [], name

    page.goto(top)
    page.get_by_label("キーワードで検索").fill("税金")
    page.get_by_role("button", name="検索").click()
    hits = page.locator("section", has=page.get_by_role("heading", name="個人情報ファイル簿")).locator("li:visible")
    expect(hits.filter(has_text="軽自動車税").first).to_be_visible()
    whole = files["files/index.html"].count(b"data-words")
    assert 0 < hits.count() < whole
    hits.filter(has_text="課税台帳").first.get_by_role("link").click()
    expect(page.get_by_role("article")).to_contain_text("税")
    page.goto(f"{top}search/index.html?q=議事録")
    expect(page.get_by_role("heading", level=2)).to_have_text(["審議会の会議要録"])
    for folder in ("search", "incidents"):
        for word in ("漏えい", "流出", "事故", "個人情報の漏洩"):
            page.goto(f"{top}{folder}/index.html?q={word}")
            incidents = page.locator("[data-kind=incidents]:visible")
            expect(incidents).to_have_count(files["incidents/index.html"].count(b"data-words"))

    page.goto(f"{top}files/index.html")
    section = page.locator("li[data-words]").first.get_attribute("data-department")
    page.get_by_label("所管課").select_option(section)
    expect(page.locator("li[data-words]:visible")).to_have_count(page.locator(f'[data-department="{section}"]').count())
    assert ([url for url in asked if not url.startswith(top)], failed) == ([], [])

    plain = ward.window(own=True, java_script_enabled=False)
    plain.goto(f"{top}files/index.html")
    assert plain.locator("li[data-words]:visible").count() == whole


def test_the_office_sees_what_differs_and_records_the_upload(ward):
    publishing_by("files")
    services.record_site_upload(listed_export(), actor=SYSTEM)
    PublicPolicy.objects.last().store_as(SYSTEM, action="edit_reference", activity_fields=["number", "name"])
    listed_export()
    walk = Walk(page := ward.window("kokai-tanto"))
    walk.start("公表サイトの更新")
    expect(page.get_by_role("row", name="業務の目的")).to_contain_text("至急")
    assert axe_findings(page) == []
    walk.next("掲載を記録")
    expect(page.get_by_text("最新", exact=True)).to_be_visible()
