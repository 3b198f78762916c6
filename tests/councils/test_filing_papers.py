"""The paper of a filing is made from the filing, and its 課 can add to it."""

import re
from datetime import date
from unittest.mock import patch

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.agenda.services.agenda import edit_agenda_item, put_on_agenda
from councils.meetings.services.outcomes import record_outcome
from councils.models import BlockKind, Result
from councils.papers.dates import in_paper_style
from councils.papers.filing_summary import summary_text
from councils.papers.packet import print_packet
from councils.papers.packet_digest import contents_digest, is_outdated
from councils.papers.proposal_papers import add_filing_papers
from councils.papers.services import distribute
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from registry.records.register.services.amending import revise_record
from registry.records.sheets.kinds import OUT_OF_PURPOSE, OUTSOURCING
from registry.records.states import Status
from tests.councils.sittings import adjourned, sitting
from tests.organization.factories import person
from tests.printing.papers import pages_of, poppler
from tests.records.factories import UNDER_THE_ACT, accepted_under_the_act, carry_on, draft, edited, the_record
from tests.records.paper_factories import paper_draft
from tests.reverses.running import clock
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db

REASON = "世帯の状況も確認する必要が生じたため"
NOW = clock(date(2027, 1, 20))  # the records that begin on 2027-04-01 are still to come


@pytest.fixture(autouse=True)
def _named_day(monkeypatch):
    monkeypatch.setattr(timezone, "now", NOW)


def first_meeting():
    with patch.object(timezone, "now", NOW):
        seed_layouts(SYSTEM)
        return sitting(held_on=date(2024, 1, 26))


_rows, meeting = shared(first_meeting)


def listed(meeting, proposal):
    item = put_on_agenda(meeting, proposal, kind=BlockKind.REPORT, actor=SYSTEM)
    add_filing_papers(item, actor=SYSTEM)
    return item


def packet(meeting):
    return print_packet(meeting, timezone.localdate(), False)


def pages(meeting):
    return ["".join(page.split()) for page in pages_of(packet(meeting))]


def bold_words(pdf, page):
    xml = poppler(pdf, "pdftohtml", "-xml", "-stdout", "-i", "-f", str(page), "-l", str(page), "-", "unused")
    return "".join(re.findall(r"<b>(.*?)</b>", xml))


def test_the_second_packet_has_the_reason_and_the_marks_and_the_first_stays(meeting):
    values = UNDER_THE_ACT[OUT_OF_PURPOSE.code] | {"period_from": "R9.4.1", "period_to": "R10.3.31"}
    proposal = accepted_under_the_act(draft(OUT_OF_PURPOSE, **values))
    record_outcome(listed(meeting, proposal), result=Result.REPORTED, actor=SYSTEM)
    first = pages(adjourned(meeting))
    assert "変更" not in "".join(first)

    record = the_record(proposal)
    clerk = person(Role.CLERK, proposal.department)
    change = revise_record(record, title="項目の追加", reason=REASON, actor=clerk, starts_on=date(2027, 4, 1))
    edited(the_record(change), purpose="調査の対象者と世帯を特定するため")
    later = sitting(members=0, held_on=date(2024, 3, 1), term=meeting.term)
    listed(later, accepted_under_the_act(change))
    _, summary, sheet = pages(later)
    for words in ("令和6年3月1日", "目的外利用の変更", "変更の時期：令和9年4月1日", f"変更の理由：{REASON}"):
        assert words in summary
    assert "記録票の内容からの変更箇所" in sheet
    bold = bold_words(packet(later), page=3)
    assert "世帯" in bold
    assert "特定するため" not in bold
    assert pages(adjourned(later))[1:] == [summary, sheet]
    assert pages(meeting) == first


def test_a_change_lists_what_no_sheet_marks_but_not_in_a_paper_of_an_earlier_release(meeting):
    values = {"items": "氏名、年齢", "sensitive_data": "no", "number_data": "", "period_from": "R9.4.1"}
    proposal = accepted_under_the_act(draft(OUTSOURCING, **values, period_to="R10.3.31", continues_from=""))
    asked = {"title": "項目の追加", "reason": REASON, "starts_on": date(2027, 4, 1)}
    change = revise_record(the_record(proposal), **asked, actor=person(Role.CLERK, proposal.department))
    edited(the_record(change), items="氏名、病歴", sensitive_data="yes", number_data="none")
    paper = listed(meeting, accepted_under_the_act(change)).papers.get()
    lines = [
        "・「取り扱う個人情報」に追加：病歴",
        "・「取り扱う個人情報」から削除：年齢",
        "・要配慮個人情報：含む（変更前：含まない）",
    ]
    present = summary_text(paper).splitlines()
    assert present[-4:] == [*lines, "※変更箇所（削除した項目を除く。）は、外部委託記録票に太字と下線で示します。"]
    paper.lists_changes = False
    assert summary_text(paper).splitlines() == [*present[:-4], "※変更箇所は、外部委託記録票に太字と下線で示します。"]


def test_a_moved_item_is_listed_and_marked_but_not_in_the_packet_of_a_meeting_of_an_earlier_release(meeting):
    period = {"period_from": "R9.4.1", "period_to": "R10.3.31", "continues_from": ""}
    before = "児童（氏名、住所、病歴）、保護者（氏名、続柄）"
    proposal = accepted_under_the_act(draft(OUTSOURCING, items=before, **period))
    asked = {"title": "項目の変更", "reason": REASON, "starts_on": date(2027, 4, 1)}
    change = revise_record(the_record(proposal), **asked, actor=person(Role.CLERK, proposal.department))
    edited(the_record(change), items="児童（氏名、住所）、保護者（氏名、続柄、病歴）")
    record_outcome(listed(meeting, accepted_under_the_act(change)), result=Result.REPORTED, actor=SYSTEM)
    held = adjourned(meeting)
    assert "に追加：病歴（記載箇所の移動）" in pages(held)[1]
    assert "病歴" in bold_words(packet(held), page=3)

    held.marks_moves = held.lists_pages = False
    reprinted = pages(held)
    assert "病歴" not in reprinted[1]
    assert "から効力のある記録票の内容からの変更箇所" in "".join(reprinted)
    assert "病歴" not in bold_words(packet(held), page=3)


def test_a_change_names_the_companies_that_join_or_leave(meeting):
    staying = {"name": "見本印刷", "work": "印刷", "permitted_on": ""}
    leaving = {"name": "見本封入", "work": "封入", "permitted_on": ""}
    joining = {"name": "見本急便", "work": "配送", "permitted_on": ""}
    period = {"period_from": "R9.4.1", "period_to": "R10.3.31", "continues_from": ""}
    proposal = accepted_under_the_act(draft(OUTSOURCING, subcontracts=[staying, leaving], **period))
    asked = {"title": "再委託先の変更", "reason": REASON, "starts_on": date(2027, 4, 1)}
    change = revise_record(the_record(proposal), **asked, actor=person(Role.CLERK, proposal.department))
    edited(
        the_record(change),
        subcontracts=[joining, staying | {"permitted_on": "R9.1.15"}],
        onward_partners=[{"role": "via", "name": "見本データセンター", "note": ""}],
    )
    paper = listed(meeting, accepted_under_the_act(change)).papers.get()
    assert summary_text(paper).splitlines()[-4:] == [
        "・「経由・最終提供先」に追加：見本データセンター",
        "・「再委託」に追加：見本急便",
        "・「再委託」から削除：見本封入",
        "※変更箇所（削除した項目を除く。）は、外部委託記録票に太字と下線で示します。",
    ]


def test_the_department_adds_to_the_paper_until_the_packet_is_settled(meeting, client):
    proposal = accepted_under_the_act(draft())
    clerk = person(Role.CLERK, proposal.department)
    secretary = person(Role.SECRETARIAT)
    item = put_on_agenda(meeting, proposal, kind=BlockKind.REPORT, actor=secretary)
    assert [len(add_filing_papers(item, actor=secretary)) for _ in range(2)] == [1, 0]
    assert Notice.objects.filter(user=clerk, text__contains="会議資料に補足する").count() == 1
    url = reverse("add_to_paper", args=[proposal.pk])
    client.force_login(person(Role.CLERK))
    assert client.post(url, {"addition": "他課の文", "lock": 0}).status_code in (403, 404)
    client.force_login(clerk)
    assert url in client.get(proposal.get_absolute_url()).text
    assert "株式会社NTTデータ" in client.get(url).text
    assert client.post(url, {"addition": "試行は済んでいる。", "lock": 0}).status_code == 303
    assert "補足試行は済んでいる。" in pages(meeting)[1]

    made = distribute(meeting, packet(meeting), source_digest=contents_digest(meeting), actor=SYSTEM)
    assert url not in client.get(proposal.get_absolute_url()).text
    refusal = client.post(url, {"addition": "遅れた文", "lock": 1}).text
    assert "資料一式が確定している" in refusal
    assert "遅れた文" in refusal
    assert not is_outdated(made)
    client.force_login(secretary)
    assert client.post(url, {"addition": "遅れた文", "lock": 1}).status_code == 303
    assert is_outdated(made)


def test_the_day_of_a_change_is_not_marked_as_changed(meeting):
    proposal = accepted_under_the_act(draft(OUT_OF_PURPOSE, **UNDER_THE_ACT[OUT_OF_PURPOSE.code]))
    record = the_record(carry_on(proposal, Status.REPORTED))
    clerk = person(Role.CLERK, proposal.department)
    change = revise_record(record, title="変更", reason=REASON, actor=clerk, starts_on=date(2024, 2, 1))
    edited(the_record(change), purpose="調査の対象者と世帯を特定するため")
    listed(meeting, accepted_under_the_act(change))
    assert bold_words(packet(meeting), page=3) == "と世帯"


def test_the_paper_follows_the_title_of_its_item(meeting):
    item = listed(meeting, accepted_under_the_act(draft()))
    edit_agenda_item(
        item,
        title="改めた件名",
        departments=[],
        outside_body=item.presenter,
        is_public=True,
        lock=item.lock,
        actor=SYSTEM,
    )
    assert item.papers.get().title == "改めた件名"


def test_a_filing_with_a_paper_of_its_own_gets_no_second_one(meeting):
    own = paper_draft()
    item = listed(meeting, accepted_under_the_act(own.proposal))
    assert [paper.paper for paper in item.papers.all()] == [own]
    assert "電算結合の開始" not in "".join(pages(meeting))


@pytest.mark.parametrize(
    ("typed", "printed"),
    [
        ("R9.1.26", "令和9年1月26日"),
        ("平成25年１月17日", "平成25年１月17日"),
        ("第７回審議会", "第７回審議会"),
        ("", ""),
    ],
)
def test_a_date_prints_in_the_style_of_the_paper(typed, printed):
    assert in_paper_style(typed) == printed
