"""A box over a part of a signature that the OCR has read, rightly or not. All people are made up."""

import pytest

from disclosures.redaction.comparison import left_legible
from nerima_core.files.redaction_engine.geometry import Rule
from nerima_core.files.redaction_engine.layout import Layout
from tests.files.redaction_engine.pages import occurrences, read


def left_beside(page, covered):
    black = occurrences(page, covered)[0].boxes
    return [content.text for kind, content in left_legible(Layout(page), black, []) if kind == "signature"]


@pytest.mark.parametrize("turn", [0, 90])
@pytest.mark.parametrize(
    ("line", "covered", "rest"),
    [
        ("監查役　柏　木　燎　太", "監査役柏", ["木燎太"]),
        ("監査役　柏木燎太　印", "柏木燎", ["太"]),
        ("監査役　柏木燎太", "燎太", ["柏木"]),
        ("署名：柏木燎太", "木燎", ["柏", "太"]),
        ("墅　　酒　　邦　　充", "墅", ["酒邦充"]),
        ("氏名　山本はな", "山本", ["はな"]),
        ("Taro Mihon", "Taro", ["Mihon"]),
        ("監査役　柏木燎太　印", "柏木燎太", []),
        ("隣人の柏木さんが来庁した。", "柏木", []),
        ("本日、柏木から連絡。", "柏木", []),
        ("担当　柏木　欠席", "柏木", []),
        ("隣に住む柏木さん", "柏木", []),
        ("所在地　見本町", "見本町", []),
        ("柏木係長", "柏木", []),
        ("柏木、野添", "柏木", []),
        ("山本和子　野添邦彦", "山本和子", []),
        ("山本和子　女", "山本和子", []),
    ],
)
def test_the_rest_of_a_name_is_a_finding_and_its_surroundings_are_not(line, covered, rest, turn):
    assert left_beside(read(line, how="ocr", turn=turn), covered) == rest


def test_the_next_cell_of_a_table_is_no_part_of_it():
    assert left_beside(read("柏木　野添", how="ocr", rules=[Rule(45, 0, 45, 50)]), "柏木") == []
