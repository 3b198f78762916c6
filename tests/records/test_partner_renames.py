"""Only the office changes a partner's name or address in the register, and it sees which sheets that affects."""

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from registry.activities.entry_updates import queries
from registry.records.contracts.services.partners import create_partner, edit_partner
from registry.records.filings.links import question_url
from registry.records.models import Partner
from registry.records.partners.replacements import changes_partner
from registry.records.proposals.services import steps
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING, PROVISION
from tests.ending import end_transaction
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.registers import SOON
from tests.records.test_filings import clerk_of, press
from tests.records.test_one_change import accept, change, running
from tests.records.test_one_partner import NEW_NAME, OLD, main_of
from tests.visiting import Visitor, words_of

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
OLD_NAME = OLD["partner_name"]
UPDATE_CHOICES = "//input[starts-with(@name, 'updates_partner')]"


def open_review(draft):
    """Submit the draft's proposal, and return a member of the office with the review page."""
    steps.approve_proposal(steps.request_approval(draft.proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate())
    office = Visitor(person(Role.OFFICE))
    end_transaction()
    return office, office.open(reverse("accept_proposal", args=[draft.proposal_id]))


def choice(page, words):
    """Return the form data that selects the radio button whose label contains `words`."""
    (button,) = [button for button in page.root.xpath(UPDATE_CHOICES) if words in words_of(button.getparent())]
    return {button.get("name"): button.get("value")}


def register():
    return list(Partner.objects.order_by("pk").values_list("name", "address"))


@pytest.mark.parametrize("typed", [{"partner_name": NEW_NAME}, {"partner_address": "見本市新町1"}], ids=str)
@pytest.mark.parametrize("is_confirmed", [True, False])
def test_acceptance_changes_the_register_only_if_the_office_chooses_that(typed, is_confirmed):
    running(PROVISION, department=made.section("税務課"), **OLD)
    draft, _ = change(running(**OLD), "partner", partner_change="same", **typed)
    office, page = open_review(draft)
    (question,) = page.root.xpath(f"//fieldset[.{UPDATE_CHOICES}]")
    assert all(words in words_of(question) for words in (OLD_NAME, *typed.values(), "税務課"))
    assert page.root.xpath(f"{UPDATE_CHOICES}[@checked]") == []
    refused = press(office, page, "受理")
    assert (refused.status, register()) == (422, [tuple(OLD.values())])
    assert press(office, refused, "受理", **choice(page, "変更する" if is_confirmed else "変更しない")).status == 200
    draft.refresh_from_db()
    assert (draft.valid_from, draft.partner) == (SOON, Partner.objects.get())
    assert register() == [tuple((OLD | typed if is_confirmed else OLD).values())]
    assert bool(queries.waiting(timezone.localdate())) == is_confirmed
    assert not Notice.objects.filter(text__contains="台帳は変更していません").exists()


def test_a_choice_does_not_rename_a_partner_whose_row_has_changed_since_the_page_was_opened():
    record = running(**OLD)
    office, page = open_review(change(record, "partner", partner_name=NEW_NAME, partner_change="same")[0])
    edit_partner(record.partner, values={"name": "見本第三株式会社"}, lock=0, on=SOON, actor=person(Role.OFFICE))
    refused = press(office, page, "受理", **choice(page, "変更する"))
    assert (refused.status, Partner.objects.get().name) == (422, "見本第三株式会社")


def test_a_sheet_that_is_linked_to_a_new_row_leaves_the_former_row_alone():
    draft, _ = change(running(**OLD), "partner", partner_name=NEW_NAME, partner_change="same")
    office, page = open_review(draft)
    assert press(office, page, "受理", partner_1="new", **choice(page, "変更する")).status == 422
    assert press(office, page, "受理", partner_1="new").status == 200
    assert [name for name, _ in register()] == [OLD_NAME, NEW_NAME]


def test_a_new_name_that_takes_effect_without_the_offices_choice_is_only_reported_to_it():
    office = person(Role.OFFICE)
    accept(change(running(**OLD), "partner", partner_name=NEW_NAME, partner_change="same")[0].proposal)
    assert register() == [tuple(OLD.values())]
    notice = Notice.objects.get(user=office, url=reverse("edit_partner", args=[Partner.objects.get().pk]))
    assert (OLD_NAME in notice.text, NEW_NAME in notice.text) == (True, True)


def test_correcting_the_new_companys_name_keeps_it_another_company():
    record = running(**OLD, contract_method="競争入札")
    typed = {"partner_name": "見本クラウド", "partner_address": "見本市新町1", "partner_change": "another"}
    draft, _ = change(record, "partner", **typed)
    clerk = clerk_of(record.proposal)
    page = clerk.open(question_url(draft, cell="partner"))
    (chosen,) = page.root.xpath("//label[input[@name='partner_change'][@checked]]")
    assert f"「{OLD_NAME}」から別の相手方に替わる" in words_of(chosen)
    assert f"「{OLD_NAME}」の名称や住所が変わる" in words_of(page.root.xpath("//label[input[@value='same']]")[0])
    asked = press(clerk, page, "保存", partner_name=NEW_NAME)
    assert f"「{NEW_NAME}」は、「見本クラウド」と同じ相手方ですか" in asked.response.text
    assert asked.root.xpath("//input[@name='partner_change']/@value") == ["another", "respelt"]
    assert press(clerk, asked, "保存", partner_change="respelt").status == 200
    draft.refresh_from_db()
    assert (changes_partner(draft), draft.partner_address, draft.contract_method) == (True, "見本市新町1", "")
    office, page = open_review(draft)
    assert press(office, page, "受理").status == 200
    assert [name for name, _ in register()] == [OLD_NAME, NEW_NAME]


def test_a_new_company_without_values_of_its_own_is_corrected_with_one_submission():
    draft, _ = change(running(**OLD), "partner", partner_name="見本クラウド", partner_change="another")
    clerk = clerk_of(draft.proposal)
    press(clerk, clerk.open(question_url(draft, cell="partner")), "保存", partner_name=NEW_NAME)
    draft.refresh_from_db()
    assert (draft.partner_name, changes_partner(draft)) == (NEW_NAME, True)


def test_the_form_shows_an_earlier_answer_that_the_name_changes():
    draft, _ = change(running(**OLD), "partner", partner_name=NEW_NAME, partner_change="same")
    page = clerk_of(draft.proposal).open(question_url(draft, cell="partner"))
    assert page.root.xpath("//input[@name='partner_change'][@checked]/@value") == ["same"]


def test_a_clerk_who_adds_a_recipient_is_led_to_a_sheet_of_its_own():
    record = running(PROVISION, **OLD, purpose="見守りのため")
    clerk = clerk_of(record.proposal)
    typed = {"partner_name": f"{OLD_NAME}、見本消防署", "starts_on": str(SOON), "reason": "提供先の追加"}
    page = clerk.open(question_url(record, cell="partner"))
    page = press(clerk, page, "変更の案件を作成", partner_change="added", **typed)
    assert (page.status, record.replaced_by.exists()) == (422, False)
    (url,) = page.root.xpath("//a[.='追加する相手方の記録票を作成']/@href")
    start = clerk.open(url)
    assert (start.status, "見守りのため" in start.response.text) == (200, True)
    assert start.root.xpath("//input[@name='partner_name']")[0].get("value", "") == ""


@pytest.mark.parametrize("role", [Role.CLERK, Role.HEAD])
def test_a_department_keeps_a_partners_notes_but_cannot_rename_or_merge_it(role):
    partner = running(**OLD).partner
    user = person(role)
    former_names = [{"name": NEW_NAME, "until": ""}]
    for values in ({"name": NEW_NAME}, {"address": "見本市新町1"}, {"former_names": former_names}):
        with pytest.raises(NotPermitted):
            edit_partner(partner, values=values, lock=0, on=SOON, actor=user)
    with pytest.raises(NotPermitted):
        create_partner(values={"name": "見本商事", "former_names": former_names}, actor=user)
    visitor = Visitor(user)
    for route in ("succeed_partner", "undo_partner_succession", "undo_partner_rename"):
        assert visitor.client.get(reverse(route, args=[partner.pk])).status_code == 403
    page = visitor.open(reverse("edit_partner", args=[partner.pk]))
    assert page.root.xpath("//main//input[@name='name' or @name='address']") == []
    press(visitor, page, "保存", note="窓口は本社")
    assert (register(), Partner.objects.get().note) == ([tuple(OLD.values())], "窓口は本社")


@pytest.mark.parametrize("route", ["edit_partner", "succeed_partner"])
def test_the_offices_own_steps_show_the_present_name_and_the_affected_sheets(route):
    partner = running(LINKAGE, department=made.section("税務課"), **OLD).partner
    page = main_of(person(Role.OFFICE), reverse(route, args=[partner.pk]))
    assert (f"「{OLD_NAME}」の記録票（1件）" in page, "税務課" in page) == (True, True)


@pytest.mark.parametrize("spelling", [NEW_NAME, "見本クラウド(株)"])
def test_two_review_pages_that_were_opened_before_either_acceptance_link_one_new_partner(spelling):
    proposals = [
        made.draft(OUTSOURCING, department=made.section(department), continues_from="令和5年6月1日", partner_name=name)
        for name, department in ((NEW_NAME, "税務課"), (spelling, "学務課"))
    ]
    reviews = [open_review(made.the_record(proposal)) for proposal in proposals]
    assert [press(office, page, "受理").status for office, page in reviews] == [200, 200]
    assert [made.the_record(proposal).partner for proposal in proposals] == [Partner.objects.get()] * 2
