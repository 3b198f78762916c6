"""記録の種別 are proposed from the items, and what a person ticked stands."""

import pytest
from django.urls import reverse

from organization.models import Role
from registry.kind_proposals import kinds_in, with_proposed_kinds
from registry.kinds import ItemKind
from tests.organization.factories import person
from tests.registry.factories import activity_draft, form_data, registered_activity

NAME, HEALTH, ECONOMY, OTHER = "family_register", "health", "economy", "other"


def test_each_example_on_the_form_names_its_kind():
    for kind in (one for one in ItemKind if one is not ItemKind.OTHER):
        examples = kind.label.partition("（")[2].removesuffix("など）").split("、")
        assert [one for one in examples if kinds_in(one) != [kind]] == []
    assert kinds_in("メールアドレス、健康保険の種類、被保険者資格、受給資格、整理番号") == []


@pytest.mark.parametrize(
    ("before", "typed", "expected"),
    [
        (("", []), ("氏名、病歴", []), [NAME, HEALTH]),
        (("", []), ("氏名、病歴", [OTHER]), [OTHER]),
        (("", []), ("氏名、聴力検査の結果", []), [NAME, HEALTH]),
        (("", []), ("整理番号", []), []),
        (("氏名、病歴", [NAME, HEALTH]), ("氏名、所得", [NAME, HEALTH]), [NAME, ECONOMY]),
        (("氏名、病歴", [NAME, HEALTH]), ("氏名、病歴", [NAME]), [NAME]),
        (("氏名、病歴", [NAME]), ("氏名、病歴、所得", [NAME]), [NAME, ECONOMY]),
        (("氏名、病歴", [NAME, HEALTH, OTHER]), ("氏名", [NAME, HEALTH, OTHER]), [NAME, HEALTH, OTHER]),
    ],
)
def test_the_kinds_follow_the_items_unless_a_person_chose_them(before, typed, expected):
    before, typed = (dict(zip(("items", "kinds"), one, strict=True)) for one in (before, typed))
    assert with_proposed_kinds(before, typed, "kinds") == typed | {"kinds": expected}


@pytest.mark.django_db
def test_the_editor_proposes_them_and_a_correction_does_not(department, sign_in):
    office, typed = sign_in(person(Role.OFFICE)), {"items": "氏名、病歴", "item_kinds": [], "reason": "誤記のため"}
    for route, version, expected in [
        ("edit_activity", activity_draft(department, item_kinds=[]), [NAME, HEALTH]),
        ("correct_activity", registered_activity(department, item_kinds=[]), []),
    ]:
        data = form_data(**typed, lock=version.lock, number_as_printed=version.number_as_printed)
        page = office.get(office.post(reverse(route, args=[version.pk]), data)["Location"])
        version.refresh_from_db()
        assert (version.items, version.item_kinds) == ("氏名、病歴", expected)
        assert ("候補として" in page.text) == bool(expected)
