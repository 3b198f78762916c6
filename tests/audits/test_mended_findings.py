"""The council's paper on the audits says which findings are mended."""

import pytest

from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import SYSTEM
from oversight.audits.models import AuditFinding
from oversight.audits.services.findings import add_finding, confirm_improvement
from oversight.audits.services.papers import draft_audit_paper, facts_of
from tests.audits.factories import TODAY, eight_items, planned, reported, settled
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db


def test_the_paper_has_three_departments_one_mended_finding_and_one_open():
    seed_layouts(SYSTEM)
    eight_items()
    settled()
    settled()
    audit = planned()
    for text in ("IDを共用している", "持出し簿がない"):
        add_finding(audit, item=None, text=text, due_on=None, actor=SYSTEM, on=TODAY)
    settled(audit)
    mended = reported(AuditFinding.objects.get(text="IDを共用している"))
    paper = draft_audit_paper(fiscal_year=2024, paper_day=TODAY, actor=SYSTEM)
    assert "IDを共用している（改善の報告を確認中）" in paper.results

    confirm_improvement(mended, actor=SYSTEM, on=TODAY)
    (results,) = [fact.value for fact in facts_of(paper) if fact.name == "results"]
    assert [row.split("｜")[-1] for row in results.splitlines()[1:]] == [
        "なし",
        "なし",
        f"IDを共用している（{format_date(TODAY)}改善済）",
        "持出し簿がない（改善待ち）",
    ]
    assert [finding.text for finding in AuditFinding.objects.followed_up()] == ["持出し簿がない"]
