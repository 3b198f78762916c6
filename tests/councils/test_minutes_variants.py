"""Minutes as other offices write them: headings, attendees, agendas, speakers and Word documents. No database."""

import re
import zipfile
from collections import Counter
from datetime import date, time
from io import BytesIO

import pytest
from docx import Document
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls

from councils.minutes.importing.datatypes import Severity, UnreadableFileError, fold
from councils.minutes.importing.inferences import findings_of
from councils.minutes.importing.parser import read_minutes
from councils.minutes.importing.source import read_source
from tests.councils.minutes import parse
from tests.councils.test_import_minutes import NAME, SOURCE

TITLE = f"第７期第９回{NAME}会議要録"
WHEN = "平成25年7月18日（木）午前10時から11時30分まで"
PRESENT = "内田委員、廣田委員\n区側：情報公開課長、収納課長"
AGENDA = "Ⅰ 報告\n（１）見本事業の実施について（収納課）―――― 資料１"
SAID = [
    ("会長", "開会します。"),
    ("収納課長", "見本事業を説明します。"),
    ("委員", "期間はいつまでですか。"),
    ("収納課長", "3月までです。"),
]
HEADINGS = ("１ 日時 ", "２ 場所 ", "３ 出席者 ", "４ 傍聴人 ", "５ 議事および配布資料\n", "６ 発言内容\n")
SPOKEN = "\n".join(f"（{speaker}） {text}" for speaker, text in SAID)
PAPER = "\n平成25年7月18日\n収納課\n見本事業の実施について\n資料１\n１ 目的\n見本のため。"


def minutes(title=TITLE, when=WHEN, present=PRESENT, agenda=AGENDA, said=SPOKEN, headings=HEADINGS):
    values = (when, "見本会議室", present, "0名", agenda, said)
    return "\n".join([title, *(heading + value for heading, value in zip(headings, values, strict=True))])


def turns(read):
    return [(one.speaker, one.text) for one in read.said]


def doubted(read):
    return "\n".join(doubt.words for doubt in read.doubts)


def word(document):
    out = BytesIO()
    document.save(out)
    return read_minutes(read_source(out.getvalue()))


def add_table(parent, rows):
    table = parent.add_table(0, len(rows[0]))
    for row in rows:
        for cell, text in zip(table.add_row().cells, row, strict=True):
            first, *more = text.split("\n")
            cell.text = first
            for paragraph in more:
                cell.add_paragraph(paragraph)
    return table


def everything(read):
    """Every text that an import stores or a doubt quotes."""
    texts = [read.title, read.when, read.place, read.attendees, *read.ward_side, read.observers, read.closed_ground]
    texts += [block.heading for block in read.blocks]
    for item in read.items:
        texts += [item.title, item.presenter, *(f"資料{number}" for number, _ in item.papers)]
        texts += [f"諮問第{item.consultation}号"] if item.consultation else []
    texts += [one.speaker + one.text for one in read.said]
    texts += [one.dated + "".join(one.senders) + one.title + one.text for one in read.papers]
    return fold("".join(texts) + doubted(read))


@pytest.mark.parametrize(
    "headings",
    [
        ("1.開催日時：", "2.開催場所：", "3.出席委員：", "4.傍聴者：", "5.議事及び配付資料\n", "6.議事内容\n"),
        ("日　時　", "会　場　", "出 席 者\n", "傍聴者数 ", "議　題\n", "審議経過\n"),
        ("【日時】", "【場所】", "【出席者】", "【傍聴人】", "【次第】\n", "【発言要旨】\n"),
        ("（１）日時", "(2) 場所 ", "③ 出席者 ", "■傍聴", "Ⅴ 会議次第\n", "第６ 会議の概要（要旨）\n"),
        ("開催日時\t", "開催場所\t", "出席者\t", "傍聴人\t", "議題\t", "発言者\t発言内容\n"),
        ("と　き ", "ところ ", "出席者 ", "傍聴人 ", "議事\n", ""),
    ],
)
def test_headings_in_their_usual_spellings(headings):
    assert everything(parse(minutes(headings=headings))) == everything(parse(minutes()))


def test_titles():
    for title, expected in {
        "令和元年度第１回　見本市個人情報保護審議会　議事録": ("見本市個人情報保護審議会", None, 1),
        "平成25年度\n第十二回見本町審査会\n会議録（要旨）": ("見本町審査会", None, 12),
        "見本市審議会（第3期 第2回）議事要旨": ("見本市審議会", 3, 2),
        "会議録\n会議の名称\t第4回管理運営会議": ("管理運営会議", None, 4),
    }.items():
        read = parse(minutes(title=title))
        assert (read.body, read.term, read.session) == expected
        assert [doubt.words for doubt in read.doubts] == ["見本事業の実施について"]  # its paper is not in the file


def test_dates_and_times():
    for when, times in {
        "2013年7月18日(木) 14:00～15:30": (time(14), time(15, 30)),
        "平成２５年（２０１３年）７月１８日　木曜日\n午前１０時半～正午": (time(10, 30), time(12)),
        "H25.7.18 午前11時から1時15分まで": (time(11), time(13, 15)),
        "平成二十五年七月十八日 午後2時開会": (time(14), None),
        "平成25年7月18日": (None, None),
    }.items():
        read = parse(minutes(when=when))
        assert (read.held_on, read.starts_at, read.ends_at) == (date(2013, 7, 18), *times)
        assert ("閉会を不明" in str(read.doubts)) == (times[1] is None)
    assert "元号がありません" in str(parse(minutes(when="5年7月18日")).doubts)


@pytest.mark.parametrize(
    "present",
    [
        "内田会長、廣田副会長、中村（三）委員（以上3名）\n欠席者 小泉委員\n市側：総務課長、収納課長",
        "【委員】内田　廣田　中村（三）\n【欠席】小泉\n【事務局】総務課長　収納課長",
        "会　長　内田\n副会長　廣田\n委　員　中村（三）・小泉（欠席）\n事務局（総務課長，収納課長）",
        "内田委員 廣田委員 中村（三）委員（欠席：小泉委員） 区側：総務課長、収納課長",
        "内田（会長）、廣田、中村（三）\n４ 欠席委員\n委員 小泉\n５ 説明員 総務課長、収納課長",
        "（委員）内田、廣田、中村（三）、小泉（欠） （事務局）総務課長、収納課長",
        "氏名\t出欠\n内田\t出席\n廣田\t出席\n中村（三）\t○\n小泉\t欠席\n事務局\t総務課長\n収納課長",
    ],
)
def test_attendees(present):
    read = parse(minutes(present=present))
    assert [str(name) for name in read.members] == ["内田", "廣田", "中村（三）"]
    assert ([str(name) for name in read.absent], read.ward_side) == (["小泉"], ["総務課長", "収納課長"])


def test_full_names_are_parted_into_surname_and_given_name():
    for present in (
        "内田 太郎委員　廣田 花子委員",
        "委員：内田 太郎　廣田 花子",
        "内 田　太 郎、廣田　花子（見本大学教授）",
    ):
        names = parse(minutes(present=present)).members
        assert [(name.surname, name.given_name) for name in names] == [("内田", "太郎"), ("廣田", "花子")]


@pytest.mark.parametrize(
    "agenda",
    [
        "Ⅰ 諮問\n（１）【諮問第８号】\n甲について\n（税務課）―― 資料１、資料２\n"
        "Ⅱ 報告\n（１）乙について\n（２）丙について（保育課）",
        "1 開会\n2 審議事項\n(1) 諮問第8号 甲について(税務課)【資料1～2】\n"
        "3 報告事項\n① 乙について\n② 丙について(保育課)",
        "諮問第8号\t甲について\t税務課\t資料1・2\n報告第1号 乙について\n報告第2号 丙について（保育課）",
        "【諮問事項】\n甲について（諮問第8号）（税務課）\n【報告】\n乙について\n・丙について（保育課）\n"
        "配付資料\n資料1 甲について\n資料2 甲について",
    ],
)
def test_agendas(agenda):
    read = parse(minutes(agenda=agenda))
    assert [
        (block.kind, item.consultation, item.title, item.presenter, item.papers)
        for block in read.blocks
        for item in block.items
    ] == [
        ("consultation", 8, "甲について", "税務課", [(1, 0), (2, 0)]),
        ("report", None, "乙について", "", []),
        ("report", None, "丙について", "保育課", []),
    ]


@pytest.mark.parametrize(
    "style",
    ["（{}）{}", "({}) {}", "【{}】{}", "〔{}〕\n{}", "○{}　{}", "◎{}\n{}", "{}：{}", "{}\t{}", "{}　{}", "{}\n{}"],
)
def test_speakers_in_their_usual_styles(style):
    read = parse(minutes(said="\n".join(style.format(*turn) for turn in SAID).replace("会長", "会　長") + PAPER))
    assert (turns(read), read.doubts) == (SAID, [])
    assert (read.papers[0].senders, read.papers[0].text) == (["収納課"], "１ 目的\n見本のため。")


def test_an_uncertain_speaker_is_doubted():
    for line, speaker in {
        "（オブザーバー） 補足します。": "オブザーバー",
        "（保育課長）補足します。": "保育課長",
        "（内田委員） 補足します。": "内田委員",
        "事務局：補足します。": "事務局",
        "○事務局補足します。": "事務局",
        "以上です。（委員）補足します。": "委員",
        "山田：補足します。": "会長",
        "（すずき） 補足します。": "会長",
        "事務局説明\n補足します。": "会長",
        "→補足します。": "会長",
        "（異議なし）": "会長",
    }.items():
        read = parse(minutes(said=f"（会長） 開会します。\n{line}\n（委員） はい。\n（会長） 閉会します。"))
        assert read.said[-3].speaker == speaker, line
        assert 12 in [doubt.line for doubt in read.doubts], line


def test_a_label_inside_a_wrapped_sentence_opens_no_utterance():
    read = parse(
        minutes(said="（会長） それでは、つぎの件についての詳しい説明は、担当である\n（事務局）がいたします。")
    )
    assert [one.speaker for one in read.said] == ["会長"]
    assert "（事務局）がいたします。" in doubted(read)


def test_a_title_or_a_date_between_utterances_does_not_end_them():
    read = parse(minutes(said=SPOKEN.replace("\n", "\n（１）見本事業の実施について\n", 1)))
    assert (turns(read), read.papers) == (SAID, [])
    assert sorted(findings_of(read).subjects) == [13, 14, 15]
    read = parse(
        minutes(said=SPOKEN.replace("3月までです。", "期限はつぎの日です。\n平成26年3月31日\n（保育課長） 同じです。"))
    )
    assert turns(read)[-2:] == [("収納課長", "期限はつぎの日です。\n平成26年3月31日"), ("保育課長", "同じです。")]


def test_a_mark_that_is_no_approval_approves_nothing():
    for mark, results in {"＜不承認＞": ["rejected"], "＜保留＞": [], "＜少数＞": [], "＜了承＞": ["approved"]}.items():
        read = parse(minutes(agenda="諮問第8号 甲について", said=f"（会長） 諮問第8号を採決します。{mark}"))
        assert [one.result for one in findings_of(read).settled] == results


def test_a_second_meeting_is_named_and_not_read():
    for title in (TITLE.replace("９", "１０"), ""):
        read = parse(minutes() + "\n" + minutes(title=title, when="平成25年9月19日"))
        assert turns(read) == SAID
        assert f"別の会議（{title or '１ 日時 平成25年9月19日'}" in str(read.doubts)
    assert parse(minutes(said=SPOKEN + PAPER + "\n１ 日時 平成25年9月19日\n２ 場所 見本")).doubts == []


def test_every_character_of_the_real_minutes_ends_up_somewhere():
    layout = "１日時 ２場所 ３出席者 ４傍聴人 ５議事および配布資料 ６発言内容 区側： ⅠⅡⅢ １１２３２３ 資料６ 資料４"
    read = parse(SOURCE)
    lost = Counter(fold(SOURCE)) - Counter(everything(read)) - Counter(fold(layout))
    labels = len(read.said) + 2 * len(read.items)
    assert lost == {"(": labels, ")": labels, "【": 3, "】": 3, "―": 24, "、": 7}


def test_text_added_anywhere_is_stored_or_quoted_in_a_doubt():
    lines = ("会議の公開\t公開\n" + minutes(said=SPOKEN + PAPER)).split("\n")
    lines.insert(0, lines.pop(1))
    for at in range(len(lines) + 1):
        for added in (
            "鰯鮪",
            "鰯鮪です。",
            "（鰯鮪）",
            "７ 鰯鮪 あり",
            "鰯鮪：あり",
            "（９）鰯鮪について",
            "資料９ 鰯鮪",
        ):
            read = parse("\n".join([*lines[:at], added, *lines[at:]]))
            assert "鰯鮪" in everything(read), (at, added)
    for at, line in enumerate(lines[1:], 1):
        for added in (" 鰯鮪", "（鰯鮪）", "\t鰯鮪"):
            assert "鰯鮪" in everything(parse("\n".join([*lines[:at], line + added, *lines[at + 1 :]]))), (line, added)


def test_a_word_document_of_paragraphs_reads_as_its_text():
    document = Document()
    for line in minutes(said=SPOKEN + PAPER).split("\n"):
        document.add_paragraph(line)
    assert word(document) == parse(minutes(said=SPOKEN + PAPER))


def test_a_word_document_of_tables():
    document = Document()
    document.add_paragraph(TITLE)
    add_table(document, [["開催\n日時", WHEN, "場所", "見本会議室"]])
    people = add_table(document, [["出席者", "委員", "内田委員、廣田委員"], ["", "事務局", "情報公開課長\n収納課長"]])
    people.cell(0, 0).merge(people.cell(1, 0))
    outer = add_table(document, [["傍聴人", "0名"], ["議題", AGENDA], ["会議の内容", ""]])
    add_table(
        outer.cell(2, 1), [["発言者", "発言内容"], *SAID[:2], ["", "以上です。"], ["委員\n収納課長", "いつ。\n3月。"]]
    )
    read = word(document)
    assert (read.when, read.place, read.observers) == (WHEN, "見本会議室", "0名")
    assert (len(read.members), read.ward_side, len(read.items)) == (2, ["情報公開課長", "収納課長"], 1)
    assert turns(read) == [
        SAID[0],
        ("収納課長", "見本事業を説明します。\n以上です。"),
        ("委員", "いつ。"),
        ("収納課長", "3月。"),
    ]
    assert "委員、収納課長" in doubted(read)


def test_what_word_keeps_beside_the_paragraphs_is_read_or_doubted():
    document = Document()
    document.sections[0].header.add_paragraph("取扱注意")
    for line in minutes().split("\n"):
        last = document.add_paragraph(line)
    last.add_run("見え消し").font.strike = True
    run = "<w:r><w:{0}>{1}</w:{0}></w:r>".format
    for tag, inner in [
        ("ins", run("t", "挿入です。")),
        ("del", run("delText", "削除です。")),
        ("r", f"<w:pict><w:txbxContent><w:p>{run('t', '枠内です。')}</w:p></w:txbxContent></w:pict>"),
    ]:
        last._p.append(parse_xml(f"<w:{tag} {nsdecls('w')}>{inner}</w:{tag}>"))
    for text in ("甲です。", "乙です。"):
        document.add_paragraph(text, style="List Number")
    read = word(document)
    assert read.said[-1].paragraphs == ["3月までです。挿入です。", "枠内です。", "1. 甲です。", "2. 乙です。"]
    assert {"取扱注意", "見え消し", "削除です。"} <= {doubt.words for doubt in read.doubts}


def test_unicode_text_is_read():
    assert read_source(minutes().encode("utf-16")).lines == read_source(minutes().encode()).lines


def test_a_file_of_another_kind_is_told_what_to_save_it_as():
    workbook = BytesIO()
    with zipfile.ZipFile(workbook, "w") as parts:
        parts.writestr("xl/workbook.xml", "<x/>")
    for content, cause in {
        b"%PDF-1.7": "PDF",
        b"\xd0\xcf\x11\xe0\xa1\xb1": "古い形式",
        b"PK\x03\x04broken": "開けません",
        workbook.getvalue(): "開けません",
        minutes().encode("utf-32"): "文字コード",
    }.items():
        with pytest.raises(UnreadableFileError, match=f"{cause}.*{re.escape('Word文書（.docx）')}"):
            read_source(content)
    with pytest.raises(UnreadableFileError, match="20,000行"):
        read_source(b"a\n" * 20_001)


@pytest.mark.parametrize(("header", "asked"), [("第9回審議会　会議録（確定版）", 0), ("総務部情報公開課", 2)])
def test_a_running_header_is_no_part_of_what_is_said(header, asked):
    read = parse(
        minutes(said=f"（会長） 区⺠に送る\n- 1 -\n{header}\n通知です。\n- 2 -\n{header}\n（委員） 了解です。")
    )
    assert [fold(one.text) for one in read.said] == ["区民に送る通知です。", "了解です。"]
    assert sum(one.weight == Severity.RISKY and one.words == header for one in read.doubts) == asked


def test_a_garbled_line_is_a_question():
    read = parse(minutes(said="（会長） 見本\ufffd田さんの件です。"))
    assert ["文字化け" in one.question for one in read.doubts if one.weight == Severity.RISKY] == [True]
