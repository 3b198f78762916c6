"""A request at the counter, by primary buttons from the office's home; afterwards nothing kept says who asked."""

import logging

import pytest
from django.core import mail
from playwright.sync_api import expect

from disclosures.models import DisclosureRequest
from tests.disclosures.dump import whole_database
from tests.disclosures.factories import SUBJECT
from tests.e2e import test_request_case as request
from tests.e2e.filing import downloaded, field, heading
from tests.e2e.leading import Walk
from tests.e2e.test_request_case import PERSON, TITLE, WITHHELD
from tests.printing.papers import fold, text_of

SECRETS = [*PERSON.values(), SUBJECT, TITLE, WITHHELD]


@pytest.mark.main_flow
def test_a_request_reaches_its_issued_letter_in_ten_pages_and_is_closed(ward, caplog):
    caplog.set_level(logging.INFO)
    office = ward.window("kokai-tanto")
    walk = Walk(office)
    walk.start("請求を受付")
    expect(field(office, "開示を受けた日")).to_be_hidden()
    field(office, "請求者の区分").select_option("任意代理人")
    expect(field(office, "本人の氏名")).to_be_visible()
    field(office, "請求者の区分").select_option("本人")
    expect(field(office, "本人の氏名")).to_be_hidden()
    request.fill_receipt(office)
    walk.next("受付")
    address, title = office.url, heading(office).inner_text()
    request.refer(office)
    request.answer(ward.window("suishin-tanto"), title, is_held=True)
    request.answer(ward.window("shuno-tanto"), title, is_held=False)
    office.reload()
    ward.picture(office, "office-request")
    request.decide_and_notify(office)
    assert walk.loads <= 10, walk.visited
    notice = fold(text_of(downloaded(office, office.get_by_role("link", name="PDF出力", exact=True))))
    assert all(fold(words) in notice for words in (PERSON["name"], PERSON["address"], TITLE, WITHHELD, "審査請求"))

    walk.next("対応の手順に戻る")
    request.hand_out(office)
    request.close(office)
    assert ward.window("hoiku-tanto").goto(address).status == 404

    ward.settle()
    case = DisclosureRequest.objects.latest("pk")
    assert (case.status, case.letters.get().status) == ("closed", "issued")
    assert case.withholdings.get().ground.code == "78-1-2"
    assert [row.is_held for row in case.referrals.order_by("pk")] == [True, False]
    told = {"database": whole_database(), "logs": caplog.text, "mails": str([one.message() for one in mail.outbox])}
    assert [(place, words) for place, text in told.items() for words in SECRETS if words in text] == []
