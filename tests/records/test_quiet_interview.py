"""The interview asks only what the case needs, and offers the usual answers in plain view."""

import pytest
from django.urls import reverse
from lxml import html

from registry.records.filings.links import question_url
from registry.records.interview.question_definitions import page_url
from registry.records.models import ActGround
from registry.records.review.checks.running import check_file
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from tests.interviews import served
from tests.records import factories as made
from tests.records.test_interview import clerk_of, send

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]


def drafted(client, kind, **values):
    record = made.the_record(made.draft(kind, **values))
    clerk_of(client, record.proposal.department)
    return record


def check_page(client, record):
    return html.fromstring(client.get(reverse("request_approval", args=[record.proposal_id])).text)


@pytest.mark.parametrize("items", ["氏名、病歴", "氏名、所得、取引明細、備考"])
def test_after_not_included_no_sensitive_item_is_asked_about(client, items):
    record = drafted(client, LINKAGE, provided_items=items, received_items="なし", **made.CONFIRMED)
    assert html.fromstring(client.get(page_url(record)).text).xpath("//*[@class='cause']/text()") == []
    send(client, record, then="next", cloud="no", volume="約300人")
    assert "配慮を要する項目" not in check_page(client, record).text_content()


def test_a_sensitive_item_that_a_change_brings_in_is_asked_how_it_is_handled():
    record = made.the_record(made.migrated(OUTSOURCING))
    change = made.change_of(record, items="氏名、病歴", sensitive_data="yes")
    assert "配慮を要する項目" in [answer.label for answer in check_file(change).newly_unconfirmed]


def test_optional_questions_that_were_left_open_are_one_line(client):
    record = drafted(client, OUTSOURCING, protection="", **made.CONFIRMED)
    assert send(client, record, then="next", handover="paper", site="partner", volume="約300人").status_code == 303
    page = check_page(client, record)
    assert len(check_file(record.proposal).left_open) >= 7
    assert page.xpath("//aside//*[contains(text(), '未確認')][not(ancestor::details[@class='more'])]") == []


@pytest.mark.parametrize(
    ("items", "stored", "refused"),
    [
        ("氏名", made.CONFIRMED, set()),
        ("氏名", {"sensitive_data": "yes", "number_data": "none"}, {"sensitive_data"}),
        ("氏名（病歴を含む）", made.CONFIRMED, {"sensitive_data", "number_data"}),
    ],
)
def test_removing_an_item_asks_again_only_what_it_can_change(client, items, stored, refused):
    record = drafted(client, OUTSOURCING, items="氏名、住所", **stored)
    url = question_url(record, cell="items")
    response = client.post(url, served(client.get(url)) | {"items": items})
    assert (set(response.context["form"].errors) if response.status_code == 422 else set()) == refused
    record.refresh_from_db()
    assert (record.items == items, record.sensitive_data) == (not refused, stored["sensitive_data"])


@pytest.mark.parametrize("kind", [OUT_OF_PURPOSE, OUTSOURCING, PROVISION], ids=lambda kind: kind.code)
def test_a_period_and_its_alternative_stand_side_by_side_and_neither_is_required(client, kind):
    page = client.get(page_url(drafted(client, kind, continues_from="", period_from="", period_to="")))
    assert [page.context["form"][name].need for name in ("period_from", "period_to", "continues_from")] == [""] * 3
    assert html.fromstring(page.text).xpath("//*[@name='continues_from'][not(ancestor::details)]")


def test_a_choice_says_that_it_adds_a_sheet(client):
    form = client.get(page_url(drafted(client, LINKAGE))).context["form"]
    assert "「保存する」の場合は、外部委託記録票も作成します。" in form["cloud"].help_text


@pytest.mark.parametrize(("kind", "other"), [(OUT_OF_PURPOSE, "act_public_body"), (PROVISION, "act_internal")])
def test_the_grounds_of_article_69_come_in_its_order_with_an_example_each(client, kind, other):
    page = client.get(page_url(drafted(client, kind, **made.UNDER_THE_ACT[kind.code])))
    boxes = html.fromstring(page.text).xpath("//input[@name='grounds'][starts-with(@value, 'act_')]")
    assert [box.get("value") for box in boxes] == [code for code in ActGround.values if code != other]
    assert all(box.getparent().getnext().text.startswith("例：") for box in boxes)


def test_a_message_names_a_contract_by_its_title(client):
    record = drafted(client, OUTSOURCING, subject="封入委託", purpose="")
    assert "外部委託記録票「封入委託」の" in check_page(client, record).text_content()


def test_a_contract_without_a_system_settles_logs_and_outages_and_prints_nothing_of_them(client):
    record = drafted(client, OUTSOURCING, work="システムに入力する帳票の運搬", protection="")
    assert client.get(page_url(record)).text.count('value="no_system"') == 2
    send(client, record, contact="none", erasure="nothing_kept", logs="no_system", outage="no_system")
    assert record.protection.splitlines() == [
        "相手方の従事者は、個人情報を閲覧しない。",
        "相手方には、個人情報を保存しない。",
    ]
    assert {"K2", "K6"} <= check_file(record.proposal).reading.settled
