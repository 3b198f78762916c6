"""A sheet that is not in force says so on its PDF."""

from datetime import date

import pytest
from django.urls import reverse

from nerima_core.exchange import batches
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Job
from nerima_core.organization.models import Role
from nerima_core.printing import sheets
from registry.activities.models import ActivityVersion
from registry.activities.services import abolish_activity
from registry.activities.sheets import BATCH
from registry.file_register.models import PersonalFileVersion
from registry.records.models import LinkageVersion
from registry.records.proposals.services.undoing import undo_decision
from registry.records.sheets.kinds import LINKAGE
from registry.records.states import Status
from tests.organization.factories import person
from tests.printing.papers import fold, pages_of
from tests.records.factories import accepted, carry_on, the_record, withdrawn
from tests.registry.factories import registered_activity
from tests.seeds import seed_layouts

DAY, NEXT = date(2024, 4, 1), date(2024, 4, 2)


@pytest.mark.django_db
def test_the_mark_of_each_state():
    def record(status, **values):
        return LINKAGE.sheet_code, LinkageVersion(status=status, **values)

    for (code, row), words in [
        (record("notified", valid_from=DAY, valid_to=NEXT), ""),
        (record("notified", ends_on=DAY), ""),
        (record("accepted", route="report", ends_on=DAY), ""),
        (record("submitted", ends_on=DAY), "効力なし（提出済）"),
        (record("submitted"), "効力なし（提出済）"),
        (record("rejected"), "効力なし（不承認）"),
        (record("decided"), "効力なし（同意の撤回）"),
        (record("notified", valid_from=NEXT, valid_to=NEXT, is_superseded=True), "効力なし（効力発生前に変更）"),
        (record("notified", valid_from=NEXT), "効力発生前（令和6年4月2日から有効）"),
        (record("notified", valid_from=date(2023, 4, 1), valid_to=DAY), "失効（令和6年3月31日まで有効）"),
        (("activity", ActivityVersion(status="withdrawn")), "効力なし（取下げ）"),
        (("file-entry", PersonalFileVersion(status="draft")), "効力なし（下書き）"),
    ]:
        assert sheets.get(code).standing(row, DAY) == words


@pytest.mark.django_db
def test_a_sheet_that_waits_for_the_council_is_marked_only_after_a_result_was_undone():
    proposal, standing = accepted(), sheets.get(LINKAGE.sheet_code).standing
    assert standing(the_record(proposal), DAY) == ""
    undo_decision(carry_on(proposal, Status.DECIDED), reason="誤り", actor=person(Role.OFFICE))
    assert standing(the_record(proposal), DAY) == "効力なし（結果の取消し）"


@pytest.mark.django_db
def test_a_withdrawn_record_says_so_with_and_without_its_changes_marked(client):
    seed_layouts(SYSTEM)
    record = the_record(withdrawn())
    client.force_login(person(Role.CLERK, record.proposal.department))
    for query in ({}, {"changes": "1"}):
        (page,) = pages_of(client.get(reverse("print_record", args=[LINKAGE, record.pk]), query).content)
        assert "効力なし(取下げ)" in fold(page)


@pytest.mark.django_db
def test_a_volume_marks_only_the_sheet_that_is_not_in_force_on_its_day(client, monkeypatch):
    seed_layouts(SYSTEM)
    lasting = registered_activity(number_as_printed="0001-01")
    ended = abolish_activity(registered_activity(number_as_printed="0002-01"), on=DAY, reason="終了", actor=SYSTEM)
    office = person(Role.OFFICE)
    client.force_login(office)
    prepared = batches.prepare(BATCH, BATCH.rows(office, [lasting.pk, ended.pk]), today=DAY)
    _, *pages = pages_of(batches.print_at_once(BATCH, prepared, missing="geta", today=DAY))
    assert ["失効(令和6年3月31日まで有効)" in fold(page) for page in pages] == [False, True]

    past = f"{reverse('print_activities')}?as_of=R6.3.31"
    _, page = pages_of(client.post(past, {"row": ended.pk}).content)
    assert "失効" not in fold(page)
    monkeypatch.setattr("nerima_core.web.batches.AT_ONCE", 0)
    client.post(past, {"row": ended.pk, "missing": "geta"})
    assert Job.objects.get().arguments["as_of"] == "2024-03-31"
