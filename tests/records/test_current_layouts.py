"""Papers from 2023-04-01 cite the Act and are not provisional; earlier ones keep their wording."""

import json
from datetime import date

import pytest

from nerima_core.history.write_context import SYSTEM
from nerima_core.printing import sheets
from nerima_core.printing.layouts import read_seeds
from nerima_core.printing.models import SheetLayout
from registry.records.papers.layouts import citing_repealed
from registry.records.papers.services.papers import create_paper
from registry.records.papers.sheets import PAPER, paper_values
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING
from registry.records.states import Route
from tests.organization.factories import DepartmentFactory
from tests.records.factories import accepted, accepted_under_the_act, draft, the_record
from tests.records.fragments import sheet_fragment
from tests.records.paper_factories import layout, texts_of

OURS = ("paper-", "checklist-", "activity", "survey-sheet", "agenda", "convocation", "disposal", "audit-paper")


def test_no_current_layout_is_provisional_or_cites_the_repealed_ordinance():
    seeds = [seed for seed in read_seeds() if seed["code"].startswith(OURS) or seed["code"].endswith("-record")]
    current = [seed for seed in seeds if seed["valid_to"] is None]
    assert {seed["code"] for seed in current} == {seed["code"] for seed in seeds}
    for seed in current:
        text = json.dumps(seed, ensure_ascii=False, default=str)
        assert [word for word in ("仮", "資料から", "保護条例", "号様式", "管理個人情報") if word in text] == [], seed[
            "code"
        ]


@pytest.mark.usefixtures("layouts", "internal_meeting")
@pytest.mark.parametrize("kind", [LINKAGE, OUTSOURCING], ids=lambda kind: kind.code)
def test_only_a_consultation_has_a_bracket_under_the_act(kind):
    notified, consulted = (accepted_under_the_act(draft(kind), one) for one in (Route.NOTIFICATION, Route.CONSULTATION))
    printed = [sheet_fragment(the_record(one)) for one in (draft(kind), notified, consulted, accepted(kind))]
    assert [sheet.count("諮問第") for sheet in printed] == [0, 0, 1, 2 if kind is LINKAGE else 1]
    assert ["様式" in sheet for sheet in printed] == [False, False, False, kind is LINKAGE]


@pytest.mark.usefixtures("layouts")
def test_a_copy_of_an_old_paper_cites_the_act_and_a_clinics_its_own_chapter():
    def write(day, **options):
        proposal = draft(OUTSOURCING, department=options.pop("department", None))
        of_day = SheetLayout.objects.as_of(day).get(code="paper-outsourcing")
        paper = create_paper(proposal, layout=of_day, made_on=day, actor=SYSTEM, **options)
        return paper, sheets.render_fragment(sheets.get(PAPER), paper_values(paper) | {"baseline": None}, of_day)

    old, before = write(date(2023, 3, 31))
    _, after = write(date(2023, 4, 1), copy_of=old)
    assert (before.count("練馬区個人情報保護条例第13条"), "条例" in after, "法律第66条）" in after) == (
        2,
        False,
        True,
    )
    assert "法律第4章" in write(date(2026, 4, 1), department=DepartmentFactory(is_medical=True))[1]
    assert citing_repealed(layout("paper-outsourcing"), texts_of(old)) == ["個人情報の保護"]
    assert citing_repealed(layout("paper-outsourcing"), {"content": "旧練馬区個人情報保護条例により諮問した。"}) == []
