"""同意の撤回: the providing department ends a use after its acceptance, and nothing but the undo brings it back."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from registry.records.models import OutOfPurposeUseVersion
from registry.records.proposals.services import steps, undoing
from registry.records.proposals.services.errors import ChangeTooEarly, Ended
from registry.records.register.services import amending, consents, endings
from registry.records.sheets.kinds import OUT_OF_PURPOSE
from registry.records.states import Route
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.cast import REASON, everybody
from tests.records.factories import the_record
from tests.records.fragments import sheet_fragment
from tests.registry.factories import registered_activity
from tests.wards import shared
from tests.writes import refused

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
LAST, AFTER = date(2024, 9, 30), date(2024, 10, 1)
OPEN = {"period_from": "", "period_to": "", "continues_from": "令和5年4月3日"}
PAIR = {"activity_number": "0701-02", "providing_number": "0801-03"}


def build():
    using, providing = made.section("支援課"), made.section("学務課")
    registered_activity(using, number_as_printed="0701-02")
    registered_activity(providing, number_as_printed="0801-03", name="指導に関する業務")
    proposal = made.proposal_in(
        "notified", OUT_OF_PURPOSE, department=using, providing_department=providing, **OPEN, **PAIR
    )
    return the_record(proposal), everybody(using) | {"提供課": person(Role.CLERK, providing)}


_rows, ward = shared(build)


def withdraw(use, actor, day=LAST):
    return consents.withdraw_consent(use, ends_on=day, reason=REASON, actor=actor)


def periods(use):
    return list(
        OutOfPurposeUseVersion.objects.filter(use=use.use_id).order_by("pk").values_list("valid_from", "valid_to")
    )


def changed_from(use, start):
    return made.accepted_under_the_act(made.change_of(use, continues_from=start), Route.NOTIFICATION)


def told():
    found = set(Notice.objects.values_list("user", flat=True))
    Notice.objects.all().delete()
    return found


@pytest.mark.both_engines
def test_the_use_ends_on_the_day_and_goes_on_after_the_undo_and_the_same_people_are_told(ward):
    use, people = ward
    sheet, _ = sheet_fragment(use), told()
    use = withdraw(use, people["提供課"])
    assert (use.last_day, sheet_fragment(use)) == (LAST, sheet)
    assert told() == {people[who].pk for who in ("担当", "課長", "情報公開課")}
    assert not endings.run_out(OUT_OF_PURPOSE, date(2024, 4, 1), date(2025, 3, 31))
    with refused(DomainError, "は、既に登録されています"):
        withdraw(use, people["提供課"], date(2024, 5, 1))
    with refused(Ended):
        amending.revise_record(use, title="変更", reason=REASON, actor=people["担当"], starts_on=None)
    use = consents.undo_consent_withdrawal(use, reason="別の記録票のため", actor=people["情報公開課"])
    assert (use.valid_to, use.consent_ends_on, use.consent_end_reason) == (None, None, "")
    assert told() == {people[who].pk for who in ("担当", "課長", "提供課")}
    assert [row.action for row in use.history.all()[:2]] == ["undo_consent_withdrawal", "withdraw_consent"]
    with refused(DomainError, "この目的外利用には、同意の撤回が登録されていません"):
        consents.undo_consent_withdrawal(use, reason=REASON, actor=people["提供課"])


def test_only_the_provider_and_the_office_may_with_a_reason_and_a_day_within_the_use(ward):
    use, people = ward
    for who in people.keys() - {"提供課", "情報公開課"}:
        with refused(NotPermitted):
            withdraw(use, people[who])
    with refused(ReasonRequired):
        consents.withdraw_consent(use, ends_on=LAST, reason=" ", actor=people["提供課"])
    with refused(consents.WrongLastDay, "令和5年4月3日以後"):
        withdraw(use, people["情報公開課"], date(2023, 4, 2))
    over = the_record(made.reported())
    with refused(consents.WrongLastDay, "その日までに終了"):
        withdraw(over, people["情報公開課"], date(2022, 3, 31))


@pytest.mark.both_engines
def test_a_change_that_begins_later_never_takes_effect(ward):
    use, people = ward
    changed_from(the_record(changed_from(use, "令和7年4月1日")), "令和8年4月1日")
    before = periods(use)
    withdraw(use, people["提供課"])
    assert periods(use) == [(date(2023, 4, 3), AFTER), (None, None), (None, None)]
    consents.undo_consent_withdrawal(use, reason=REASON, actor=people["提供課"])
    assert periods(use) == before


def test_neither_a_correction_nor_an_undone_change_brings_the_use_back(ward):
    use, people = ward
    office, change = people["情報公開課"], changed_from(use, "令和6年4月1日")
    later = withdraw(the_record(change), people["提供課"])
    amending.correct_record(later, values={"responsible": "支援課長"}, reason=REASON, lock=later.lock, actor=office)
    assert periods(use)[1] == (date(2024, 4, 1), AFTER)
    undoing.undo_decision(change, reason=REASON, actor=office)
    assert periods(use) == [(date(2023, 4, 3), AFTER), (None, None)]


def test_a_use_that_waits_for_the_council_is_decided_for_no_longer_than_the_consent(ward):
    _, people = ward
    proposal = made.accepted(OUT_OF_PURPOSE, **made.FOR_COUNCIL, **OPEN | {"continues_from": "令和4年4月1日"})
    use = withdraw(the_record(proposal), people["情報公開課"], timezone.localdate())
    made.carry_on(proposal, "decided")
    assert periods(use) == [(date(2022, 4, 1), timezone.localdate() + timedelta(days=1))]


def test_a_rejected_change_cannot_be_revived_to_bring_the_use_back(ward):
    _, people = ward
    office, values = people["情報公開課"], made.FOR_COUNCIL | OPEN | {"continues_from": "令和4年4月1日"}
    use = the_record(made.decided(OUT_OF_PURPOSE, **values))
    change = made.carry_on(made.change_of(use, continues_from="令和5年1月1日"), "rejected")
    withdraw(use, office, date(2022, 9, 30))
    with refused(Ended):
        undoing.undo_decision(change, reason=REASON, actor=office)
    assert periods(use) == [(date(2022, 4, 1), date(2022, 10, 1)), (None, None)]


def test_a_change_that_the_provider_confirms_afterwards_is_a_new_consent(ward):
    use, people = ward
    change = steps.request_approval(made.change_of(use, continues_from="令和7年4月1日"), actor=SYSTEM)
    steps.approve_proposal(change, actor=SYSTEM, on=timezone.localdate())
    withdraw(use, people["提供課"])
    made.carry_on(change, "accepted")
    assert periods(use) == [(date(2023, 4, 3), AFTER), (date(2025, 4, 1), None)]


def test_the_undo_is_refused_once_another_record_has_taken_the_place(ward):
    use, people = ward
    withdraw(use, people["提供課"])
    sides = {"department": use.proposal.department, "providing_department": use.providing_department}
    made.proposal_in("notified", OUT_OF_PURPOSE, **sides, **PAIR, **OPEN | {"continues_from": "令和7年4月1日"})
    with refused(DomainError, "同じ業務の間の目的外利用が別の記録票で有効になっており"):
        consents.undo_consent_withdrawal(use, reason=REASON, actor=people["提供課"])


def test_the_records_page_leads_to_the_withdrawal_and_back(ward, client):
    use, people = ward
    page, step, undo = (
        reverse(name, args=[use.pk])
        for name in ("view_outofpurposeuseversion", "withdraw_consent", "undo_consent_withdrawal")
    )
    client.force_login(people["提供課"])
    assert step in client.get(page).text
    assert "ends_on" in client.post(step, {"ends_on": "R3.4.1", "reason": REASON}).context["form"].errors
    shown = client.get(client.post(step, {"ends_on": "R6.9.30", "reason": REASON})["Location"]).text
    assert f"提供課が同意を撤回しています（利用は令和6年9月30日まで）。理由：{REASON}" in shown
    assert (step in shown, undo in shown) == (False, True)
    assert page not in client.get(reverse("out_of_purpose_list")).text
    assert client.post(undo, {"reason": REASON}).status_code == 303
    assert page in client.get(reverse("out_of_purpose_list")).text


def correct(use, people, **values):
    use.refresh_from_db()
    given = {"reason": REASON, "evidence": "答申", "lock": use.lock, "actor": people["情報公開課"]}
    return amending.correct_record(use, values=values, **given)


def test_no_correction_moves_a_version_past_the_next_one_and_the_end_of_the_consent(ward):
    use, people = ward
    second = the_record(changed_from(use, "令和5年10月1日"))
    withdraw(the_record(changed_from(second, "令和6年4月1日")), people["提供課"])
    with refused(ChangeTooEarly):
        correct(second, people, continues_from="令和7年4月1日")


def test_a_correction_leaves_the_route_of_the_change_under_way(ward):
    use, people = ward
    change = made.change_of(use, continues_from="令和6年4月1日")
    steps.approve_proposal(steps.request_approval(change, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate())
    route = the_record(change).route
    correct(use, people, responsible="訂正した責任者")
    assert (the_record(change).responsible, the_record(change).route) == ("訂正した責任者", route)


def test_a_change_that_outlived_the_consent_comes_back_from_its_withdrawal(ward):
    use, people = ward
    change = made.change_of(use, continues_from="令和7年4月1日")
    withdraw(use, people["提供課"])
    steps.withdraw_proposal(change, reason=REASON, actor=people["担当"])
    assert undoing.undo_withdrawal(change, reason=REASON, actor=people["担当"]).status == "draft"


def test_the_undo_of_a_second_withdrawal_leaves_the_first(ward):
    use, people = ward
    change = made.change_of(use, continues_from="令和7年4月1日")
    withdraw(use, people["提供課"])
    again = the_record(made.accepted_under_the_act(change, Route.NOTIFICATION))
    withdraw(again, people["提供課"], date(2024, 5, 1))
    consents.undo_consent_withdrawal(again, reason=REASON, actor=people["提供課"])
    assert periods(use) == [(date(2023, 4, 3), AFTER), (date(2025, 4, 1), None)]
