"""Chinese forms are found as the Japanese letters, and the letters that the OCR lacks are known."""

import re

import pytest

from nerima_core.files.redaction.apart import apart
from nerima_core.files.redaction_engine.characters import PageText, folded
from nerima_core.files.redaction_engine.ocr_charset import readable_letters, unreadable_letters, variants
from tests.files.redaction_engine.pages import needs_ocr, occurrences, read


@pytest.mark.parametrize(
    ("recognised", "typed"),
    [
        ("監查役", "監査役"),
        ("邦彥", "邦彦"),
        ("橫內悅子", "横内悦子"),
        ("吴姬", "呉姫"),
        ("铃木", "鈴木"),
        ("稅额", "税額"),
    ],
)
def test_a_stored_reading_is_found_by_the_japanese_form(recognised, typed):
    page = PageText.from_json(read(recognised, how="ocr").to_json())
    assert [hit.text for hit in occurrences(page, typed)] == [recognised]


def test_folding_ends_in_one_step_and_keeps_different_japanese_letters_apart():
    assert [letter for letter in variants().values() if folded(letter) != letter] == []
    assert folded("机機叶葉后後里裏谷穀干幹云雲") == "机機叶葉后後里裏谷穀干幹云雲"


@needs_ocr
def test_the_listed_alphabet_is_that_of_the_installed_model():
    def letters_of_model(_):
        import numpy as np

        from nerima_core.files.redaction_engine.ocr import engine

        engine()(np.zeros((48, 48), np.uint8), use_det=False, use_rec=True)  # loads it
        return engine().text_rec.postprocess_op.character

    assert readable_letters() == {
        letter for letter in apart(letters_of_model, 120) if letter >= "ぁ" and letter.isalpha()
    }


def test_the_letters_that_the_docs_name_are_unreadable(settings):
    docs = (settings.BASE_DIR / "docs/suggest-redactions.md").read_text()
    table = docs.partition("| it lacks |")[2].partition("\n\n")[0]
    named = re.findall(r" (\w)(?=,| \|)", table)
    assert "濵" in named
    assert unreadable_letters(f"見本 ﾊﾅｺ、{''.join(named)}\ue000") == [*named, "\ue000"]
