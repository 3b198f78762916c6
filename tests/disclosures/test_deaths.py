"""A request ends with the death of the person, and is counted apart from 取下げ."""

from datetime import timedelta

import pytest
from django.urls import reverse

from disclosures.appeals.services.course import file_appeal, rule_appeal
from disclosures.cases.services.closing import close_request, reopen_request
from disclosures.cases.steps import steps_of
from disclosures.decisions.services.deciding import notify_outcome, remove_outcome
from disclosures.models import DayBand, OutcomeKind, Proves, Ruling
from disclosures.requesters.services.deaths import record_death, revoke_death
from disclosures.requesters.services.people import Proof
from disclosures.statistics.checks import checks
from disclosures.statistics.reading import figures_of
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.permissions.disclosures import DISCLOSURES
from nerima_core.web.steps import current_step
from nerima_privacy.reports.requests import request_figures
from tests.disclosures import letters
from tests.disclosures.factories import RECEIVED_ON, proof_kind, received, reference, requester_kind
from tests.disclosures.pages import whole_page
from tests.disclosures.standing import again
from tests.disclosures.steps import ON, asked, decided, executed, notified
from tests.home.dashboards import groups
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db

KNOWN = ON + timedelta(days=1)
BY = {"on": letters.LATER, "actor": SYSTEM}
_rows, _ward = shared(letters.ward)


def died(case):
    return record_death(case, death_known_on=KNOWN, **BY)


def next_step(case):
    return current_step(steps_of(again(case), DISCLOSURES, KNOWN)).title


def test_before_the_decision_nothing_more_is_owed_and_it_is_no_withdrawal():
    case, office, department = received(), signed_in(Role.OFFICE), DepartmentFactory(name="収納課")
    asked(case, department)
    url = reverse("record_death", args=[case.pk])
    assert url in office.get(case.get_absolute_url()).text
    assert office.post(url, {"death_known_on": "2024-06-02"}).status_code == 422
    assert office.post(url, {"death_known_on": KNOWN.isoformat()}).status_code == 303
    assert "取下げ" not in whole_page(office, case)
    assert not groups(person(Role.CLERK, department), KNOWN, "referrals")
    assert "本人の死亡" in str(office.get(reverse("request_list"), {"format": "json"}).json())
    reference(DayBand, code="month", label="30日以内", up_to=30)
    figures = figures_of(2024)[2024]
    data = request_figures(figures)
    assert {key: count for key, count in data["requests"]["outcomes"]["disclosure"].items() if count} == {"deceased": 1}
    assert data["days"] == {"month": 0, "deceased": 1, "total": 1}
    assert all(one.holds for one in checks(figures))
    assert next_step(case) == "終了"
    close_request(case, retention_years=1, **BY)
    assert reopen_request(case, reason="誤り", actor=SYSTEM).status == "deceased"
    revived = revoke_death(case, reason="別人のため", actor=SYSTEM)
    assert (revived.status, revived.due_on, revived.outcomes.standing().count()) == ("open", case.due_on, 0)


def test_after_the_decision_nothing_is_disclosed_even_to_a_representative():
    proofs = [Proof(proof_kind(proves), RECEIVED_ON) for proves in (Proves.IDENTITY, Proves.AUTHORITY)]
    agent = {"requester_kind": requester_kind("任意代理人", is_representative=True)}
    outcome = notified(received(values=agent, proofs=proofs, person={"principal_name": "見本　太郎"}))
    case = died(outcome.case)
    with refused(DomainError, "遺族や代理人にも開示しません"):
        executed(outcome, on=KNOWN)
    with refused(DomainError, "登録済み"):
        died(case)
    assert next_step(case) == "終了"
    assert [(row.code, row.count) for row in figures_of(2024)[2024].asked[0].rows if row.count] == [("full", 1)]
    close_request(case, retention_years=1, on=KNOWN, actor=SYSTEM)


def test_a_decision_that_has_not_left_is_not_sent():
    outcome = decided(received(), part="相談票", leaves_rest=True)
    case = died(outcome.case)
    for words, act in {
        "通知しません": lambda: notify_outcome(outcome, notified_on=KNOWN, **BY),
        "本人の死亡の登録があります": lambda: remove_outcome(case.outcomes.last(), reason="誤り", actor=SYSTEM),
    }.items():
        with pytest.raises(DomainError, match=words):
            act()
    close_request(case, retention_years=1, **BY)


def test_a_decision_whose_letter_is_still_a_draft_gives_way_to_the_death():
    draft = letters.drafted(decided(received()).case)
    case = again(died(draft.case))
    assert (case.status, [one.kind for one in case.outcomes.standing()]) == ("deceased", [OutcomeKind.DECEASED])
    with pytest.raises(DomainError):
        letters.issued(draft)
    close_request(case, retention_years=1, **BY)


def test_an_appeal_is_ruled_on_and_no_notice_is_owed_to_the_dead():
    outcome = notified(kind=OutcomeKind.REFUSED, reason="理由")
    appeal = file_appeal(outcome, filed_on=ON, claim="", **BY)
    case = died(outcome.case)
    rule_appeal(appeal, ruled_on=KNOWN, ruling=Ruling.INADMISSIBLE, **BY)
    assert next_step(case) == "終了"
    close_request(case, retention_years=1, **BY)
