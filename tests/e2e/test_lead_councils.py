"""The secretariat takes a meeting from its registration to the published minutes, on its one page."""

import re

from django.utils import timezone
from playwright.sync_api import expect

from councils.models import Meeting
from nerima_core.common.wareki import format_date
from nerima_core.files.services import content_of
from nerima_core.history.write_context import SYSTEM
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING
from tests.dispatches.desk import choose
from tests.e2e.approving import ADDED, WITH_APPROVAL, approve
from tests.e2e.leading import Walk, follow
from tests.printing.papers import pages_of
from tests.records.factories import accepted_under_the_act, draft

LINK, WINDOW = "収納業務に係る電子計算組織の結合について", "窓口業務に係る外部委託について"
TRANSCRIPT = f"""（会長）ただいまから審議会を開会します。
{LINK}
（委員）回線の安全対策を伺います。
（事務局）専用回線を使用します。
{WINDOW}
（会長）本日の審議会はこれで終了いたします。"""


@WITH_APPROVAL
def test_from_the_registration_to_the_published_minutes(ward, is_asked):
    if is_asked:
        choose()
    proposals = [accepted_under_the_act(draft(kind)) for kind in (LINKAGE, OUTSOURCING)]
    for proposal, title in zip(proposals, (LINK, WINDOW), strict=True):
        proposal.title = title
        proposal.save_as(SYSTEM, action="edit_proposal")
    page, warnings = ward.window("shingikai"), []
    page.on("dialog", lambda dialog: (warnings.append(page.url), dialog.accept()))
    walk = Walk(page)
    walk.start("会議を登録")
    page.get_by_label("開催日").fill(format_date(timezone.localdate(), "short"))
    page.get_by_label("開会の時刻").fill("午前10時")
    page.get_by_label("場所").fill("本庁舎5階 庁議室")
    walk.next("登録")

    for title in (LINK, WINDOW):  # the ward has other matters waiting
        follow(page.get_by_role("listitem").filter(has_text=title).get_by_role("button"))
    ward.picture(page, "council-agenda")
    if is_asked:
        walk.next("決裁依頼")
    heads = approve(ward, walk) if is_asked else 0
    walk.next("発出してPDFを作成")
    page.get_by_label("電子メール").check()
    walk.next("送付を登録")
    walk.next("資料一式を確定")
    ward.work()
    expect(page.get_by_role("link", name="資料一式のPDF")).to_be_visible(timeout=15_000)
    walk.next("送付を登録：資料一式")

    walk.next("全員出席で開会")
    ward.picture(page, "council-run")
    follow(page.get_by_role("button", name="未記録の報告2件"))
    page.get_by_label("閉会の時刻").fill("12:05")
    page.get_by_label("傍聴人の数").fill("1")
    walk.next("閉会して会議要録を作成")

    page.get_by_text("反訳の全文をまとめて貼り付ける").click()
    page.get_by_label("反訳の全文", exact=False).fill(TRANSCRIPT)
    walk.next("保存")
    ward.picture(page, "council-minutes")
    walk.next("確認依頼")
    walk.next("確定して公開の決裁依頼" if is_asked else "確定")
    page.get_by_role("checkbox", name=re.compile("課長")).first.check()
    walk.next("確定して公開の決裁依頼" if is_asked else "確定")
    heads += approve(ward, walk) if is_asked else 0
    walk.next("公開")
    assert walk.loads + heads <= 18 + 2 * ADDED * is_asked <= 30
    assert warnings == []

    ward.settle()
    meeting = Meeting.objects.get(items__proposal=proposals[0])
    assert (meeting.status, meeting.minutes.status) == ("closed", "published")
    assert meeting.convocation.file is not None
    assert {row.came for row in meeting.attendances.all()} == {True}
    assert {record.reported_on for one in proposals for record in one.records()} == {meeting.held_on}
    packet = pages_of(content_of(meeting.distributions.get().file))
    for stamp in ("次第 1／1", "資料１ 1／", "資料２ 1／"):
        assert sum(stamp in text for text in packet) == 1, stamp
    page.goto("/public/council/")
    page.get_by_role("link", name=meeting.minutes.title).click()
    expect(page.get_by_text("本日の審議会はこれで終了いたします。")).to_be_visible()
