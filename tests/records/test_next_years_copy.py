"""Next year's contract, begun as a copy: the old one is not renewed beside it, and the pages say what they do."""

import pytest
from django.urls import reverse
from lxml import html

from nerima_core.common.wareki import PartialDate
from nerima_core.organization.models import Role
from registry.records.importing.activity_lookup import ActivityReference
from registry.records.interview.question_definitions import questions
from registry.records.models import RenewalLine
from registry.records.models.renewals import table_url
from registry.records.sheets.kinds import OUTSOURCING
from tests.interviews import served
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.contracts import LAST, NEXT, contract
from tests.records.test_one_page import send, start_url
from tests.records.test_renewals import TABLE, table_of
from tests.registry.factories import registered_activity
from tests.writes import nothing_written

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]


@pytest.fixture
def old(client):
    department = made.section("保育課")
    client.force_login(person(Role.CLERK, department))
    version = registered_activity(department, number_as_printed="9004-06", items="氏名")
    business = ActivityReference(version.activity_id, version.name, "9004-06")
    return contract(department, "入力委託", business=business, end=PartialDate.of(LAST), partner_address="")


def copy_url(source):
    return start_url(copy=source.pk, beside=source.pk)


def test_the_copy_of_a_contract_that_awaits_its_renewal_asks_first(client, old):
    page = html.fromstring(client.get(start_url(copy=old.pk)).text)
    assert not page.xpath("//form[@id='questions']")
    renewal, beside = page.xpath("//ul[@class='panel lines']//a/@href")
    assert (renewal, client.get(renewal).status_code) == (table_url(old.owner), 200)
    assert served(client.get(reverse("find_procedures") + beside))["subject"] == ["入力委託"]
    lasting = contract(old.owner, "更新しない委託", contract_renewal="none")
    assert served(client.get(start_url(copy=lasting.pk)))["subject"] == ["更新しない委託"]


def test_renewing_all_leaves_a_contract_with_a_possible_successor_to_the_clerk(client, old):
    other = contract(old.owner, "別の業務の委託")
    send(client, copy_url(old), subject="次の委託", partner_name="見本パンチ", period_from=str(NEXT), then="pause")
    assert "同じ業務の新しい契約：次の委託（見本パンチ）" in client.get(TABLE).text
    table = table_of(client) | {"then": ""}
    with nothing_written():
        refused = client.post(TABLE, table)
    assert (refused.status_code, "その契約に引き継ぐ場合は「終了」" in refused.text) == (422, True)
    client.post(TABLE, table | {f"choice_{old.pk}": "end"})
    assert dict(RenewalLine.objects.values_list("record", "choice")) == {old.pk: "end", other.pk: "renew"}


def test_each_copied_value_and_no_other_has_its_source(client, old):
    page = client.get(copy_url(old))
    lines = html.fromstring(page.text).find_class("origin")
    marked = [line.getprevious().xpath(".//@name")[0] for line in lines]
    filled = {name for name, values in served(page).items() if any(values)}
    assert marked == ["activity", "subject", "purpose", "partner_name"]
    assert filled >= set(marked)


def test_a_paused_draft_is_in_view_on_a_home_that_has_other_work(client, old):
    for number in range(6):
        made.draft(OUTSOURCING, department=old.owner, subject=f"委託{number}")
    send(client, copy_url(old), title="中断した案件", then="pause")
    home = html.fromstring(client.get(reverse("home")).text)
    assert home.xpath("//a[contains(@href, 'resume')]")
    assert not home.xpath("//details[not(@open)]//a[contains(@href, 'resume')]")


def test_a_finding_at_a_cell_names_its_link_after_that_cell(client, old):
    business = {"activity_number": old.activity_number, "activity_name": old.activity_name}
    proposal = made.draft(OUTSOURCING, department=old.owner, items="氏名、口座番号", **business)
    page = html.fromstring(client.get(reverse("request_approval", args=[proposal.pk])).text)
    (link,) = page.xpath("//p[@class='at-cell'][contains(., '業務登録の記録項目にありません')]/a")
    assert (link.text, "業務登録" in link.text_content()) == ("この欄を修正", False)


@pytest.mark.parametrize(
    ("claim", "word"),
    [
        ("契約の終了時", "終了時"),
        ("終了後も", "終了後"),
        ("バックアップ", "バックアップ"),
        ("選定の条件", "選定"),
        ("直ちに区に報告", "直ちに"),
        ("処理を止めて", "止めて"),
        ("閲覧、入力", "閲覧"),
        ("従事者に", "従事者"),
        ("業務責任者が", "委託先の責任者"),
    ],
)
def test_a_choices_label_says_what_its_sentence_claims(claim, word):
    labels = [one.label for asked in questions().values() for one in asked.choices.values() if claim in one.sentence]
    assert labels
    assert [label for label in labels if word not in label] == []
