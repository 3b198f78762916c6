"""しきい値判断: every edge of the bands of 特定個人情報保護評価に関する規則."""

from itertools import product

import pytest

from nerima_core.common.assessment_rules import AssessmentLevel, duty

NONE, BASIC, PRIORITY, ALL = AssessmentLevel
# persons → (few handlers and no accident, many handlers or an accident)
EDGES = {
    0: (NONE, NONE),
    999: (NONE, NONE),
    1_000: (BASIC, BASIC),
    9_999: (BASIC, BASIC),
    10_000: (BASIC, PRIORITY),
    99_999: (BASIC, PRIORITY),
    100_000: (PRIORITY, ALL),
    299_999: (PRIORITY, ALL),
    300_000: (ALL, ALL),
}
CASES = [
    (persons, handlers, accident, grave if handlers >= 500 or accident else light)
    for (persons, (light, grave)), handlers, accident in product(EDGES.items(), (499, 500), (False, True))
]


@pytest.mark.parametrize(("persons", "handlers", "accident", "level"), CASES)
def test_the_level_follows_from_persons_handlers_and_accidents(persons, handlers, accident, level):
    assert duty(persons, handlers, accident).level == level


def test_it_says_from_which_figures_and_by_which_article():
    found = duty(299_999, 500, had_accident=False)
    assert found.reason == "対象人数299,999人、取扱者500人、過去1年以内の重大事故なし"
    assert found.article == "規則第7条"


def test_a_negative_number_is_none():
    with pytest.raises(ValueError, match="0以上"):
        duty(-1, 0, had_accident=False)
