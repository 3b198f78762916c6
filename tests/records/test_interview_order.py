"""The interview goes straight on, says what an answer does before it is saved, and asks nothing that it knows."""

import pytest
from lxml import html

from registry.records.interview.question_definitions import page_url, questions
from registry.records.interview.services import answer_questions
from registry.records.models import Proposal
from registry.records.proposals.services.drafting import add_records
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING, kind_of
from tests.client import Client
from tests.records import factories as made
from tests.records.test_interview import answer_all, clerk_of, send, start
from tests.visiting import words_of
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
CLOUD = {"handover": "line", "cloud": "yes", "items": "氏名", "provided_items": "氏名", "received_items": "病歴"}
PARTNER = {"partner_name": "見本株式会社", "period_from": "R29.4.1", "period_to": "R30.3.31", "method": "tender"}
TERMS = {"subcontracting": "forbidden", "terms": "oath"}


def texts(page, class_name):
    return [words_of(element) for element in html.fromstring(page.text).find_class(class_name)]


def cloud_service():
    client = Client()
    answer_all(client, start(client, "outsourcing"), **CLOUD, linkage_end="open")
    return Proposal.objects.get().records()


@pytest.mark.parametrize(("first", "called"), [("outsourcing", "linkage"), ("linkage", "outsourcing")])
def test_a_called_sheet_adds_one_page_no_banner_and_no_question_twice(client, first, called):
    pages = []
    last, keys = answer_all(client, start(client, first), pages, **CLOUD)
    assert len(pages) == 2
    for page in pages:
        assert "保存に伴い" not in page.text
        assert "電算結合記録票で変更" not in page.text
    causes = "".join(cause for page in pages for cause in texts(page, "cause"))
    assert causes.count("記録票も作成します") == 1
    assert [key for key in keys if keys.count(key) > 1 and key != "period"] == []  # an outsourcing needs an end
    source, added = last.context["proposal"].records()
    assert (kind_of(added).code, added.partner_name, added.activity) == (called, source.partner_name, source.activity)
    assert (last.context["obstacle"], last.context["checks"].left_out) == (None, [])


class TestACloudService:
    _rows, sheets = shared(cloud_service, scope="class")

    def test_a_shared_answer_names_the_other_cell_and_can_be_kept_from_it(self, client, sheets):
        contract, linkage = sheets
        clerk_of(client, contract.proposal.department)
        page = client.get(page_url(contract))
        (shared_answers,) = texts(page, "shared-answers")
        assert (page.text.count("反映します"), "電算結合記録票にも反映します" in shared_answers) == (1, True)
        assert "反映先：電算結合記録票の「電算結合の目的」" in shared_answers
        assert "外部委託記録票の「取り扱う個人情報」" in texts(client.get(page_url(linkage)), "shared-answers")[0]
        assert "システムを使わない" not in client.get(page_url(contract)).text
        assert "受け取る項目は、電算結合記録票で変更してください" in client.get(page_url(contract)).text
        send(client, contract, items="住所", volume="約9人", handover="line", alone="items")
        linkage.refresh_from_db()
        assert (linkage.provided_items, linkage.volume) == ("氏名", "約9人")

    def test_the_later_sheet_fills_the_earlier_one_where_its_page_says_so(self, sheets):
        contract, linkage = sheets
        page = {"questions": [questions()["purpose"]], "values": {"purpose": "経費の削減"}, "answers": {}}
        answer_questions(linkage, **page, lock=linkage.lock, actor=linkage.proposal.written_by, fills_earlier=True)
        contract.refresh_from_db()
        assert contract.purpose == "経費の削減"

    def test_a_linkage_ends_with_its_contract_only_while_the_clerk_says_so(self, client, sheets):
        contract, linkage = sheets
        clerk_of(client, contract.proposal.department)

        def last_day():
            linkage.refresh_from_db()
            return linkage.linked_until.text

        assert last_day() == ""
        send(client, contract, **TERMS, linkage_end="with_contract")
        assert last_day() == "R30.3.31"
        send(client, contract, **PARTNER | {"period_to": "R31.3.31"})
        assert last_day() == "R31.3.31"
        send(client, contract, **TERMS, linkage_end="open")
        assert last_day() == ""


def test_the_term_is_asked_without_a_last_day(client):
    contract = made.the_record(made.draft(OUTSOURCING, period_from="", period_to="", continues_from="R29.4.1"))
    clerk_of(client, contract.proposal.department)
    assert not html.fromstring(client.get(page_url(contract)).text).xpath("//*[@hidden]//*[@name='term']")
    assert send(client, contract, **TERMS, term="one_year").status_code == 303
    assert contract.answers["term"] == ["one_year"]


def test_a_sheet_that_is_added_by_hand_is_offered_the_partner_and_the_first_day(client):
    contract = start(client, "outsourcing").context["asked"].record
    send(client, contract, **PARTNER)
    proposal = contract.proposal
    (linkage,) = add_records(proposal, kind=LINKAGE, activities=[], actor=proposal.written_by)
    form = client.get(page_url(linkage)).context["form"]
    offered = [form[name].value() for name in ("partner_name", "linked_on", "linked_until")]
    assert offered == ["見本株式会社", "R29.4.1", ""]


@pytest.mark.parametrize(
    ("kind", "cause", "contrary"),
    [("linkage", {"cloud": "yes"}, {"erasure": "nothing_kept"}), ("outsourcing", CLOUD, {"logs": "no_system"})],
)
def test_a_choice_that_another_answer_on_the_page_rules_out_is_refused(client, kind, cause, contrary):
    record = start(client, kind).context["asked"].record
    assert send(client, record, **cause, **contrary, then="").context["form"].errors.keys() >= contrary.keys()
    assert send(client, record, **contrary, then="").context["form"].errors.keys().isdisjoint(contrary)


def test_a_duplicate_is_named_once_as_soon_as_the_partner_is_known(client):
    contract = start(client, "outsourcing", "linkage").context["asked"].record
    same = {"activity_number": contract.activity_number, "activity_name": contract.activity_name}
    same |= {"department": contract.proposal.department, "partner_name": "見本㈱", "activity": contract.activity}
    made.decided(LINKAGE, **same)  # the draft's checks name this one, and ask how it differs
    under_way = made.draft(OUTSOURCING, **same)

    def messages_after(name):
        typed = PARTNER | {"partner_name": name, "partner_change": "respelt"}
        page = client.get(send(client, contract, **typed)["Location"])
        warnings = [message for message in page.context["messages"] if message.level_tag == "warning"]
        return [set(html.fromstring(str(message)).xpath("//a/@href")) for message in warnings]

    assert messages_after("別の会社") == []
    assert messages_after("見本株式会社") == [{under_way.get_absolute_url()}]
    assert messages_after("見本株式会社") == []
