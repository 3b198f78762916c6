"""今日の初期値: no paper under the Act is called provisional, cites the repealed ordinance or names another place."""

import json
import re
from datetime import date

import pytest

from nerima_core.common.municipality import Municipality
from nerima_core.printing.layout_localization import localized_seeds
from nerima_core.printing.layout_parts import PRINTED
from nerima_core.printing.seeds import read_seeds

ACT = date(2023, 4, 1)
WRONG = "仮|個人情報保護条例|条例第\\d|条関係|同条例|自己情報|新宿"


def test_no_default_of_any_period_is_called_provisional():
    assert [seed["code"] for seed in read_seeds() if "仮" in seed["form_label"]] == []


@pytest.mark.parametrize(
    ("ours", "foreign"),
    [(Municipality("練馬区"), "札幌"), (Municipality("札幌市", "市"), "練馬|豊玉|(?<![{地])区(?! ?[分別画])")],
)
def test_the_defaults_under_the_act_can_be_sent(ours, foreign):
    found = {
        seed["code"]: re.findall(f".{{,8}}(?:{WRONG}|{foreign}).{{,8}}", text)
        for seed in localized_seeds(read_seeds(), ours)
        if (seed["valid_to"] or date.max) > ACT and seed["wording"].get("ward", ours.name) == ours.name
        if (text := json.dumps([seed[name] for name in PRINTED], ensure_ascii=False))
    }
    assert {code: words for code, words in found.items() if words} == {}
