"""An answer that its question no longer asks for is not stored: a hidden choice is dropped, and a text refused."""

import pytest
from django.urls import reverse

from disclosures.letters.paper_kind import LETTERS
from disclosures.models import Phrase
from nerima_core.dispatches.layout_omissions import plain_text
from nerima_core.organization.models import Role
from nerima_core.printing.prose.placeholders import TO_FILL
from nerima_core.web.conditional_forms import ConditionalForm
from tests.disclosures.factories import ground, reference
from tests.disclosures.test_case_page import BLANKS, SUBMIT, office, press
from tests.forms.served import Served, form_at, is_text
from tests.organization.factories import person
from tests.visiting import Page, Visitor, _choices
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
UNASKED = "で選択した内容には使わない欄です"
WORDS = "正当な利益を害するおそれ"
# The conditional forms with groups that the walk does not meet, with the reason.
NOT_WALKED = {
    "RequestForm": "its one group is a hint",
    "EditRequestForm": "its one group is a hint",
    "RelatedIncidentForm": "it is ReportIncidentForm with other hints",
}


def _desk():
    desk = office()
    harm = ground("78-1-3-a", article="法第78条第1項第3号イ")
    desk.phrase = reference(Phrase, ground=harm, title="法人", text=f"法人等の{WORDS}があるため。")
    desk.with_blank = reference(Phrase, ground=harm, title="事情", text=f"事情　{TO_FILL}")
    return desk


_rows, desk = shared(_desk)


def subclasses(base):
    for one in base.__subclasses__():
        yield one
        yield from subclasses(one)


def conditional_pages(desk):
    officer = Visitor(desk.people.clerk)
    yield form_at(Visitor(person(Role.CLERK)), reverse("report_incident"))
    yield form_at(officer, reverse("receive_request"))
    yield form_at(officer, reverse("decide_request", args=[desk.case.pk]))
    yield form_at(officer, desk.case.get_absolute_url())
    url = reverse("repeat_request", args=[desk.case.pk])
    page = Page(url, officer.client.post(url))
    yield Served(officer, page, page.primary()[0])


def hiding_answers(served, group):
    """Answer each question so that it does not reveal the group."""
    answers = {}
    for name, elements in served.fields.items():
        options = elements[0].xpath(".//option") or elements
        hiding = [one for one in options if group.get("data-asked") not in one.get("data-asks", "").split()]
        if len(hiding) < len(options):
            answers[name] = hiding[0].get("value")
    return answers


def test_no_conditional_form_reads_a_choice_in_a_group_that_was_hidden(desk, monkeypatch):
    cleaned, met, faults, plain = [], set(), [], ConditionalForm.full_clean
    monkeypatch.setattr(ConditionalForm, "full_clean", lambda form: plain(form) or cleaned.append(form))
    for served in conditional_pages(desk):
        for group in served.form.xpath(".//*[starts-with(@id, 'asked-')]"):
            names = {
                one.get("name") for one in group.xpath(".//select | .//input[@type!='hidden']") if not is_text(one)
            }
            for name in names:
                cleaned.clear()
                choice = (_choices(served.fields[name]) or ["999999"])[0]
                with rolled_back(name):
                    served.send(hiding_answers(served, group) | {name: choice})
                form, field = next(one for one in cleaned if one.is_bound), name.partition(".")[0]
                met.add(type(form).__name__)
                if field in form.errors or form.cleaned_data[field]:
                    faults.append(f"{type(form).__name__}.{field}")
    assert faults == []
    assert {one.__name__ for one in subclasses(ConditionalForm) if one.GROUPS} - met == set(NOT_WALKED)


def test_a_full_disclosure_is_issued_without_the_ground_that_was_chosen_for_a_refusal(desk):
    for phrase in (desk.phrase, desk.with_blank):
        with rolled_back(phrase.title):
            typed = SUBMIT | BLANKS | {"kind": "full", "phrase": phrase.pk}
            for client, values in ((desk.clerk, typed), (desk.head, {}), (desk.clerk, {})):
                assert press(client, desk.case, **values).status_code == 303
            paper = plain_text(LETTERS.page(desk.case.letters.issued().get(), {}))
            assert [words for words in (WORDS, "第3号イ", "決定の理由") if words in paper] == []
            assert desk.case.outcomes.get().opened("reason") == ""


def test_no_conditional_form_takes_a_text_that_its_choices_do_not_ask_for(desk):
    faults = []
    for served in conditional_pages(desk):
        for group in served.form.xpath(".//*[starts-with(@id, 'asked-')]"):
            hiding = hiding_answers(served, group)
            for name in {one.get("name") for one in group.xpath(".//input | .//textarea") if hiding and is_text(one)}:
                with rolled_back(name):
                    response = served.send(hiding | {name: "1"})
                if UNASKED not in response.text:
                    faults.append(name)
    assert faults == []


def test_the_reason_of_a_saved_refusal_does_not_pass_to_a_disclosure(desk):
    reason = "記録の全体が手法に関わるため。"
    refusal = {"kind": "refused", "phrase": desk.phrase.pk, "reason": reason}
    assert press(desk.clerk, desk.case, **refusal).status_code == 303
    assert desk.case.outcomes.get().history.get().action_label == "決定案の保存"
    response = press(desk.clerk, desk.case, **SUBMIT | BLANKS | {"kind": "full"})
    assert (response.status_code, UNASKED in response.text, reason in response.text) == (422, True, True)
    assert press(desk.clerk, desk.case, **SUBMIT | BLANKS | {"kind": "full", "reason": ""}).status_code == 303


def test_a_text_that_was_left_over_is_refused_again_when_it_is_sent_again(desk):
    served = form_at(Visitor(desk.people.clerk), reverse("decide_request", args=[desk.case.pk]))
    refusal = served.send({"kind": "full", "is_as_wished": "yes", "reason": "見本の事情"})
    page = Page(served.page.url, refusal)
    again = Served(served.visitor, page, page.primary()[0]).send()
    assert [(one.status_code, UNASKED in one.text) for one in (refusal, again)] == [(422, True)] * 2
