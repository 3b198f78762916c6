"""Whatever moves to another group or sentence has changed. Only a plain list has a change of order."""

import pytest

from nerima_core.printing import text_diff
from oversight.audits.sheet_history.inline_diff import changed_words

LAYOUTS = {
    "brackets": lambda groups: "、".join(f"{name}（{'、'.join(items)}）" for name, items in groups),
    "narrow brackets": lambda groups: " ".join(f"{name}({'・'.join(items)})" for name, items in groups),
    "colons": lambda groups: "\n".join(f"{name}：{'、'.join(items)}" for name, items in groups),
    "colons in a line": lambda groups: "　".join(f"{name}：{'、'.join(items)}" for name, items in groups),
    "blanks": lambda groups: "\n".join(f"{name}　{'、'.join(items)}" for name, items in groups),
    "headings in a line": lambda groups: "".join(f"【{name}】{'、'.join(items)}" for name, items in groups),
    "bracketed lines": lambda groups: "\n".join(f"（{name}）\n{'、'.join(items)}" for name, items in groups),
    "bare lines": lambda groups: "\n".join(f"{name}\n{'、'.join(items)}" for name, items in groups),
    "numbers": lambda groups: "\n".join(
        f"({number}) {name}\n{'、'.join(items)}" for number, (name, items) in enumerate(groups, 1)
    ),
    "bullets": lambda groups: "\n".join("\n・".join([name, *items]) for name, items in groups),
    "indents": lambda groups: "\n".join("\n　".join([name, *items]) for name, items in groups),
    "squares": lambda groups: "\n".join("\n".join([f"■{name}", *items]) for name, items in groups),
    "subjects": lambda groups: "".join(f"{name}については、{'、'.join(items)}。" for name, items in groups),
    "owners": lambda groups: "、".join(f"{name}の{'、'.join(items)}" for name, items in groups),
}
BEFORE = [("児童", ["氏名", "住所", "病歴"]), ("保護者", ["氏名", "続柄"])]


def marked(after, before):
    return [run.text for run in text_diff.runs(after, before) if run.changed]


def history(before, after):
    tags = {"span": "{}", "ins": "[+{}]", "del": "[-{}]"}
    return "".join(tags[piece.tag].format(piece.text) for piece in changed_words(before, after))


@pytest.mark.parametrize("layout", LAYOUTS)
@pytest.mark.parametrize("items", [["氏名", "続柄", "病歴"], ["氏名", "病歴", "続柄"]])
def test_an_item_that_moves_to_another_group_is_marked_however_the_groups_are_written(layout, items):
    before = LAYOUTS[layout](BEFORE)
    after = LAYOUTS[layout]([("児童", ["氏名", "住所"]), ("保護者", items)])
    assert marked(after, before) == ["病歴"]
    assert "[-病歴]" in history(before, after)
    assert "[+病歴]" in history(before, after)


@pytest.mark.parametrize("layout", [name for name in LAYOUTS if name != "owners"])
def test_the_items_are_marked_and_not_the_heading_that_they_have_passed(layout):
    before = LAYOUTS[layout]([("児童", ["氏名", "住所", "病歴"]), ("保護者", ["続柄", "職業"])])
    after = LAYOUTS[layout]([("児童", ["氏名"]), ("保護者", ["住所", "病歴", "続柄", "職業"])])
    words = "".join(marked(after, before))
    assert [word for word in ("氏名", "住所", "病歴", "保護者", "続柄") if word in words] == ["住所", "病歴"]


@pytest.mark.parametrize("layout", LAYOUTS)
def test_an_item_that_is_added_or_removed_in_a_group_marks_no_other(layout):
    before = LAYOUTS[layout](BEFORE)
    after = LAYOUTS[layout]([("児童", ["氏名", "住所"]), ("保護者", ["氏名", "口座の有無", "続柄", "職業"])])
    assert marked(after, before) == ["口座の有無", "職業"]


@pytest.mark.parametrize(
    ("before", "after", "words"),
    [
        ("児童（氏名、病歴）、保護者", "児童（氏名）、病歴、保護者", ["病歴"]),
        ("氏名、病歴\n続柄、職業", "氏名\n病歴、続柄、職業", ["病歴"]),
        (
            "氏名は、提供する。病歴は、提供しない。",
            "氏名は、提供しない。病歴は、提供する。",
            ["提供しない", "提供する"],
        ),
        ("氏名は、提供し、病歴は、削除する", "氏名は、削除する、病歴は、提供し", ["削除する", "提供し"]),
        ("区は、保管し、削除する。受託者は、返却する。", "区は、削除する。受託者は、保管し、返却する。", ["保管し"]),
    ],
)
def test_a_phrase_that_leaves_its_brackets_its_line_or_its_subject_is_marked(before, after, words):
    assert marked(after, before) == words
    assert "順序" not in history(before, after)


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ("氏名、ふりがな、口座の有無、住所", "口座の有無、住所、ふりがな、氏名"),
        ("1氏名、2住所、3病歴", "1病歴、2氏名、3住所"),
        ("・氏名\n・住所\n・病歴", "・病歴\n・氏名\n・住所"),
        ("本人の氏名、本人の住所、子の氏名", "子の氏名、本人の氏名、本人の住所"),
    ],
)
def test_a_plain_list_in_another_order_has_no_mark(before, after):
    assert marked(after, before) == []
    assert history(before, after).endswith("（順序、番号または区切りのみの変更）")


def test_the_history_strikes_the_last_item_of_a_group_out_inside_that_group():
    before = "【送信】\n氏名、病歴\n【受信】\n住所"
    assert history(before, "【送信】\n氏名\n【受信】\n住所") == "【送信】\n氏名、[-病歴]\n【受信】\n住所"
    assert history("児童（氏名、病歴）、保護者", "児童（氏名）、保護者") == "児童（氏名、[-病歴]）、保護者"
