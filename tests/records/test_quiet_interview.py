"""The interview asks only what the case needs, and offers the usual answers in plain view."""

import pytest
from lxml import html

from registry.records.interview.question_definitions import page_url
from registry.records.review.checks.running import check_file
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING
from tests.records import factories as made
from tests.records.test_interview import clerk_of, send

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]


def drafted(client, kind, **values):
    record = made.the_record(made.draft(kind, **values))
    clerk_of(client, record.proposal.department)
    return record


def test_after_not_included_no_sensitive_item_is_asked_about(client):
    record = drafted(client, LINKAGE, provided_items="氏名、病歴", received_items="なし", sensitive_data="no")

    def causes():
        return html.fromstring(client.get(page_url(record)).text).xpath("//*[@class='cause']/text()")

    assert causes() == []
    made.edited(record, provided_items="氏名、病歴、備考")
    assert causes() == ["項目に「備考」があるため、確認します。"]
    record.refresh_from_db()
    made.edited(record, provided_items="氏名、病歴")
    send(client, record, restriction="restricted")
    assert "restriction" not in record.answers


def test_a_contract_without_a_system_settles_logs_and_outages_and_prints_nothing_of_them(client):
    record = drafted(client, OUTSOURCING, work="システムに入力する帳票の運搬", protection="")
    assert client.get(page_url(record)).text.count('value="no_system"') == 2
    send(client, record, contact="none", erasure="nothing_kept", logs="no_system", outage="no_system")
    assert record.protection.splitlines() == [
        "相手方の従事者は、個人情報を閲覧しない。",
        "相手方には、個人情報を保存しない。",
    ]
    assert {"K2", "K6"}.isdisjoint(result.rule.code for result in check_file(record.proposal).found)
