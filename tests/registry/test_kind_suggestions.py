"""記録の種別 are proposed from the items."""

from registry.activities.kind_suggestions import kinds_in
from registry.activities.kinds import ItemKind


def test_each_example_on_the_form_names_its_kind():
    for kind in (one for one in ItemKind if one is not ItemKind.OTHER):
        examples = kind.label.partition("（")[2].removesuffix("など）").split("、")
        assert [one for one in examples if kinds_in(one) != [kind]] == []
    assert kinds_in("メールアドレス、健康保険の種類、被保険者資格、受給資格、整理番号、耐震診断") == []
