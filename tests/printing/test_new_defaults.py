"""初期値の更新: a database in use follows new seeds, but for what the office has edited."""

from copy import deepcopy
from datetime import date

import pytest

from nerima_core.common.municipality import Municipality
from nerima_core.history.write_context import SYSTEM
from nerima_core.printing import layouts
from nerima_core.printing.models import SheetLayout

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]
ACT, OWN = date(2023, 4, 1), date(2025, 4, 1)
OURS = Municipality("札幌市", "市")


def section(key, text="初期値"):
    return {"key": key, "heading": key, "text": text}


OLD = {
    "code": "letter-mass",
    "valid_from": None,
    "valid_to": None,
    "form_label": "（様式は仮）",
    "title": "通知書",
    "draft_mark": False,
    "wording": {"lead": "区の条例により", "to": "{name}　様", "sections": [section(key) for key in "abc"]},
}
NEW = OLD | {
    "valid_from": ACT,
    "form_label": "",
    "wording": {
        "lead": "区は法により",
        "to": "{name}　殿",
        "ki": "記",
        "sections": [section(key, "新しい初期値") for key in "anbc"],
    },
    "seed_digest": "new",
}
SEEDS = [OLD | {"valid_to": ACT, "seed_digest": "old"}, NEW]


@pytest.fixture
def stored(monkeypatch):
    """As an earlier release seeded it, for whichever municipality."""
    monkeypatch.setattr(layouts, "read_seeds", lambda: deepcopy(SEEDS))
    return SheetLayout(**deepcopy(OLD)).save_as(SYSTEM, action=layouts.SEED)


def on(day):
    return SheetLayout.objects.as_of(day).get()


def test_an_unedited_layout_becomes_what_a_new_database_has_and_a_second_run_writes_nothing(stored):
    assert layouts.seed_layouts(SYSTEM, Municipality("練馬区")) == [on(ACT)]
    assert [{name: getattr(one, name) for name in NEW} for one in SheetLayout.objects.all()] == SEEDS
    written = SheetLayout.history.count()
    assert layouts.seed_layouts(SYSTEM, OURS) == []
    assert SheetLayout.history.count() == written


def test_each_edited_part_stays_through_two_releases_and_the_others_follow(stored, monkeypatch):
    a, _, c = stored.wording["sections"]
    stored.wording |= {"to": "{phone}", "sections": [c | {"text": "自分の文"}, a, section("own", "加えた文")]}
    stored.save_as(SYSTEM, action="edit_reference")
    later = stored.continued(OWN)
    later.form_label = "第９号様式"
    for one in (stored, later):
        one.save_as(SYSTEM, action="edit_reference")

    layouts.seed_layouts(SYSTEM, OURS)
    monkeypatch.setattr(layouts, "read_seeds", lambda: deepcopy([SEEDS[0], NEW | {"title": "新", "seed_digest": "3"}]))
    layouts.seed_layouts(SYSTEM, OURS)

    days = (date(2022, 6, 1), ACT, OWN)
    assert [(on(day).form_label, on(day).title) for day in days] == [
        ("（様式は仮）", "通知書"),
        ("", "新"),
        ("第９号様式", "新"),
    ]
    sections = [
        section("c", "自分の文"),
        section("a", "新しい初期値"),
        section("n", "新しい初期値"),
        section("own", "加えた文"),
    ]
    assert on(OWN).wording == {"lead": "市は法により", "to": "{phone}", "ki": "記", "sections": sections}
