"""会議要録の取込み: the 要録 of 2013-01-17 becomes a meeting, its roster, agenda, papers, outcomes and utterances."""

import json
import re
from datetime import date, time
from io import BytesIO, StringIO
from pathlib import Path

import pytest
from django.conf import settings
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import CommandError, call_command
from django.urls import reverse
from docx import Document

from councils.agenda import agenda
from councils.meetings.quorum import has_quorum, members_present
from councils.meetings.roster import roster_of
from councils.minutes.importing import UnknownBody, plan_of
from councils.minutes.importing.parser import read_minutes
from councils.minutes.importing.source import read_source
from councils.minutes.services.importing import UnknownMembers, import_minutes, keep_file, refusals_of
from councils.models import Chairing, Extent, Meeting, MeetingStatus, Member, Method, Minutes, Result
from nerima_core.files.models import StoredFile
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.councils.factories import AppointmentFactory, BodyFactory, BodyRuleFactory, MemberFactory, TermFactory
from tests.councils.minutes import parse
from tests.organization.factories import person
from tests.records.factories import decided, draft
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db

SOURCE = (Path(settings.BASE_DIR) / "fixtures" / "demo" / "minutes-2013-01-17.txt").read_text()
NAME = "練馬区情報公開および個人情報保護運営審議会"
SHORT = f"""第７期第９回{NAME}会議要録
日時 平成25年7月18日 10:00～11:30
出席者 内田会長、中村（三）委員
議題
報告 見本事業について
発言内容
（会長） 開会します。
"""


def seventh_term():
    return TermFactory(body=BodyRuleFactory(body=BodyFactory(name=NAME)).body, number=7)


def kept(text=SOURCE, encoding="utf-8"):
    return keep_file("要録.txt", text.encode(encoding), actor=SYSTEM)


def taken_over(text=SOURCE, **options):
    return import_minutes(kept(text), actor=SYSTEM, add_members=True, **options)


def imported():
    seventh_term()
    return taken_over()


def squeezed(text):
    return re.sub(r"\s", "", text)


def test_headings_and_utterances_together_are_the_text_of_the_file():
    read = parse(SOURCE)
    said = "".join(f"（{one.speaker}）{one.text}" for one in read.said)
    start = SOURCE.index("６ 発言内容") + len("６ 発言内容")
    assert squeezed(SOURCE[start:]).startswith(squeezed(said))
    assert squeezed(said).endswith("本日の審議会はこれで終了いたします。")
    assert squeezed(read.title + "１日時" + read.when + "２場所" + read.place) in squeezed(SOURCE)


def test_the_papers_stand_behind_in_the_order_of_the_agenda():
    read = parse(SOURCE)
    assert [paper.item.paper for paper in read.papers] == [6, 1, 2, 3, 4, 5]
    behind = re.sub(r"\s", "", SOURCE[SOURCE.index("本日の審議会はこれで終了いたします。") + 18 :])
    stamps = re.compile("資料[６４]")
    together = "".join(
        paper.dated + "".join(paper.senders) + paper.title + "".join(paper.lines) for paper in read.papers
    )
    assert re.sub(r"\s", "", together) == stamps.sub("", behind)


class TestTheMinutesOf2013:
    _rows, minutes = shared(imported, scope="class")

    def test_nineteen_of_23_members_were_present_with_their_exact_names(self, minutes):
        meeting = minutes.meeting
        came = [
            f"{row.appointment.member.surname}{row.appointment.member.bracketed}"
            for row in meeting.attendances.filter(came=True)
        ]
        absent = [str(row.appointment.member) for row in meeting.attendances.filter(came=False)]
        assert came == [
            "内田", "柴\ufa11", "廣田", "中里", "岡澤", "太巻", "浅見", "飴谷", "荻本", "加賀美", "中村（三）", "西川",
            "松島", "小泉", "吉田", "菊地", "有馬", "藤井", "こうらい",
        ]  # fmt: skip
        assert absent == ["松村", "今井", "中村（弘）", "小室"]
        assert members_present(meeting, None) == 19
        assert has_quorum(meeting, None)

    def test_the_meeting_stands_as_the_file_says(self, minutes):
        meeting = minutes.meeting
        assert (str(meeting), meeting.held_on) == ("第7期第7回審議会", date(2013, 1, 17))
        assert (meeting.starts_at, meeting.ends_at, meeting.place) == (
            time(10),
            time(12, 5),
            "練馬区役所本庁舎5階 庁議室",
        )
        assert (meeting.observers, meeting.status) == (1, MeetingStatus.CLOSED)
        assert list(meeting.ward_attendees.values_list("title", flat=True)) == [
            "総務部長", "情報公開課長", "情報政策課長", "保育課長", "戸籍住民課長", "税務課長", "高齢社会対策課長",
            "光が丘総合福祉事務所長",
        ]  # fmt: skip

    def test_the_agenda_has_its_blocks_numbers_and_papers_in_their_two_orders(self, minutes):
        meeting = minutes.meeting
        read = [
            (
                part.numeral,
                part.block.heading,
                line.number,
                line.consultation_mark,
                [paper.label for paper in line.papers],
            )
            for part in agenda.read(meeting)
            for line in part.lines
        ]
        assert read == [
            ("Ⅰ", "報告", "（１）", "", ["資料6"]),
            ("Ⅱ", "諮問", "（１）", "【諮問第８号】", ["資料1"]),
            ("Ⅱ", "諮問", "（２）", "【諮問第９号】", ["資料2"]),
            ("Ⅱ", "諮問", "（３）", "【諮問第１０号】", ["資料3"]),
            ("Ⅲ", "報告", "（２）", "", ["資料4"]),
            ("Ⅲ", "報告", "（３）", "", ["資料5"]),
        ]
        assert meeting.papers.get(on_desk=True).number == 6

    def test_the_ninth_and_tenth_consultation_were_voted_on_together(self, minutes):
        meeting = minutes.meeting
        outcomes = {item.consultation.number: item.outcome for item in meeting.items.exclude(consultation=None)}
        assert (outcomes[8].result, outcomes[8].phrase) == (Result.APPROVED, "原案通り承認")
        assert outcomes[8].vote.method == Method.NONE
        assert outcomes[9].vote == outcomes[10].vote
        assert (outcomes[9].vote.extent, outcomes[9].vote.against) == (Extent.MAJORITY, 1)
        assert outcomes[9].vote.in_favour is None  # 「多数」 is no number
        assert {outcome.result for outcome in (outcomes[9], outcomes[10])} == {Result.BY_MAJORITY}

    def test_the_vice_chair_led_until_the_third_report(self, minutes):
        meeting = minutes.meeting
        led = [
            (row.get_office_display(), row.from_item and row.from_item.title)
            for row in Chairing.objects.filter(meeting=meeting)
        ]
        assert led == [("副会長", None), ("会長", "個人情報保護に関する監査について")]

    def test_every_utterance_belongs_to_its_item_and_keeps_its_words(self, minutes):
        assert minutes.utterances.count() == 126
        slip = minutes.utterances.get(remark__contains="平成25年12月27日")
        assert "平成25年12月27日に保育課長へ報告があった" in slip.text
        assert "資料6では平成24年12月27日です" in slip.remark
        assert slip.item.papers.get().number == 6
        assert minutes.utterances.get(remark__contains="場所名").speaker == "副会長"

    def test_papers_without_a_file_here_carry_their_text_date_and_senders(self, minutes):
        meeting = minutes.meeting
        paper = meeting.papers.get(number=4)
        assert (paper.dated, paper.senders) == ("平 成 25年 1月 17日", "福祉部高齢社会対策課\n光が丘総合福祉事務所")
        assert paper.text.startswith("社会福祉法人練馬区社会福祉事業団（以下「事業団」という。）は、")
        assert "資料４" not in paper.text

    def test_the_same_file_again_gives_the_first_minutes_back(self, minutes):
        assert taken_over() == minutes
        assert Meeting.objects.count() == 1

    def test_a_session_that_is_here_already_and_a_number_in_use_are_refused(self):
        with pytest.raises(DomainError, match=r"第7期第7回審議会は、既に登録済みです。.*諮問第8号は、既に"):
            taken_over(SOURCE.replace("（副会長） 会長は所用のため", "（副会長） 会長は公用のため"))
        assert Minutes.objects.count() == 1

    def test_the_word_file_is_read_again_as_the_same_meeting(self, client, minutes):
        def told(read):
            items = [
                (one.title, one.consultation, one.presenter, one.papers) for part in read.blocks for one in part.items
            ]
            said = [(one.speaker, one.paragraphs) for one in read.said]
            return [read.title, read.when, read.place, read.members, read.ward_side, read.observers, items, said]

        seed_layouts(SYSTEM)
        url = reverse("export_minutes", args=[minutes.pk])
        client.force_login(person(Role.SECRETARIAT))
        source = read_source(client.get(url).content)
        assert told(read_minutes(source)) == told(parse(SOURCE))
        assert source.doubts == []
        client.force_login(person(Role.CLERK))
        assert client.get(url).status_code == 404  # still a draft


def test_a_cp932_file_is_read_as_well():
    seventh_term()
    text = SOURCE.replace("柴\ufa11", "柴崎").translate({0x2474: "(1)", 0x2475: "(2)", 0x2476: "(3)"})
    assert len(plan_of(text.encode("cp932")).text.said) == 126
    minutes = import_minutes(kept(SHORT, "cp932"), actor=SYSTEM, add_members=True)
    assert minutes.utterances.get().text == "開会します。"


def test_the_preview_writes_nothing_and_names_the_members_that_the_roster_lacks():
    term = seventh_term()
    for surname in ("内田", "廣田"):
        AppointmentFactory(term=term, member=MemberFactory(body=term.body, surname=surname))
    plan = plan_of(SOURCE.encode())
    assert len(plan.unknown) == 21
    assert plan.refusals == []
    assert not Meeting.objects.exists()


def test_unknown_members_are_added_only_when_that_was_asked_for():
    seventh_term()
    with pytest.raises(UnknownMembers, match="名簿にない委員がいます（内田、"):
        import_minutes(kept(), actor=SYSTEM)
    assert not Meeting.objects.exists()


def test_a_file_that_is_no_minutes_is_told_what_it_lacks():
    seventh_term()
    with pytest.raises(DomainError, match=r"標題.*日時"):
        kept("あれこれ\nあれこれ話した。\n")


def test_a_missing_heading_changes_nothing():
    without, read = parse(SOURCE.replace("６ 発言内容", "")), parse(SOURCE)
    assert (without.said, without.items) == (read.said, read.items)


def test_a_body_that_is_not_registered_is_named():
    with pytest.raises(UnknownBody, match=NAME):
        kept()


def test_a_term_that_is_not_registered_is_named():
    seventh_term()
    plan = plan_of(SOURCE.replace("第７期第７回練馬区", "第８期第１回練馬区").encode())
    assert plan.refusals[0] == "第8期が登録されていません。「委員」の「期の登録・取消し」で登録してください。"


def test_a_weekday_that_does_not_fit_and_an_attendance_that_does_not_add_up_are_asked_about():
    seventh_term()
    plan = plan_of(
        SOURCE.replace("1月17日（木）午前", "1月17日（金）午前").replace("２３人中４名", "２４人中４名").encode()
    )
    questions = [doubt.question for doubt in plan.doubts]
    assert "曜日が合いません（木曜日です）。" in questions
    assert "出席者19名と合いません。" in questions


def test_the_command_says_what_it_understood_and_writes_only_when_asked(tmp_path):
    seventh_term()
    file = tmp_path / "要録.txt"
    file.write_text(SOURCE)
    out = StringIO()
    call_command("import_minutes", str(file), "--dry-run", stdout=out)
    told = json.loads(out.getvalue())
    assert (told["held_on"], told["present"], told["absent"]) == ("2013-01-17", 19, 4)
    assert (told["items"], told["papers"], told["utterances"], len(told["doubts"])) == (6, 6, 126, 2)
    assert len(told["unknown_members"]) == 23
    assert not Minutes.objects.exists()
    with pytest.raises(CommandError, match="名簿にない委員がいます"):
        call_command("import_minutes", str(file), stdout=out)
    file.write_text(SHORT)
    call_command("import_minutes", str(file), "--add-members", stdout=StringIO())
    assert Minutes.objects.get().utterances.get().text == "開会します。"
    with pytest.raises(CommandError, match="読み込めません"):
        call_command("import_minutes", str(tmp_path / "ない.txt"), stdout=out)


def test_a_file_goes_in_through_the_page_after_its_preview(client):
    client.force_login(person(Role.SECRETARIAT))
    seventh_term()
    bad = client.post(reverse("import_minutes"), {"file": SimpleUploadedFile("メモ.txt", "あれこれ".encode())})
    assert (bad.status_code, "会議要録として読めません" in bad.content.decode()) == (422, True)
    answer = client.post(reverse("import_minutes"), {"file": SimpleUploadedFile("要録.txt", SOURCE.encode())})
    preview = client.get(answer.headers["Location"])
    words = preview.content.decode()
    assert "資料6では平成24年12月27日です。" in words
    assert "（場所名？）" in words
    assert not Minutes.objects.exists()
    answer = client.post(reverse("import_minutes"), {"file": SimpleUploadedFile("短い要録.txt", SHORT.encode())})
    refused = client.post(answer.headers["Location"], {})
    assert (refused.status_code, "名簿にない委員がいます" in refused.content.decode()) == (422, True)
    assert client.post(answer.headers["Location"], {"add_members": "on"}).status_code == 303
    assert Minutes.objects.get().utterances.get().text == "開会します。"


def test_a_file_is_found_by_its_title_unless_another_consultation_decided_it():
    seventh_term()
    first, second, *_ = [item for item in parse(SOURCE).items if item.consultation]
    files = [draft(), decided()]
    for proposal, item in zip(files, (first, second), strict=True):
        proposal.title = item.title
        proposal.save_as(SYSTEM, action="edit_proposal")
    assert plan_of(SOURCE.encode()).proposals == {first.consultation: files[0]}


def roster(term, *names):
    for surname, _, given_name in (name.partition(" ") for name in names):
        AppointmentFactory(term=term, member=MemberFactory(body=term.body, surname=surname, given_name=given_name))


def test_the_dry_run_refuses_what_the_import_would(tmp_path):
    roster(seventh_term(), "内田", "中村 三郎", "中村 弘")
    file = tmp_path / "要録.txt"
    for text, words in {
        SHORT.replace("、中村（三）委員", ""): "定足数2名に足りません",
        SHORT.replace("（三）", ""): "「中村」がどの委員か分かりません（中村三郎、中村弘）",
        SHORT.replace("内田会長", "内田会長、小泉委員"): "名簿にない委員がいます（小泉）",
        SHORT.replace("平成25年", "令和99年"): "より前には",
        SHORT.replace("議題", "場所 " + "室" * 201 + "\n議題"): "場所：",
        SHORT + SHORT.replace("９回", "１０回"): "8行目から別の会議（第７期第１０回",
    }.items():
        file.write_text(text)
        out = StringIO()
        call_command("import_minutes", str(file), "--dry-run", stdout=out)
        with pytest.raises(CommandError, match=words) as refusal:
            call_command("import_minutes", str(file))
        assert json.loads(out.getvalue())["refusals"] == [str(refusal.value)]
    assert refusals_of(plan_of(SHORT.encode()), actor=SYSTEM) == []
    assert (Meeting.objects.count(), StoredFile.objects.count(), Member.objects.count()) == (0, 0, 3)


def test_a_word_document_of_a_closed_meeting_of_a_body_without_terms():
    BodyRuleFactory(body=BodyFactory(name=NAME), session_restart="fiscal_year")
    text = (
        SHORT.replace("第７期", "平成25年度").replace("および", "及び").replace("議題", "公開の可否 一部非公開\n議題")
    )
    document, out = Document(), BytesIO()
    for line in text.splitlines():
        document.add_paragraph(line)
    document.save(out)
    minutes = import_minutes(keep_file("要録.docx", out.getvalue(), actor=SYSTEM), actor=SYSTEM, add_members=True)
    meeting = minutes.meeting
    assert (str(meeting), meeting.is_public, members_present(meeting, None)) == ("平成25年度第9回審議会", False, 2)
    assert minutes.members == "内田会長、中村（三）委員"
    assert roster_of(meeting.body, date(2013, 7, 19)) == []


def test_a_subheading_among_the_attendees_is_no_member():
    text = (Path(__file__).parent / "files" / "minutes-attendee-subheading.txt").read_text()
    TermFactory(body=BodyRuleFactory(body=BodyFactory(name=NAME)).body, number=14)
    taken_over(text)
    assert Member.objects.count() == 7
    expected = parse(text).members
    assert len(expected) == 7
    for heading in (
        "委員および臨時委員",
        "会長及び委員",
        "委員・専門委員",
        "委員等",
        "審議会委員",
        "会長、副会長並びに委員",
    ):
        assert parse(text.replace("委員及び専門委員", heading)).members == expected, heading
    assert parse(text.replace("、見本Ｇ", "及び見本Ｇ")).members == expected
    for heading in ("事務局及び説明員", "事務局等", "事務局・実施機関"):
        read = parse(text.replace("事務局", heading))
        assert (read.members, read.ward_side) == (expected, parse(text).ward_side), heading
