"""Reading pages: a page passes as read only when all that it shows was read."""

import base64
import json
import os
import random
import subprocess
import sys

import pikepdf
import pytest
from django.conf import settings
from pikepdf import Dictionary, Name
from PIL import Image, ImageDraw

from nerima_core.files.redaction_engine import page_reader
from nerima_core.files.redaction_engine.characters import PageText
from nerima_core.files.redaction_engine.page_reader import read_pages
from nerima_core.files.redaction_engine.suggestions import KnownParties, suggest
from tests.files.redaction_engine.pages import changed, drawn, needs_ocr, occurrences, pdf, read, saved, text_in
from tests.setup.ports import NO_NETWORK


def words(page):
    return "".join(one.text for one in page.characters)


def scanned(style="width: 240pt"):
    return f'<img style="{style}" src="data:image/png;base64,{base64.b64encode(saved(drawn(pdf()), "PNG")).decode()}">'


def mixed():
    return pdf(f"<div>別紙</div>{scanned('position: absolute; top: 20pt; left: -30pt; width: 240pt')}")


def with_poor_layer():
    def hide(opened):
        page = opened.pages[0]
        page.Contents.write(b"3 Tr " + page.Contents.read_bytes())

    return changed(mixed(), hide)


def annotated(has_appearance):
    def add(opened):
        note = Dictionary(Subtype=Name.FreeText, Rect=[40, 20, 240, 50], Contents="Mihon Taro", DA="/Helv 14 Tf 0 g")
        if has_appearance:
            font = Dictionary(Type=Name.Font, Subtype=Name.Type1, BaseFont=Name.Helvetica)
            look = opened.make_stream(b"BT /F 14 Tf 5 9 Td (Mihon Taro) Tj ET", BBox=[0, 0, 200, 30])
            look.Resources = Dictionary(Font=Dictionary(F=font))
            note.AP = Dictionary(N=look)
        opened.pages[0].Annots = [opened.make_indirect(note)]

    return changed(pdf(), add)


def without_character_table():
    def remove(opened):
        for item in opened.objects:
            if isinstance(item, pikepdf.Dictionary) and "/ToUnicode" in item:
                del item["/ToUnicode"]

    return changed(pdf(), remove)


def test_a_page_of_text_is_read_with_its_annotations_and_survives_as_json():
    (page,) = read_pages(annotated(has_appearance=True), [1], ocr=False)
    assert (page.how, words(page)) == ("text", "隣人の見本花子さん電話は090-0123-4567です。MihonTaro")
    assert PageText.from_json(json.loads(json.dumps(page.to_json()))) == page
    assert text_in(page, occurrences(page, "見本 花子")[0].boxes) == "見本花子"


UNREAD = {
    "a scan": lambda: saved(drawn(pdf()), "JPEG"),
    "text and a scan": mixed,
    "a scan with a text layer": with_poor_layer,
    "a note that the viewer draws": lambda: annotated(has_appearance=False),
    "a font that names no characters": without_character_table,
}


@pytest.mark.parametrize("make", UNREAD.values(), ids=UNREAD)
def test_without_the_ocr_a_page_that_shows_more_than_its_text_is_unread(make, monkeypatch):
    monkeypatch.setattr(page_reader, "has_ocr", lambda: False)
    (page,) = read_pages(make(), [1])
    assert page.how == "unread"
    assert "目視で確認" in page.reason
    assert "文字認識が導入されていない" in page_reader.missing_extras()[0]


def test_the_rules_of_a_narrow_table_keep_its_cells_apart():
    rows = [("見本　花子", "090-0123-4567"), ("見本　太郎", "080-0765-4321")]
    cell = '<td style="border: 1pt solid; padding: 2pt; word-break: break-all">{}</td>'
    body = "".join(f"<tr>{''.join(map(cell.format, row))}</tr>" for row in [("氏名", "連絡先"), *rows])
    (page,) = read_pages(pdf(f'<table style="border-collapse: collapse; width: 100pt">{body}</table>'), [1])
    assert page.how == "text"
    found = {one.text for one in suggest([page], KnownParties())}
    assert found == {"見本花子", "見本太郎", "090-0123-4567", "080-0765-4321"}


@pytest.mark.parametrize("turn", [0, 90, 180, 270])
def test_words_are_found_over_the_end_of_a_line_in_any_width_and_direction(turn):
    page = read("昨日の夕方に窓口へ来た人は、隣に住む髙橋", "ｶﾞｸさんである。高橋　がくは０３へ電話した。", turn=turn)
    wrapped, spaced = occurrences(page, "高橋ガク")
    assert (len(wrapped.boxes), wrapped.text, wrapped.before[-3:], wrapped.after[:2]) == (2, "髙橋ｶﾞｸ", "に住む", "さん")
    assert (len(spaced.boxes), spaced.text) == (1, "高橋がく")
    assert ([hit.text for hit in occurrences(page, "03")], occurrences(page, "　")) == (["０３"], [])


@pytest.mark.sweep
@needs_ocr
def test_the_ocr_reads_scans_in_every_position_and_beside_text():
    scan = drawn(pdf())
    (typed,) = read_pages(pdf(), [1])
    frames = [scan.rotate(1, fillcolor=255), *(scan.rotate(angle, expand=True) for angle in (90, 90, 180, 270))]
    frames.append(scan.point(lambda _: 255))
    tiff = saved(frames[0], "TIFF", save_all=True, append_images=frames[1:], dpi=(200, 200))
    *pages, blank = read_pages(tiff, range(1, 7), turns={2: 90})
    (beside,), (layered,) = read_pages(mixed(), [1]), read_pages(with_poor_layer(), [1])
    for page in [*pages, beside, layered]:
        assert page.how == "ocr"
        assert [one.text for one in suggest([page], KnownParties())] == ["見本花子", "090-0123-4567"]
    assert (words(beside).count("別紙"), words(layered).count("別紙"), blank.how) == (1, 0, "ocr")
    assert text_in(typed, occurrences(pages[0], "090-0123-4567")[0].boxes) == "090-0123-4567"


@pytest.mark.sweep
@needs_ocr
def test_a_page_is_unread_for_a_scrawl_and_not_for_a_code_beside_its_text():
    dice = random.Random(1)
    code = Image.frombytes("L", (25, 25), bytes(dice.choices([0, 255], k=625))).resize((200, 200), 0)
    scrawl = Image.new("L", (600, 90), 255)
    for left in range(0, 576, 64):
        ImageDraw.Draw(scrawl).line([(left + dice.randint(5, 55), dice.randint(10, 80)) for _ in range(9)], 0, 3)

    def how(picture, text="<p>福祉タクシーのご案内です。</p>"):
        source = base64.b64encode(saved(picture, "PNG")).decode()
        content = pdf(f'{text}<img style="width: {picture.width // 3}pt" src="data:image/png;base64,{source}">')
        return next(read_pages(content, [1])).how

    assert [how(code), how(scrawl), how(code, "")] == ["ocr", "unread", "unread"]


@pytest.mark.sweep
@needs_ocr
def test_the_command_reads_a_scan_without_any_network_and_leaves_no_file(tmp_path):
    (tmp_path / "scan.jpg").write_bytes(saved(drawn(pdf()), "JPEG", dpi=(200, 200)))
    command = [*NO_NETWORK, sys.executable, "manage.py", "suggest_redactions", tmp_path / "scan.jpg"]
    places = {name: str(tmp_path) for name in ("HOME", "TMPDIR", "XDG_CACHE_HOME")}
    done = subprocess.run(command, cwd=settings.BASE_DIR, env=os.environ | places, capture_output=True, text=True)
    assert (done.returncode, done.stderr) == (0, "")
    assert "scan.jpg\t1ページ\t電話番号\t090-0123-4567" in done.stdout
    assert [path.name for path in tmp_path.rglob("*") if path.is_file() and "fontconfig" not in str(path)] == [
        "scan.jpg"
    ]
