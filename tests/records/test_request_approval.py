"""承認依頼: the clerk hands a complete file to the head."""

import pytest

from nerima_core.history.errors import DomainError
from nerima_core.organization.models import Role
from registry.records.proposals.services.drafting import remove_record
from registry.records.proposals.services.steps import request_approval
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE
from tests.organization.factories import person
from tests.records.factories import draft, edited, the_record
from tests.wards import shared
from tests.writes import refused, trail_breaks

pytestmark = [pytest.mark.django_db, pytest.mark.quick]


def call(proposal, actor):
    return request_approval(proposal, actor=actor)


_rows, drafts = shared(lambda: {kind.code: the_record(draft(kind)) for kind in (LINKAGE, OUT_OF_PURPOSE)})


def test_waits_for_the_head_with_every_sheet_of_the_file(drafts):
    proposal = drafts[LINKAGE.code].proposal
    proposal = call(proposal, person(Role.CLERK, proposal.department))
    assert (proposal.status, the_record(proposal).status) == ("awaiting_head", "awaiting_head")
    assert proposal.form_date is None


@pytest.mark.parametrize(
    ("kind", "emptied", "label"),
    [
        (LINKAGE, {"purpose": " "}, "電算結合の目的"),
        (LINKAGE, {"linked_on": "年 月 日"}, "結合年月日"),
        (LINKAGE, {"received_items": ""}, "提供を受ける個人情報"),
        (OUT_OF_PURPOSE, {"kinds": []}, "目的外利用する保有個人情報の記録の種別"),
        (OUT_OF_PURPOSE, {"period_to": ""}, "利用期間の末日"),
        (OUT_OF_PURPOSE, {"applied_on": ""}, "適用日"),
        (OUT_OF_PURPOSE, {"grounds": ["law"]}, "根拠法令等"),
    ],
)
def test_names_what_is_not_filled_in(kind, emptied, label, drafts):
    proposal = edited(drafts[kind.code], **emptied).proposal
    clerk = person(Role.CLERK, proposal.department)
    with refused(DomainError, "つぎの項目を入力してください") as refusal:
        call(proposal, clerk)
    assert f"「{label}」" in str(refusal.value)


def test_a_file_whose_only_sheet_was_taken_out_cannot_go(drafts):
    proposal = drafts[LINKAGE.code].proposal
    clerk = person(Role.CLERK, proposal.department)
    remove_record(the_record(proposal), actor=clerk)
    with refused(DomainError, "記録票が1枚もありません"):
        call(proposal, clerk)


def test_changes_nothing_when_the_history_cannot_be_written(drafts):
    proposal = drafts[LINKAGE.code].proposal
    actor = person(Role.CLERK, proposal.department)
    with trail_breaks(after=2):
        call(proposal, actor)
