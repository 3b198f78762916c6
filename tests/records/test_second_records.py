"""The same two parties can have a second record, once the clerk says how it differs."""

import pytest
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.filings.links import question_url
from registry.records.proposals.services import steps
from registry.records.proposals.services.errors import RecordContradictory
from registry.records.review.services.contradictions import contradictions
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, PROVISION
from tests.organization.factories import person
from tests.records.cells import send_cell
from tests.records.factories import FOR_COUNCIL, SUBMITTED_ON, change_of, decided, draft, section, the_record
from tests.registry.factories import registered_activity
from tests.visiting import Visitor, words_of

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
DIFFERENCE = "還付のための別の事務である。"


def same_parties(kind):
    registered_activity(number_as_printed="1309-14")
    values = {"activity_number": "1309-14", **(FOR_COUNCIL if kind.has_grounds else {})}
    if kind is OUT_OF_PURPOSE:
        provider = registered_activity(number_as_printed="1303-02", department=section("区立中学校"))
        values |= {"providing_number": "1303-02", "providing_department": provider.department}
    return values


@pytest.mark.parametrize("kind", [LINKAGE, OUT_OF_PURPOSE, PROVISION], ids=lambda kind: kind.code)
def test_a_second_record_with_its_difference_is_in_force_beside_the_first_and_both_can_change(kind):
    values = same_parties(kind)
    first = the_record(decided(kind, **values))
    second = the_record(decided(kind, **values, purpose="還付のため", distinction=DIFFERENCE))
    assert set(kind.model.objects.as_of(first.valid_from)) == {first, second}
    day = {"changed_on": "令和5年1月"} if kind is LINKAGE else {"period_from": "", "period_to": ""}
    for record in (first, second):
        later = day if kind is LINKAGE else day | {"continues_from": "令和5年1月"}
        assert not [words for words in contradictions(the_record(change_of(record, **later))) if "相手方" in words]
    with pytest.raises(RecordContradictory, match="既存の記録票との違い"):
        decided(kind, **values)


def test_the_clerk_gets_one_advice_with_a_way_on_and_the_office_sees_the_difference(client):
    values = same_parties(LINKAGE)
    first = the_record(decided(LINKAGE, **values, purpose="照会のため"))
    record = the_record(draft(LINKAGE, **values, purpose="還付のため"))
    clerk = person(Role.CLERK, record.proposal.department)
    url = reverse("request_approval", args=[record.proposal_id])
    page = Visitor(clerk).open(url).root
    assert ["照会のため" in words_of(page), bool(page.xpath("//*[@data-duplicates]"))] == [True, False]
    assert [link for link in page.xpath("//a/@href") if link.startswith(question_url(record, field="distinction"))]

    client.force_login(clerk)
    assert send_cell(client, record, "distinction", distinction=DIFFERENCE).status_code == 303
    assert "業務と相手方が同じ" not in client.get(url).text
    steps.approve_proposal(steps.request_approval(record.proposal, actor=SYSTEM), actor=SYSTEM, on=SUBMITTED_ON)
    review = Visitor(person(Role.OFFICE, section("情報公開課"))).open(
        reverse("accept_proposal", args=[record.proposal_id])
    )
    assert DIFFERENCE in words_of(review.root.xpath("//*[@data-duplicates]")[0])
    assert review.root.xpath("//*[@data-duplicates]//a/@href") == [first.get_absolute_url()]
