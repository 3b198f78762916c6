"""Which characters cannot be printed, and what is done about them."""

import pytest

from nerima_core.printing import checks, glyphs, output, pdf
from nerima_core.printing.errors import MissingGlyphs
from tests.files.redaction_engine.pages import drawn
from tests.pasted import PASTED
from tests.printing.forms import COLLECTION, PAPERS, fragment
from tests.printing.papers import fold, fonts_of, text_of
from tests.printing.test_standards import claims_of, sheet

GAIJI = "\ue000"


def test_finds_nothing_in_the_papers_of_the_ward():
    assert glyphs.missing("".join(fragment(code, values) for code, values in PAPERS.values())) == []


@pytest.mark.parametrize(
    "text", ["﨑髙廣①㈱Ⅰ〓〜～‐−□■✓―㋿", "𠮷齐⑴", "☑☐", "辻\U000e0100", "葛\U000e0101", "か\u3099", "\tA\n"]
)
def test_accepts_what_one_of_the_two_mincho_fonts_shows(text):
    assert glyphs.missing(text) == []


@pytest.mark.parametrize(
    ("char", "label", "kind"),
    [
        (GAIJI, "U+E000", "absent"),  # 外字 of an old system
        ("😀", "U+1F600", "absent"),
        ("ب", "U+0628", "absent"),  # only DejaVu has it, and DejaVu is there for ☑ alone
        ("\u202e", "U+202E", "invisible"),  # turns the text behind it around
        ("\u200b", "U+200B", "invisible"),
        ("\x07", "U+0007", "invisible"),
        ("区\U000e01ef", "U+533A U+E01EF", "variant"),
    ],
)
def test_names_the_character_its_code_point_and_what_is_wrong(char, label, kind):
    assert glyphs.missing(f"練馬{char}です") == [glyphs.UnprintableCharacter(char, label, kind)]


def test_names_each_character_once_in_the_order_of_the_text():
    assert [item.char for item in glyphs.missing(f"😀あ{GAIJI}い😀")] == ["😀", GAIJI]


def test_a_variant_warns_but_does_not_stop_a_print():
    assert glyphs.blocking(glyphs.missing("区\U000e01ef")) == []
    assert output.checked(["区\U000e01ef"], allow_missing=False) == ["区\U000e01ef"]


def test_refuses_to_print_with_a_message_that_names_the_characters():
    with pytest.raises(MissingGlyphs) as refusal:
        output.checked(
            [fragment("linkage-record", COLLECTION | {"purpose": f"外字{GAIJI}と\u202e"})], allow_missing=False
        )
    assert str(refusal.value) == f"外字・未対応文字があります: U+E000 {GAIJI}"
    assert [item.kind for item in refusal.value.missing] == ["absent"]


def test_a_stored_text_prints_as_it_looks():
    typed = PASTED["activity_purpose"] + "\ufeff\u202e\x07\u3164\v最後"
    printed, usual = (
        pdf.render(
            output.checked([fragment("linkage-record", COLLECTION | {"purpose": text})], allow_missing=False),
            title="見本",
        )
        for text in (typed, "申請の受付\nと審査\n最後")
    )
    assert text_of(printed) == text_of(usual)
    assert "申請の受付" in text_of(printed)
    assert glyphs.with_line_breaks('<p title="a\vb">一\u2028二</p>') == '<p title="a\vb">一<br>二</p>'


def test_prints_geta_when_that_is_allowed():
    html = fragment("linkage-record", COLLECTION | {"purpose": f"外字{GAIJI}と😀と\u202eabc"})
    content = pdf.render(output.checked([html], allow_missing=True), title="電算結合記録票")
    assert "外字〓と〓とabc" in text_of(content)
    assert fonts_of(content) == {"BIZ-UDMincho"}


def test_says_in_japanese_why_a_character_does_not_print():
    reasons = [item.reason for item in glyphs.missing(f"{GAIJI}\u200b区\U000e01ef")]
    assert reasons == ["字体に字形がない", "表示されない制御文字", "異体字の字形がない（元の字形で印刷される）"]


WATANABE, RARE = "渡邉\U000e0110", "\U00020001"  # in IPAmj明朝 alone


def picture_of(name):
    content = pdf.render(output.checked([sheet(f"<p>{name}</p>")], allow_missing=False), title="見本")
    return content, drawn(content, 100).tobytes()


def test_a_name_prints_as_its_owner_writes_it():
    assert glyphs.missing(WATANABE + RARE) == []
    pictures = [picture_of(name) for name in ("渡邉", WATANABE, "渡邉\U000e0111", "渡" + RARE)]
    assert len({dots for _, dots in pictures}) == len(pictures)
    for content, _ in pictures[1:]:
        assert (fonts_of(content), claims_of(content)) == ({"BIZ-UDMincho", "IPAmjMincho"}, ("2A", "1"))
    assert WATANABE in fold(text_of(pictures[1][0]))


def test_a_variant_inside_markup_is_left_alone():
    html = f'<img alt="{WATANABE}"><svg><text>{WATANABE}</text></svg>'
    assert glyphs.with_variant_fonts(html) == html


def test_without_the_font_of_names_the_base_form_prints_with_a_warning(monkeypatch):
    monkeypatch.setattr(glyphs, "NAME_FAMILY", "No Such Mincho")
    monkeypatch.setattr(glyphs, "_kind", glyphs._kind.__wrapped__)  # without what it has cached
    assert checks.fonts_are_there(None) == []
    assert fonts_of(picture_of(WATANABE)[0]) == {"BIZ-UDMincho"}
    assert [one.kind for one in glyphs.missing(WATANABE + RARE)] == ["variant", "absent"]
    assert all(words in glyphs.variant_warning(WATANABE) for words in ("U+9089 U+E0110", "IPAmj明朝の導入"))


def test_a_font_that_is_not_installed_is_named():
    with pytest.raises(glyphs.FontNotInstalled, match="No Such Mincho"):
        glyphs.find_font("No Such Mincho")
