"""Pages of the demo ward whose words and status the test client can show; tests/e2e has those that need a browser."""

from functools import cache

import pytest
from django.urls import reverse
from lxml import html

from nerima_core.common import municipality
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.demo import DEMO_PASSWORD
from nerima_core.organization.permissions import RULES
from registry.records.models import Paper
from tests.client import Client
from tests.e2e import pages
from tests.e2e.drafts import FILLED, collection_draft, person
from tests.e2e.filing import COLLECTION_TITLE
from tests.ending import end_transaction
from tests.wards import standing_ward
from tests.web.page_costs import open_page

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("_ward")]

BUSINESS = "軽自動車税に関する業務"


@pytest.fixture(scope="module")
def _ward(django_db_setup, django_db_blocker):
    with standing_ward("nerima", django_db_blocker):
        yield


def signed_in(username):
    client = Client()
    client.force_login(person(username))
    return client


def texts(answer, path):
    """The words of each element at this XPath."""
    return [" ".join(part.text_content().split()) for part in html.fromstring(answer.text).xpath(path)]


def of_class(name):
    return f"//main//*[contains(concat(' ', @class, ' '), ' {name} ')]"


def test_every_page_of_the_resolver_is_opened_in_the_browser_or_excused_with_a_reason():
    opened = {page.name for page in pages.everything()}
    assert opened | pages.EXCUSED.keys() == pages.names_of_the_resolver()
    assert not opened & pages.EXCUSED.keys()


@pytest.mark.sweep
def test_every_page_is_cheap_writes_nothing_and_says_once_why_a_step_is_final():
    """One test, because the rows behind the pages take long to make."""
    said, costs, client_of = {}, [], cache(lambda name: signed_in(name) if name else Client())
    for part in pages.PARTS:  # each is opened before the next one moves its rows on
        listed = list(part())
        end_transaction()
        for page in listed:
            answer, faults = open_page(client_of(page.username), page)
            costs += faults
            end_transaction()
            if page.name in RULES and (reason := RULES[page.name].final) and page.name not in said:
                assert answer.status_code == 200, page
                if page.name == "issue_statement" and (answer.context["missing"] or answer.context["unready_account"]):
                    continue  # it offers no issuing yet
                notes = texts(answer, of_class("note-warn"))
                said[page.name] = notes.count(f"この操作は取り消せません。{reason}")
    assert {"erase_request", "convene_meeting", "publish_batch"} <= set(said)
    assert said == dict.fromkeys(said, 1)
    assert not costs, "\n".join(costs)


def test_an_unfinished_file_does_not_leave_the_department():
    record = collection_draft([BUSINESS])
    answer = signed_in("shuno-tanto").get(f"/proposals/{record.proposal_id}/request_approval/")
    (refusal,) = texts(answer, of_class("note-err"))
    assert f"「{BUSINESS}」の「電算結合の目的」" in refusal
    assert texts(answer, of_class("btn-p")) == ["記録票を修正"]


def test_the_step_shows_what_the_checks_found_and_warnings_stop_nobody():
    clerk, address = signed_in("shuno-tanto"), f"/proposals/{collection_draft(**FILLED).proposal_id}/request_approval/"
    answer = clerk.get(address)
    assert "注意" in "".join(texts(answer, "//*[@id='checks']/summary"))
    (form,) = html.fromstring(answer.text).xpath("//main//form[.//button[contains(., '承認依頼')]]")
    sent = clerk.post(address, dict(form.form_values()))
    assert "課長に承認を依頼しました。" in clerk.get(sent["Location"]).text


def test_the_office_reads_the_checks_without_a_form():
    paper = Paper.objects.filter(layout_code="paper-linkage").exclude(proposal__status="draft").first()
    answer = signed_in("kokai-tanto").get(f"/proposals/{paper.proposal_id}/checks/")
    assert any("提出前の点検" in heading for heading in texts(answer, "//h1|//h2|//h3"))
    assert texts(answer, "//textarea") == []


def test_another_departments_draft_does_not_exist_for_a_clerk():
    record = collection_draft([BUSINESS], **FILLED)
    proposal = f"/proposals/{record.proposal_id}/"
    sheet = f"/records/linkage/{record.pk}/"
    addresses = [proposal, f"{proposal}history/", f"{proposal}edit/", f"{proposal}records/new/"]
    addresses += [f"{sheet}edit/", f"{sheet}sheet.pdf", f"/linkages/{record.pk}/", f"{proposal}request_approval/"]
    clerk = signed_in("hoiku-tanto")
    for address in addresses:
        answer = clerk.get(address)
        assert answer.status_code == 404, address
        assert "見つかりません" in texts(answer, "//h1")[0]
    listed = clerk.get("/proposals/")
    assert texts(listed, "//table//a") != []
    assert not [link for link in texts(listed, "//a") if COLLECTION_TITLE in link]


def test_only_the_demo_suggests_accounts_on_its_sign_in_page(client, settings):
    municipality.current()
    page = client.get(reverse("login")).text
    suggested = html.fromstring(page).xpath("//tbody/tr/td[2]//text()")
    assert suggested == ["kokai-tanto", "shuno-tanto", "shingikai", "kansa"]
    assert DEMO_PASSWORD in page

    settings.REFUSE_UNSAFE_START = True
    assert DEMO_PASSWORD not in client.get(reverse("login")).text

    settings.REFUSE_UNSAFE_START = False
    person("kansa").store_as(SYSTEM, action="edit_organization", name="練馬　花子")
    assert DEMO_PASSWORD not in client.get(reverse("login")).text
