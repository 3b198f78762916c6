"""請求の受付のページ: the paper beside the screen; what is refused stays in the boxes and is kept nowhere else."""

import json
from datetime import date, timedelta
from pathlib import Path

import pytest
from django.contrib.sessions.models import Session
from django.urls import reverse
from django.utils import timezone

from disclosures.decisions.services.deciding import notify_outcome
from disclosures.kinds import RequestKind
from disclosures.models import DisclosureRequest, Proves
from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.client import token_in
from tests.disclosures.dump import whole_database
from tests.disclosures.factories import PERSON, SUBJECT, proof_kind, received, requester_kind, terms
from tests.disclosures.standing import again
from tests.disclosures.steps import decided, executed, notified
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import DepartmentFactory
from tests.wards import shared

pytestmark = pytest.mark.django_db

URL = "receive_request"


def _office_with_terms():
    terms()
    terms(RequestKind.CORRECTION, after_disclosure_days=90, after_disclosure_article="法第90条第3項")
    requester_kind()
    proof_kind()
    return signed_in(Role.OFFICE)


_rows, office = shared(_office_with_terms)


def typed(office, **given):
    """What a browser sends of a filled form."""
    shown = boxes(office, reverse(URL))
    filled = PERSON | {
        "kind": "disclosure", "intake": "counter", "requester_kind": str(requester_kind().pk), "is_resident": "yes",
        "subject": SUBJECT, "proofs.kind": str(proof_kind().pk), "proofs.seen_on": "", "proofs.made_on": "",
    }  # fmt: skip
    shown.pop("proofs")
    shown.pop("is_late_checked")
    shown.pop("is_same", None)
    return shown | filled | given | office.tokens_for(reverse(URL))


def text_of(answer):
    return answer.content.decode()


def test_the_department_is_asked_with_the_receipt(office):
    department = DepartmentFactory()
    assert office.post(reverse(URL), typed(office, department="0")).status_code == 422
    assert office.post(reverse(URL), typed(office, department=department.pk)).status_code == 303
    referral = DisclosureRequest.objects.get().referrals.get()
    assert (referral.department, referral.asked_on <= referral.due_on < referral.case.due_on) == (department, True)


def test_a_request_at_the_counter_is_received_and_opened(office):
    answer = office.post(reverse(URL), typed(office))
    case = DisclosureRequest.objects.get()
    assert (answer.status_code, answer.headers["Location"]) == (303, case.get_absolute_url())
    assert (case.received_on, case.opened("subject")) == (timezone.localdate(), SUBJECT)
    assert case.proofs.get().seen_on == timezone.localdate()
    page = text_of(office.get(case.get_absolute_url()))
    assert SUBJECT in page
    assert not [text for text in PERSON.values() if text in page]


def test_the_same_page_with_another_request_asks_and_then_receives_both(office):
    given = json.loads((Path(__file__).parent / "inputs" / "same-page-twice.json").read_text(encoding="utf-8"))
    page = typed(office)
    first, second = (
        page | {name: given[one][name] for name in ("name", "address", "subject")} for one in ("first", "second")
    )
    assert office.post(given["page"], first)["Location"] == office.post(given["page"], first)["Location"]
    for other in (second, first | {"name": second["name"]}):
        asked = office.post(given["page"], other)
        assert (asked.status_code, DisclosureRequest.objects.count()) == (422, 1)
        assert all(words in asked.text for words in ("この画面からは、既に", other["name"], other["subject"]))
    assert office.post(given["page"], second | token_in(asked)).status_code == 303
    cases = DisclosureRequest.objects.order_by("serial")
    assert [(one.opened("subject"), bool(one.due_on)) for one in cases] == [
        ("一件目の記録", True),
        ("二件目の記録", True),
    ]


def test_what_is_refused_stays_in_the_boxes_and_nowhere_else(office):
    answer = office.post(reverse(URL), typed(office, received_on="R6.13.1", **{"proofs.made_on": "きのう"}))
    page = text_of(answer)
    assert answer.status_code == 422
    for text in (*PERSON.values(), SUBJECT, "R6.13.1", "きのう"):
        assert text in page
    assert "no-store" in answer.headers["Cache-Control"]
    database = whole_database()
    assert not [text for text in (*PERSON.values(), SUBJECT) if text in database]
    assert not [one for one in Session.objects.all() if PERSON["name"] in str(one.get_decoded())]


def test_a_correction_after_the_90_days_gets_a_box_that_lets_it_in(office):
    late = format_date(timezone.localdate() - timedelta(days=100))  # the 90th day moves off closed days
    given = typed(office, kind="correction", disclosed_on=late)
    assert "is_late_checked" not in text_of(office.get(reverse(URL)))
    refused = office.post(reverse(URL), given)
    assert "期限を経過していることを確認した" in text_of(refused)
    assert "90日以内" in text_of(refused)
    assert office.post(reverse(URL), given | {"is_late_checked": "on"}).status_code == 303


def test_a_correction_names_the_request_that_it_follows_by_its_number(office):
    earlier, today = received(date(2024, 6, 3)), timezone.localdate()
    executed(notify_outcome(decided(earlier, on=today), notified_on=today, on=today, actor=SYSTEM), on=today)
    given = typed(office, kind="correction", disclosed_on=format_date(today))
    for wrong in ("R6-99", "1", "見本"):
        assert office.post(reverse(URL), given | {"disclosure": wrong}).status_code == 422
    other_day = given | {"disclosure": "R6-1", "disclosed_on": format_date(today - timedelta(days=1))}
    assert "開示を実施した日は" in text_of(office.post(reverse(URL), other_day))
    assert office.post(reverse(URL), given | {"disclosure": "r6-1"}).status_code == 303
    assert DisclosureRequest.objects.get(kind="correction").disclosure == earlier


def test_a_paper_that_is_missing_is_told_at_its_box(office):
    agent = requester_kind("任意代理人", is_representative=True)
    given = typed(office, requester_kind=str(agent.pk), principal_name="見本　太郎")
    refused = office.post(reverse(URL), given)
    assert "代理権を確認した書類" in str(refused.context["form"].errors["proofs"])
    papers = [str(proof_kind().pk), str(proof_kind(Proves.AUTHORITY).pk)]
    more = {"proofs.kind": papers, "proofs.seen_on": ["", ""], "proofs.made_on": ["", ""]}
    assert office.post(reverse(URL), given | more).status_code == 303


def test_the_same_person_again_is_one_requester_and_a_look(office):
    first = received()
    url = reverse("repeat_request", args=[first.pk])
    shown = office.post(url)
    assert PERSON["name"] in text_of(shown)
    assert first.looks.at_names().get().purpose == "同じ請求者の別の請求の受付"
    sent = typed(office, visit="other")
    assert office.post(url, sent).status_code == 303
    assert DisclosureRequest.objects.exclude(pk=first.pk).get().requester == first.requester


def test_the_receipt_is_put_right_without_a_look_at_the_person(office):
    case = received()
    url = reverse("edit_request", args=[case.pk])
    shown = boxes(office, url)
    shown.pop("is_late_checked")
    assert (shown["subject"], PERSON["name"] in str(shown)) == (SUBJECT, False)
    sent = shown | {
        "subject": "別の記録",
        "proofs.kind": str(proof_kind().pk),
        "proofs.seen_on": "",
        "proofs.made_on": "",
    }
    assert office.post(url, sent).status_code == 303
    case = again(case)
    assert (case.opened("subject"), case.looks.at_names().count()) == ("別の記録", 0)
    stale = office.post(url, sent | {"subject": "もう一つの記録"})
    assert stale.status_code == 422
    assert "もう一つの記録" in text_of(stale)
    assert "別の記録" in text_of(stale)


def test_nobody_else_receives():
    department = DepartmentFactory()
    for role in (Role.CLERK, Role.HEAD, Role.AUDITOR, Role.ADMIN):
        assert signed_in(role, department).get(reverse(URL)).status_code == 403, role


def test_who_asks_again_under_the_same_name_is_asked_for_once_and_counted_as_one(office):
    earlier = received(timezone.localdate())
    again_typed = typed(office, name="見本花子", address="練馬区豊玉北９－９９－９９")
    refused = office.post(reverse(URL), again_typed)
    assert (refused.status_code, earlier.number in text_of(refused)) == (422, True)
    assert office.post(reverse(URL), again_typed | {"is_same": "yes"}).status_code == 303
    assert office.post(reverse(URL), typed(office, is_same="no")).status_code == 303
    cases = DisclosureRequest.objects.order_by("serial").values_list("requester", flat=True)
    assert [place == earlier.requester_id for place in cases] == [True, True, False]


def test_two_requests_of_one_person_are_joined_afterwards(office):
    first, second = received(), received(person={"name": "見本　はなこ"})
    shown = office.post(reverse("look_at_requester", args=[second.pk]), {"purpose": "確認"})
    given = {name: str(value) for name, value in shown.context["form"].initial.items()}
    address = reverse("edit_requester", args=[second.pk])
    assert office.post(address, given | {"same_as": "R6-99"}).status_code == 422
    assert office.post(address, given | {"same_as": first.number}).status_code == 303
    assert again(second).requester == first.requester


def test_the_day_of_a_request_is_not_moved_behind_what_was_done_about_it(office):
    case = received(date(2024, 6, 3))
    notified(case, part="相談票", leaves_rest=True)
    shown = boxes(office, reverse("edit_request", args=[case.pk]))
    refused = office.post(reverse("edit_request", args=[case.pk]), shown | {"received_on": "令和6年6月20日"})
    assert (refused.status_code, "令和6年6月13日に" in text_of(refused)) == (422, True)
