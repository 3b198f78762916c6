"""見本の区の審議体: bodies, the meeting of 2013 and the amendment of 2022 are what their sources say, and no more."""

import re
from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.amendments.comparing import compared
from councils.models import (
    Amendment,
    Appointment,
    Body,
    BodyRule,
    FollowUp,
    FollowUpKind,
    Meeting,
    Minutes,
    MinutesStatus,
    Outcome,
    Term,
)
from councils.papers.packet import print_packet
from nerima_core.printing import output, sheets
from registry.records.states import Status
from tests.councils.minutes import parse
from tests.councils.packets import outline_of
from tests.councils.test_import_minutes import SOURCE
from tests.councils.test_precedents import found, signed_in, titles
from tests.printing.papers import fold, fonts_of, pages_of, text_of
from tests.wards import standing_ward

pytestmark = pytest.mark.django_db


# The paper of 2022-01-24 as it stands in the council papers, without its markup.
AMENDMENT = """
令和 4 年 1 月 24 日
総務部情報公開課
練馬区個人情報保護条例の一部改正について
1 改正の理由
行政手続における特定の個人を識別するための番号の利用等に関する法律（平成25年法律第27号）の一部改正に伴い、条例で引用している同法の規定が号ずれしたこと等から、規定の整備を行う。
2 改正の内容
第26条第3項中「総務大臣」を「内閣総理大臣」に、「第19条第7号」を「第19条第8号」に、「同条第8号」を「同条第9号」に改める。（第26条関係）
3 施行期日
公布の日（令和3年10月18日）
4 新旧対照表
裏面のとおり
"""


@pytest.fixture(scope="module", autouse=True)
def ward(django_db_setup, django_db_blocker):
    """The demo ward of Nerima."""
    with standing_ward("nerima", django_db_blocker):
        yield


def test_the_roster_of_the_seventh_term_has_the_23_members_of_the_minutes():
    roster = Appointment.objects.as_of(date(2013, 1, 17)).select_related("member")
    names = [row.member.surname + row.member.bracketed for row in roster]
    assert len(names) == 23
    assert names[1] == "柴\ufa11"
    assert {"こうらい", "中村（三）", "中村（弘）", "松村", "今井", "小室"} <= set(names)


def test_what_no_source_says_of_the_term_stays_empty():
    term = Term.objects.get()
    assert (term.number, term.starts_on, term.ends_on) == (7, None, None)
    assert not Appointment.objects.exclude(category="").exists()
    assert not Appointment.objects.exclude(offices=None).exists()


def test_what_is_assumed_is_said_to_be_assumed():
    for rule in BodyRule.objects.all():
        assert rule.basis.startswith("仮定：")


def test_the_wards_have_their_own_bodies():
    assert list(Body.objects.values_list("name", flat=True)) == [
        "練馬区情報公開および個人情報保護運営審議会",
        "特定個人情報保護評価等実施委員会",
    ]


def test_the_meeting_of_2013_names_the_wards_own_files_without_deciding_them_again():
    minutes = Minutes.objects.select_related("meeting").get()
    assert (minutes.status, minutes.utterances.count()) == (MinutesStatus.PUBLISHED, 126)
    items = minutes.meeting.items.exclude(consultation=None).order_by("consultation__number")
    assert [item.proposal.title for item in items] == [item.title for item in items]
    assert not Outcome.objects.filter(moved_file=True).exists()
    assert [item.proposal.status for item in items] == [Status.DRAFT, Status.DECIDED, Status.DECIDED]
    papers = [item.papers.get().paper for item in items]
    assert [paper.layout_code for paper in papers] == ["paper-linkage", "paper-outsourcing", "paper-outsourcing-change"]


@pytest.mark.sweep
def test_the_printed_minutes_give_the_text_of_the_source_back_utterance_for_utterance():
    pdf = output.print_rows(sheets.get("minutes"), [Minutes.objects.get()], today=timezone.localdate())
    text = fold(text_of(pdf))
    place = 0
    for said in parse(SOURCE).said:
        words = fold(f"（{said.speaker}）{said.text}")
        assert text.find(words, place) >= 0, words
        place = text.index(words, place) + len(words)
    ends = fold(SOURCE).index(fold("平 成 25年 1月 17日\nこども家庭部保育課"))
    assert text == fold(SOURCE)[:ends]
    assert {name.split("-")[0] for name in fonts_of(pdf)} <= {"BIZ", "BIZUDMincho", "NotoSerifCJKjp"}


@pytest.mark.sweep
def test_the_packet_of_2013_has_agenda_and_papers_in_the_order_of_their_numbers_and_is_always_the_same_file():
    content = print_packet(Meeting.objects.get(), timezone.localdate(), False)
    names = [name.split("　")[0] for name, _ in outline_of(content)]
    assert names == ["次第", "資料１", "資料２", "資料３", "資料４", "資料５", "資料６"]
    parts = dict(outline_of(content))
    outsourcing = next(children for name, children in parts.items() if name.startswith("資料２"))
    assert outsourcing[-1].startswith("外部委託記録票")
    pages = pages_of(content)
    total = len(pages)
    for number, text in enumerate(pages, 1):
        assert f"{number}／{total}" in text
    assert "次第 1／1" in pages[0]
    sixth = [text for text in pages if "資料６ " in text]
    assert "資料６ 1／" in sixth[0]
    assert all("机上配布" in text for text in sixth)
    assert sum("資料６" in text and "こども家庭部保育課" in text for text in pages) == 1
    assert print_packet(Meeting.objects.get(), timezone.localdate(), False) == content


def test_a_word_that_was_said_finds_the_consultation_and_one_on_a_drafts_paper_does_not():
    answer = found(signed_in(), "?q=守秘義務")
    assert titles(answer) == [
        "特別区民税・都民税に関する業務に係る外部委託について",
        "軽自動車税に関する業務に係る外部委託の一部変更について",
    ]
    words = answer.content.decode()
    assert "<mark>守秘義務</mark>" in words
    assert "賛成多数で承認（原案通り承認）" in words
    assert titles(found(signed_in(), "?q=磁気ディスク")) == []  # only on the paper of a proposal that is a draft


def test_kinds_results_and_years_narrow_the_list():
    client = signed_in()
    assert len(titles(found(client, ""))) == 6
    assert len(titles(found(client, "?kind=outsourcing"))) == 2
    assert titles(found(client, "?kind=audit")) == ["個人情報保護に関する監査について"]
    assert len(titles(found(client, "?result=by_majority"))) == 2
    assert len(titles(found(client, "?year=2012"))) == 6
    assert titles(found(client, "?year=2013")) == []


def marked(html):
    return re.findall(r'<b class="chg">(.*?)</b>', str(html))


def test_the_paper_of_2022_is_printed_again_with_its_table_on_the_back():
    row = Amendment.objects.get()
    pages = text_of(output.print_rows(sheets.get("amendment"), [row], today=timezone.localdate())).split("\f")
    assert fold(pages[0]) == fold(AMENDMENT)
    back = fold(pages[1])
    assert back.startswith(fold("練馬区個人情報保護条例新旧対照表"))
    assert back.endswith(fold("付 則 この条例は、公布の日から施行する。"))
    assert fold("現 行") in back
    assert fold("改正案") in back


def test_what_the_paper_underlines_comes_out_of_the_two_texts():
    rows = [compared(one.old_text, one.new_text) for one in Amendment.objects.get().provisions.all()]
    old = "".join(word for row in rows for word in marked(row.old))
    new = "".join(word for row in rows for word in marked(row.new))
    assert fold(old) == fold("総務大臣番号法第19条第7号同条第8号")
    assert fold(new) == fold("内閣総理大臣番号法第19条第8号同条第9号付則この条例は、公布の日から施行する。")


def test_the_amendment_was_told_after_the_fact():
    row = Amendment.objects.get()
    assert (row.enacted_on, row.effective_on) == (date(2021, 10, 18), date(2021, 10, 18))


def test_the_five_promises_and_the_open_question_of_2013_stand_in_the_demo_ward():
    rows = FollowUp.objects.select_related("utterance", "item")
    assert [row.kind for row in rows] == [FollowUpKind.PROMISE] * 5 + [FollowUpKind.QUESTION]
    assert all(row.passage in row.utterance.text for row in rows)
    text = "".join(one.text for one in Minutes.objects.get().utterances.all())
    assert text.count("まいりたいと思います") == 5
    question = rows.get(kind=FollowUpKind.QUESTION)
    assert question.utterance.speaker == "委員"
    assert "正社員でという縛り" in question.passage
    assert question.item.consultation.number == 9


def test_everybody_reads_the_full_text_of_2013(client):
    minutes = Minutes.objects.get()
    assert minutes.title in client.get(reverse("public_minutes_list")).content.decode()
    words = client.get(reverse("public_minutes", args=[minutes.meeting.token])).content.decode()
    assert "会長は所用のため少し遅れます。" in words
    assert "（委員）" in words
    assert "【諮問第８号】" in words
    assert "本日の審議会はこれで終了いたします。" in words
