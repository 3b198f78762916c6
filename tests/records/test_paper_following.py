"""A paper follows its records until it is reworded or approved, and prints their workflow under a figure."""

from io import BytesIO

import pytest
from django.urls import reverse
from docx import Document

from councils.agenda.services.agenda import put_on_agenda
from councils.models import BlockKind
from councils.papers import packet as council
from councils.papers.proposal_papers import add_filing_papers
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.filings.links import question_url
from registry.records.models import Paper
from registry.records.papers.flow_figure import Move, lay_out, moves_of
from registry.records.papers.packet import packet_parts
from registry.records.papers.services import papers
from registry.records.papers.services.papers import PaperEntry
from registry.records.papers.titles import paper_title
from registry.records.proposals.forms.steps import AcceptForm
from registry.records.proposals.services.steps import request_approval
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE
from registry.records.states import Status
from tests.councils.sittings import sitting
from tests.organization.factories import person
from tests.printing.papers import pages_of
from tests.records.factories import SUBMITTED_ON, UNDER_THE_ACT, add_sheet, carry_on, draft, edited, the_record
from tests.records.paper_factories import layout, texts_of
from tests.records.test_paper_packet import a_pdf, a_picture, fill
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db
PLAIN_STEPS = [{"step": "対象者を抽出する。"}, {"step": "ファイルを送信する。"}]
STEPS = [{**PLAIN_STEPS[0], "source": "滞納管理システム"}, {**PLAIN_STEPS[1], "target": "金融機関"}]
NUMBERED = "①対象者を抽出する。②ファイルを送信する。"


def new_paper():
    seed_layouts(SYSTEM)
    return papers.create_paper(draft(), layout=layout(), actor=SYSTEM)


_rows, paper = shared(new_paper)


def fresh(paper):
    return Paper.objects.get(pk=paper.pk)


def change_sheet(paper, **values):
    edited(the_record(paper.proposal), **values)


def write(paper, **texts):
    paper = fresh(paper)
    papers.edit_paper(paper, layout=layout(), entry=PaperEntry(paper.title, texts=texts), lock=paper.lock, actor=SYSTEM)


def outdated(paper):
    return [section.key for section in fresh(paper).sections.all() if section.is_outdated]


def editor(client, paper):
    """Open the editor, and return its address and the data that it would post."""
    client.force_login(person(Role.CLERK, paper.proposal.department))
    url = reverse("edit_paper", args=[paper.pk])
    form = client.get(url).context["form"]
    return url, {field.name: field.value() for field in form if field.is_hidden or field.value()}


def parts(paper):
    """Return the bookmark and the HTML of each part that is bound with the paper."""
    found = packet_parts(fresh(paper), SUBMITTED_ON, False, render=lambda html, **_: "".join(html).encode())
    return [(part.bookmark, "" if part.is_foreign else part.pdf.decode()) for part in found]


def squeezed(content):
    return ["".join(page.split()) for page in pages_of(content)]


def test_a_section_follows_the_sheet_until_it_is_reworded_and_is_then_marked(paper):
    change_sheet(paper, provided_items="氏名、電話番号", linked_on="令和5年1月")
    assert "【区が送信する項目】\n氏名、電話番号\n" in texts_of(paper)["items"]
    write(paper, start="令和5年1月（予定）")
    assert outdated(paper) == []

    change_sheet(paper, linked_on="令和5年2月", partner_address="見本市1-1")
    assert (texts_of(paper)["start"], outdated(paper)) == ("令和5年1月（予定）", ["start"])
    assert texts_of(paper)["partner"].endswith("\n見本市1-1")
    change_sheet(paper, linked_on="令和5年1月")
    assert outdated(paper) == []


def test_a_heading_that_asks_for_a_month_gets_the_month_of_the_stored_date(paper):
    for entered, month in {
        "R5.2.1": "令和5年2月",
        "令和5年3月1日予定": "令和5年3月予定",
        "令和5年4月1日（土）": "令和5年4月",
        "令和5年5月上旬": "令和5年5月上旬",
    }.items():
        change_sheet(paper, linked_on=entered)
        assert texts_of(paper)["start"] == month


@pytest.mark.parametrize(("box", "text"), [("confirm_start", "来春"), ("restore_start", "令和5年2月")])
def test_a_mark_stays_until_the_clerk_keeps_her_words_or_takes_the_sheets(box, text, paper, client):
    write(paper, start="来春")
    change_sheet(paper, linked_on="令和5年2月")
    url, data = editor(client, paper)
    for page in (url, paper.get_absolute_url(), paper.proposal.get_absolute_url()):
        assert "記録票が変更されています" in client.get(page).text
    client.post(url, data)
    assert outdated(paper) == ["start"]
    url, data = editor(client, paper)
    assert client.post(url, data | {box: "on"}).status_code == 303
    assert (texts_of(paper)["start"], outdated(paper)) == (text, [])


def test_an_editor_that_was_opened_earlier_does_not_bring_the_former_values_back(paper, client):
    url, data = editor(client, paper)
    change_sheet(paper, linked_on="令和5年2月", purpose="別の目的", flow_steps=STEPS)
    assert client.post(url, data | {"text_outline": "書き換えた概要"}).status_code == 303
    texts = texts_of(paper)
    assert (texts["start"], texts["outline"], outdated(paper)) == ("令和5年2月", "書き換えた概要", ["outline"])
    assert texts["attachments"] == "・システム構成図\n・電算結合記録票"


def test_an_approved_paper_no_longer_follows(paper):
    carry_on(paper.proposal, Status.ACCEPTED)
    before = parts(paper)[:-1]
    the_record(paper.proposal).store_as(SYSTEM, action="edit_record", purpose="別の目的", flow_steps=STEPS)
    assert parts(paper)[:-1] == before


def test_a_copy_takes_from_its_own_sheets_what_the_original_took_from_its(paper):
    write(paper, outline="書き換えた概要")
    copy = papers.create_paper(draft(linked_on="令和5年2月"), layout=layout(), copy_of=fresh(paper), actor=SYSTEM)
    assert (texts_of(copy)["start"], texts_of(copy)["outline"], outdated(copy)) == ("令和5年2月", "書き換えた概要", [])


def test_the_paper_on_a_use_has_the_reason_and_the_grounds_of_its_sheet(paper):
    document = {"issued_by": "見本省", "number": "第1号", "dated": "令和2年11月20日", "subject": "依頼"}
    values = UNDER_THE_ACT[OUT_OF_PURPOSE.code] | {"ground_documents": [document | {"article": "", "force": ""}]}
    proposal = draft(OUT_OF_PURPOSE, **values | {"use_forms": ["viewing", "computer"]})
    texts = texts_of(papers.create_paper(proposal, layout=layout("paper-criterion"), actor=SYSTEM))
    for words in (
        the_record(proposal).purpose,
        "・法令に基づく場合（法第69条第1項）",
        "・令和2年11月20日付 第1号 見本省「依頼」",
    ):
        assert words in texts["reason"]
    assert texts["method"] == "閲覧・転記、電算処理"


def test_the_steps_reach_the_pdf_the_word_file_and_the_council(paper, client):
    change_sheet(paper, flow_steps=STEPS)
    client.force_login(person(Role.CLERK, paper.proposal.department))
    for query in ({}, {"whole": "1"}):
        page = squeezed(client.get(reverse("print_paper", args=[paper.pk]), query).getvalue())[1]
        assert (page.startswith("システム構成図"), "金融機関" in page, NUMBERED in page) == (True, True, True)
    document = Document(BytesIO(client.get(reverse("export_paper", args=[paper.pk])).getvalue()))
    assert NUMBERED in "".join("".join(paragraph.text.split()) for paragraph in document.paragraphs)
    assert len(document.inline_shapes) == 1
    assert "内容なし" not in client.get(paper.get_absolute_url()).text

    meeting = sitting(members=0)
    proposal = carry_on(paper.proposal, Status.ACCEPTED)
    add_filing_papers(put_on_agenda(meeting, proposal, kind=BlockKind.CONSULTATION, actor=SYSTEM), actor=SYSTEM)
    assert NUMBERED in squeezed(council.print_packet(meeting, SUBMITTED_ON, False))[2]


def test_a_paper_that_an_earlier_release_approved_gains_nothing(paper):
    proposal = carry_on(paper.proposal, Status.ACCEPTED)
    # Its sheet had steps, and the migration leaves the paper's new columns empty.
    the_record(proposal).store_as(SYSTEM, action="edit_record", flow_steps=PLAIN_STEPS)
    for section in paper.sections.all():
        section.store_as(SYSTEM, action="edit_paper", sheet_text=None, seen_sheet_text="")
    meeting = sitting(members=0).store_as(SYSTEM, action="edit_meeting", lists_pages=False)
    add_filing_papers(put_on_agenda(meeting, proposal, kind=BlockKind.CONSULTATION, actor=SYSTEM), actor=SYSTEM)
    agenda, own, sheet = squeezed(council.print_packet(meeting, SUBMITTED_ON, False))
    assert "ページ" not in agenda
    assert "対象者を抽出" not in own + sheet
    assert outdated(paper) == []


def test_steps_without_parties_print_without_a_figure(paper):
    change_sheet(paper, flow_steps=STEPS)
    change_sheet(paper, flow_steps=PLAIN_STEPS)
    title, html = parts(paper)[1]
    assert (title, "<svg" in html, "②　ファイルを送信する。" in html) == ("事務処理の流れ", False, True)
    assert texts_of(paper)["attachments"] == "・電算結合記録票"


def test_an_attached_figure_takes_the_place_of_the_drawn_one(paper):
    change_sheet(paper, flow_steps=STEPS)
    fill(paper, "システム構成図", a_picture(size=(300, 100)), filename="図.png")
    _, (title, html), _ = parts(paper)
    assert (title, "<svg" in html) == ("システム構成図", False)
    assert html.index("<img") < html.index("①")

    fill(paper, "システム構成図", a_pdf("自作の図"))
    _, figure, (title, html), _ = parts(paper)
    assert (figure, title, "<svg" in html, "①" in html) == (("システム構成図", ""), "事務処理の流れ", False, True)


def test_sheets_with_the_same_steps_share_one_page(paper):
    change_sheet(paper, flow_steps=STEPS)
    add_sheet(paper.proposal, LINKAGE, activity_name="軽自動車税に関する業務", flow_steps=STEPS)
    add_sheet(paper.proposal, LINKAGE, activity_name="国民健康保険に関する業務", flow_steps=STEPS[:1])
    first, second = (html for title, html in parts(paper) if title == "システム構成図")
    assert "に関する業務、軽自動車税に関する業務）" in first
    assert "（国民健康保険に関する業務）" in second


def test_steps_entered_from_the_paper_reach_the_sheets_of_its_partner_and_return_to_it(paper, client):
    add_sheet(paper.proposal, LINKAGE, activity_name="軽自動車税に関する業務")
    add_sheet(paper.proposal, LINKAGE, activity_name="国民健康保険に関する業務", partner_name="ほかの会社")
    url, _ = editor(client, paper)
    flow_url = client.get(url).context["flow_url"]
    data = {"lock": paper.proposal.records()[0].lock, "flow_steps.step": ["送信する。"]}
    assert client.post(flow_url, data)["Location"] == url
    assert [len(record.flow_steps) for record in paper.proposal.records()] == [1, 1, 0]


def test_the_route_is_asked_once_for_the_sheets_of_one_partner(paper):
    add_sheet(paper.proposal, LINKAGE, activity_name="軽自動車税に関する業務")
    add_sheet(paper.proposal, LINKAGE, activity_name="国民健康保険に関する業務", partner_name="ほかの会社")
    records = paper.proposal.records()
    for record in records:
        record.proposal.form_date = SUBMITTED_ON.replace(year=2024)
    form = AcceptForm(records=records, labels="ABC")
    assert [row.label for row in form.rows] == ["A　ほか1枚", "C"]
    form.cleaned_data = {form.rows[0].field.name: "report", form.rows[1].field.name: "notification"}
    assert list(form._routes().values()) == ["report", "report", "notification"]


def test_a_long_answer_and_the_count_reach_the_paper(paper, client):
    rule = "調査依頼ファイルの送信日から60日で削除する。" * 6
    change_sheet(paper, volume="年間延べ25万件")
    editor(client, paper)
    record = the_record(paper.proposal)
    data = {"lock": record.lock, "erasure": "other", "erasure_other": rule, "linkage_form": record.linkage_form}
    client.post(question_url(record, question="erasure"), data)
    assert rule in texts_of(paper)["protection"]
    assert texts_of(paper)["outline"].endswith("\n対象は、年間延べ25万件である。")


def test_a_document_of_a_new_partner_is_named_and_then_gets_its_content(paper, client):
    change_sheet(paper, partner_name="見本商事")
    url, _ = editor(client, paper)
    adding = reverse("attach_policies", args=[paper.pk])
    data = {field.name: field.value() for field in client.get(adding).context["form"]}
    assert client.post(adding, data | {"other_name": "・"}).status_code == 422
    filling = client.post(adding, data)["Location"]
    attachment = client.get(filling).context["attachment"]
    assert (attachment.name.split(), attachment.is_third_party) == (["見本商事", "個人情報保護方針"], True)
    assert client.post(filling, {"text": "方針の本文", "lock": attachment.lock})["Location"] == url
    assert "方針の本文" in "".join(html for _, html in parts(paper))


def test_the_head_sees_the_figure_and_the_attachments(paper, client):
    change_sheet(paper, flow_steps=STEPS)
    write(paper, attachments="・システム構成図\n・見本の方針")
    proposal = request_approval(paper.proposal, actor=SYSTEM)
    client.force_login(person(Role.HEAD, proposal.department))
    page = client.get(reverse("approve_proposal", args=[proposal.pk]), {"sheet": "2"}).text
    assert "金融機関" in page.partition("paper-flow")[2]
    assert proposal.attachments.get(name="見本の方針").get_absolute_url() in page


def test_a_generated_title_takes_the_layouts_ending_and_follows_the_proposal(paper):
    for subject in ("収納業務", "徴収業務"):
        fresh(paper).proposal.store_as(SYSTEM, action="edit_proposal", title=f"{subject}に係る電算結合")
        assert fresh(paper).title == f"{subject}に係る\n電子計算組織の結合について"
    assert paper_title("収納業務に係る外部提供", layout("paper-criterion").wording) == "収納業務に係る外部提供"


def test_the_figure_has_a_box_for_each_party_and_an_arrow_for_each_step_that_names_one():
    steps = [{"source": "区"}, {}, {"target": "Ａ社"}, {"source": "A社", "target": "区"}]
    assert moves_of(steps) == [Move(1, "区", "区"), Move(3, "区", "Ａ社"), Move(4, "Ａ社", "区")]
    figure = lay_out(steps)
    ward, company = figure.boxes
    assert [arrow.label.text for arrow in figure.arrows] == ["1", "3", "4"]
    assert [arrow.head[0][0] for arrow in figure.arrows[1:]] == [company.x, ward.x + ward.width]
    assert lay_out([{}]) is None
