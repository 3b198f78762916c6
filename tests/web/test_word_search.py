"""Every list finds several words, whatever the spelling of a name."""

import uuid

import pytest
from django.urls import reverse

from nerima_core.common.word_search import contains_words, has_words
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import DepartmentKind, Role
from nerima_core.search.marking import marked
from nerima_core.search.words import understand
from registry.records.models import Partner
from registry.records.sheets.kinds import OUTSOURCING
from tests.organization.factories import DepartmentFactory, person
from tests.records.factories import migrated

TEXTS = ["髙見本　一郎", "㈱ＮＴＴ見本ﾃﾞｰﾀ", "(株)みほんでーた", "辻\U000e0100見本 𠮷田", "100%_[a]\\^-", "…" * 60]
FOUND = {
    "高見本": [0],
    "髙見本一郎": [0],
    "一郎　高見本": [0],
    "高見本 二郎": [],
    "(株)ntt": [1],
    "㈱ データ": [1, 2],
    "株": [1, 2],
    "ﾐﾎﾝ": [2],
    "辻見本吉田": [3],
    "％_[A]\\^ー": [4],
    ".*": [],
    "見_": [],
    "\0一郎": [0],
    "…" * 59 + "x": [],
    "ﷺ" * 5000: [],
    "ガ" * 5000: [],
    " ".join(chr(0x4E00 + index) for index in range(2000)): [],
    "\u200b": [0, 1, 2, 3, 4, 5],
}


def test_the_database_and_python_find_the_same_spellings(db):
    for index, text in enumerate(TEXTS):
        Partner(name=str(index), token=uuid.uuid4(), address=text).save_as(SYSTEM, action="create_partner")
    rows = Partner.objects.order_by("pk")
    for typed, wanted in FOUND.items():
        assert [int(row.name) for row in rows.filter(contains_words(typed, "address", "former_names"))] == wanted
        assert [index for index, text in enumerate(TEXTS) if has_words(typed, None, text)] == wanted


@pytest.mark.parametrize("parameter", ["q", "f.氏名.has"])
def test_a_person_is_found_by_a_variant_kanji_and_without_the_blank(client, office, parameter):
    person(Role.CLERK, DepartmentFactory(), name="髙見本　一郎")
    found = {
        typed: "髙見本　一郎" in client.get("/people/", {parameter: typed}).text
        for typed in ("高見本", "髙見本一郎", "高見本二郎")
    }
    assert found == {"高見本": True, "髙見本一郎": True, "高見本二郎": False}


def test_each_word_may_be_in_another_field(client, office):
    other = DepartmentFactory(name="架空収納課")
    DepartmentFactory(
        name="見本収納課",
        parent=DepartmentFactory(name="見本区民部", kind=DepartmentKind.DIVISION, parent=other.parent.parent),
    )
    page = client.get("/departments/", {"q": "見本区民部　収納課", "format": "json"}).json()
    assert page["count"] == 1
    assert "見本収納課" in str(page["rows"])


def test_an_indexed_list_also_finds_a_name_without_its_blank(client, office):
    migrated(OUTSOURCING, subject="甲の委託", partner_name="株式会社　髙見本印刷")
    migrated(OUTSOURCING, subject="乙の委託", partner_name="架空印刷")
    found = client.get(reverse("outsourcing_list"), {"q": "株式会社高見本", "format": "json"}).json()
    assert (found["count"], "甲の委託" in str(found["rows"])) == (1, True)
    pieces = marked("株式会社　髙見本印刷", understand("会社高見本"))
    assert [piece.text for piece in pieces if piece.is_hit] == ["会社　髙見本"]
