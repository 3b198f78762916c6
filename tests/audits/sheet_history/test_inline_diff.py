import pytest

from oversight.audits.sheet_history.inline_diff import changed_words

MARKS = {"span": "{}", "ins": "[+{}]", "del": "[-{}]"}


@pytest.mark.parametrize(
    ("before", "after", "shown"),
    [
        ("機関への預金調査を行う。", "機関への財産調査を行う。", "機関への[-預金][+財産]調査を行う。"),
        ("氏名、住所", "氏名、電話番号、住所", "氏名、[+電話番号]、住所"),
        ("令和9年4月1日", "令和9年4月11日", "[-令和9年4月1日][+令和9年4月11日]"),
        ("預金を郵送で照会する。", "財産を回線で調査する。", "[-預金を郵送で照会][+財産を回線で調査]する。"),
        ("氏名、住所、性別", "番号、住所、年齢", "[-氏名][+番号]、住所、[-性別][+年齢]"),
        ("氏名", "", "[-氏名]"),
        ("氏名、住所", "氏名", "氏名、[-住所]"),
        ("1氏名、2年齢、3職業", "1氏名、2職業", "1氏名、[-年齢]、2職業"),
        ("氏名、住所", "住所、氏名", "住所、氏名（順序、番号または区切りのみの変更）"),
        ("あ" * 40 + "。", "あ" * 40 + "。追記", "…" + "あ" * 11 + "。[+追記]"),
    ],
)
def test_only_the_changed_words_are_marked(before, after, shown):
    assert "".join(MARKS[piece.tag].format(piece.text) for piece in changed_words(before, after)) == shown
