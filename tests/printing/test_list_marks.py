"""A list is compared by its items, without their numbers."""

import random

import pytest

from nerima_core.printing import text_diff
from oversight.audits.sheet_history.inline_diff import changed_words

PERSONS = ("本人", "配偶者", "同居している親族", "子", "緊急時の連絡先となる者", "世帯主")
FACTS = ("氏名", "住所", "生年月日", "性別", "電話番号", "続柄", "所得額", "口座番号", "勤務先", "職業", "組")
ITEMS = [f"{who}の{fact}" for who in PERSONS for fact in FACTS]


def marked(text, baseline):
    return [run.text for run in text_diff.runs(text, baseline) if run.changed]


def in_history(before, after, tag):
    return [piece.text for piece in changed_words(before, after) if piece.tag == tag]


def test_numbered_an_item_that_only_got_another_number_is_not_marked():
    before, after = "1氏名、2住所、3年齢、4職業、5居住状況、6回答の内容", "1氏名、2住所、3職業、4居住状況、5回答の内容"
    assert (marked(after, before), text_diff.removed_items(after, before)) == ([], ["年齢"])
    assert (in_history(before, after, "del"), in_history(before, after, "ins")) == (["年齢"], [])


def test_long_two_changes_in_sixty_items_are_two():
    after = [{5: "本人の国籍", 47: "子の学校名"}.get(position, item) for position, item in enumerate(ITEMS[:60])]
    texts = "、".join(ITEMS[:60]), "、".join(after)
    assert (in_history(*texts, "del"), in_history(*texts, "ins")) == (
        [ITEMS[5], ITEMS[47]],
        ["本人の国籍", "子の学校名"],
    )


@pytest.mark.parametrize(
    ("before", "after", "come", "gone"),
    [
        ("65歳以上", "75歳以上", ["75歳以上"], []),
        ("氏名、65歳以上", "氏名、75歳以上", ["75歳以上"], ["65歳以上"]),
        ("1氏名、2 65歳以上", "1氏名、2 75歳以上", ["75歳以上"], ["65歳以上"]),
        ("1歳児、2歳児、3歳児", "1歳児、2歳児", [], ["3歳児"]),
        ("1氏名、2住所、3年齢", "1氏名、3年齢", [], ["2住所"]),
        ("１．氏名\n２．住所\n３．年齢", "１．住所\n２．年齢\n３．職業", ["職業"], ["氏名"]),
        ("氏名、身体記録（身長、体重）、住所", "氏名、住所", [], ["身体記録（身長、体重）"]),
        ("施錠する。記録を取る。", "施錠する。", [], ["記録を取る"]),
    ],
)
def test_figures_are_numbers_only_where_they_run_through_the_list(before, after, come, gone):
    assert (marked(after, before), text_diff.removed_items(after, before)) == (come, gone)


@pytest.mark.parametrize("style", ["{1}", "{0}{1}", "{0}.{1}"])
def test_exactly_the_inserted_and_removed_items_are_found(style):
    def written(items):
        return "、".join(style.format(number, item) for number, item in enumerate(items, start=1))

    def items_in(pieces):
        return sorted(item.lstrip("0123456789.") for piece in pieces for item in piece.split("、"))

    chance = random.Random(72)
    for _ in range(200):
        pool = chance.sample(ITEMS, len(ITEMS))
        before, inserted = pool[: chance.randint(2, 60)], pool[60 : 60 + chance.randint(0, 4)]
        removed = chance.sample(before, chance.randint(0, min(3, len(before) - 1)))
        after = [item for item in before if item not in removed]
        for item in inserted:
            after.insert(chance.randint(0, len(after)), item)
        old, new = written(before), written(after)
        assert items_in(marked(new, old)) == items_in(in_history(old, new, "ins")) == sorted(inserted), (old, new)
        assert items_in(text_diff.removed_items(new, old)) == items_in(in_history(old, new, "del")) == sorted(removed)
