"""A drawn page with its marks gives no finding; with one thing spoilt, it gives that one."""

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from pikepdf import Dictionary, Name

from disclosures.redaction.comparison import left_legible, touched_characters
from nerima_core.files.redaction_engine.burn_in import Sheet, burn
from nerima_core.files.redaction_engine.geometry import TURNS, Box
from nerima_core.files.redaction_engine.layout import Layout
from nerima_core.files.redaction_engine.page_reader import read_pages
from nerima_core.files.redaction_engine.word_search import occurrences
from tests.files.redaction_engine.pages import changed, pdf

SPOILS = {
    "nothing": set(),
    "a place is forgotten": {"word"},
    "a box ends early": {"word"},
    "the ruby stays": {"reading"},
    "a stamp in one bit": {"vanished"},
    "a tint in one bit": {"blackened"},
    "a note": {"note"},
}
PAGES = st.fixed_dictionaries(
    {
        "name": st.sampled_from(
            [("見本沢千鶴", "ミホンザワチヅル"), ("架空院花", "かくういんはな"), ("試田一", "しだはじめ")]
        ),
        "font": st.sampled_from(["BIZ UDMincho", "BIZ UDGothic", "Noto Serif CJK JP"]),
        "size": st.integers(9, 14),
        "before": st.text("当日は隣に住む、", max_size=6),
        "tint": st.sampled_from(["#4472c4", "#f00", "#888", "#00b050", "#7030a0"]),
        "stamp": st.sampled_from(["#f4a0a0", "#bbb", "#9cf", "#fc0", "#d0c0f0"]),
        "turn": st.sampled_from(TURNS),
        "short": st.floats(0.35, 1),  # of the last character
    }
)


def a_note(opened):
    opened.pages[0].Annots = [Dictionary(Subtype=Name.Text, Rect=[260, 10, 280, 30], Contents="電話あり")]


def kinds_found(spoilt, name, font, size, before, tint, stamp, turn, short):
    word, kana = name
    tinted = f'<span style="background: {tint}; padding: 4pt">継続する</span>'
    stamped = f'<span style="color: {stamp}; border: 1pt solid">収受済</span>'
    content = pdf(
        f"""<div style="font: {size}pt/2.4 '{font}'">
        {before}<span style="display: inline-block; position: relative; line-height: 1">{word}<span style="position:
        absolute; left: 0; bottom: 105%; font-size: 50%; white-space: nowrap">{kana}</span></span>さんが同席した。<br>
        後日、{word}さんに伝えた。<br>
        {tinted * (spoilt != "a stamp in one bit")}　{stamped * (spoilt != "a tint in one bit")}</div>"""
    )
    content = changed(content, a_note) if spoilt == "a note" else content
    (text,) = read_pages(content, [1], ocr=False)
    (first,), (second,), (ruby,) = (hit.boxes for one in name for hit in occurrences(Layout(text), one))
    early = Box(second.left, second.top, second.right - short * size - 1, second.bottom)
    boxes = {
        "a place is forgotten": [first, ruby],
        "a box ends early": [first, early, ruby],
        "the ruby stays": [first, second],
    }.get(spoilt, [first, second, ruby])
    touched, pages = touched_characters(text, boxes), []
    burn([Sheet(lambda: content, 1, turn, boxes, "mono" if "one bit" in spoilt else "auto", touched)], pages.append)
    return {kind for kind, *_ in [*pages[0].faults, *left_legible(Layout(text), pages[0].black, [word])]}


@pytest.mark.parametrize("examples", [2, pytest.param(25, marks=pytest.mark.sweep)])
@pytest.mark.parametrize("spoilt", SPOILS)
def test_the_comparison_finds_what_was_spoilt_and_nothing_else(spoilt, examples):
    @settings(max_examples=examples, deadline=None, derandomize=True, database=None)
    @given(PAGES)
    def check(page):
        assert kinds_found(spoilt, **page) == SPOILS[spoilt]

    check()
