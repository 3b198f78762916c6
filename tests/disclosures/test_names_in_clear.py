"""氏名のない記録: what is kept in clear beside a request does not say who asked."""

from datetime import date
from urllib.parse import urlencode

import pytest
from django.core.exceptions import ValidationError
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from disclosures.cases.services.entries import remove_row
from disclosures.cases.services.erasing import erase_request
from disclosures.models import Look, RecipientNotice
from disclosures.requesters.services.names import left_in_trail, names_somebody, pattern_of, refuse_names
from disclosures.requesters.services.people import look_at_requester, unlock_requester
from nerima_core.history import verification
from nerima_core.history.links import Link
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, SavedList
from nerima_core.organization.saved_lists import save_list
from oversight.audits.trail import indexing
from tests.disclosures.dump import whole_database
from tests.disclosures.factories import PERSON, received
from tests.disclosures.standing import closed, decided, row_of
from tests.disclosures.steps import heard
from tests.ending import end_transaction
from tests.incidents.pages import signed_in
from tests.organization.factories import person
from tests.writes import rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.quick]
TAKAHASHI = {
    "name": "髙橋 龍之介", "kana": "タカハシ リュウノスケ", "address": "東京都練馬区豊玉北六丁目12番1号",
    "phone": "03-3993-1234",
}  # fmt: skip


@pytest.mark.parametrize(
    "text",
    [
        "見本花子へ電話",
        "見本 さんへ電話",
        "花子様あて",
        "練馬区豊玉北九丁目99番99号へ発送",
        "０３－００００－００００へ連絡",
    ],
)
def test_a_name_an_address_and_a_number_are_refused(text):
    with pytest.raises(ValidationError, match="入力しないで"):
        refuse_names(received(), purpose=text)


@pytest.mark.parametrize("text", ["電話での連絡", "見本の様式を確認", "練馬区役所で受渡し", ""])
def test_other_words_are_taken(text):
    refuse_names(received(), purpose=text)


def test_no_reason_of_a_step_holds_the_name():
    case = received()
    third = heard(case, answers=False)
    with pytest.raises(ValidationError):
        look_at_requester(case, purpose=PERSON["name"], actor=person(Role.OFFICE))
    with pytest.raises(ValidationError):
        unlock_requester(case, reason=f"{PERSON['name']}の件", actor=person(Role.AUDITOR))
    with pytest.raises(ValidationError):
        remove_row(third, action="remove_third_party", reason=f"{PERSON['name']}の依頼", actor=SYSTEM)
    assert not case.looks.exists()


@pytest.mark.parametrize(
    ("who", "named", "harmless"),
    [
        (
            TAKAHASHI,
            "髙橋（タカハシ）龍之介|姓：髙橋 名：龍之介|髙橋先生から電話|龍之介の母|たかはしから電話|ﾀｶﾊｼの件|"
            "3993-1234|３９９３ー１２３４|三九九三－一二三四|豊玉北六丁目十二番一号|豊玉北六の一二の一へ送付",
            "高橋病院|豊玉北六丁目の施設|6練総情第1234号",
        ),
        ({"name": "髙橋龍之介", "kana": "ヤマシタリュウノスケ"}, "髙橋の母|子は龍之介", "確認した結果"),
        ({"name": "林 実"}, "姓：林 名：実|林から電話|林先生", "森林の実態|林業"),
        ({"name": "関 進", "principal_name": "原 ゆり子"}, "関の母|原より|ゆり子の件", "原本に関する手続を進める"),
        ({"name": "中野 一郎", "address": "三原台一の二十の三"}, "中野から電話|三原台1-20-3", "中野区から移送|三原台"),
        ({"name": "株式会社 架空商事"}, "架空商事へ連絡", "株式会社 別商事"),
        ({"name": "John Smith"}, "Mr. SMITHの件", "Smithsonian"),
    ],
)
def test_a_part_of_a_name_counts_as_a_word_of_its_own(who, named, harmless):
    pattern = pattern_of(received(person=who))
    assert "|".join(text for text in f"{named}|{harmless}".split("|") if names_somebody(pattern, text)) == named


def erased(case):
    end_transaction()
    return erase_request(closed(decided(case)), on=date(2031, 4, 1), actor=SYSTEM).erasure


@pytest.mark.both_engines
def test_purposes_and_saved_searches_end_with_the_request():
    case, other, clerk = received(person=TAKAHASHI), received(), person(Role.OFFICE)
    look_at_requester(case, purpose="龍之介の母", actor=clerk)
    unlock_requester(case, reason="姓：髙橋 名：龍之介", actor=person(Role.AUDITOR))
    look_at_requester(other, purpose="髙橋龍之介さんの請求と照合", actor=clerk)
    for number, words in enumerate(("髙橋", "龍之介 収納課", "高橋病院")):
        save_list(clerk, path="/", query=urlencode({"q": words}), name=str(number))
    auditor, page = signed_in(Role.AUDITOR), reverse("look_list")
    assert len(auditor.get(page, {"q": "龍之介"}).context["rows"]) == 3
    assert erased(case).remains == ""
    end_transaction()
    indexing.rebuild()
    assert ("龍之介" in whole_database(), [row.name for row in SavedList.objects.all()]) == (False, ["2"])
    assert [row.case for row in auditor.get(page, {"q": "龍之介"}).context["rows"]] == [other]
    assert len(auditor.get(page, {"what": "names"}).context["rows"]) == 3
    assert list(verification.verify()) == []


@pytest.mark.both_engines
def test_the_record_says_what_stays_in_the_request_and_anywhere_else_in_the_trail(monkeypatch):
    case = received(person=TAKAHASHI)
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(Look, "sealing_key", None)
        look_at_requester(case, purpose="髙橋来庁", actor=SYSTEM)
    row_of(received(), RecipientNotice, name="高橋 竜之介（03-3993-1234）")
    assert len(signed_in(Role.AUDITOR).get(reverse("look_list"), {"q": "来庁"}).context["rows"]) == 1
    own, elsewhere = erased(case).remains.split("。")
    assert own.startswith("「目的」に入力された氏名等は")
    assert elsewhere.startswith("請求者等の氏名、電話番号と一致する記載が、履歴")


def test_an_erasure_reads_no_earlier_link_inside_its_transaction():
    case = closed()
    end_transaction()
    last = Link.objects.latest("sequence").sequence
    with CaptureQueriesContext(connection) as captured:
        erase_request(case, on=date(2031, 4, 1), actor=SYSTEM)
    queries = [query["sql"] for query in captured]
    begin = next(index for index, sql in enumerate(queries) if sql.startswith("SAVEPOINT"))
    (reading,) = [sql for sql in queries[begin:] if '"history_link"."content"' in sql]
    assert f'"sequence" > {last} ' in reading


def test_what_was_read_of_the_trail_follows_new_links_and_a_restored_trail():
    case = received(person=TAKAHASHI)
    other = received()
    end_transaction()
    assert left_in_trail(case) == []
    for text, found in (("高橋 竜之介", ["氏名"]), ("連絡先 03-3993-1234", ["電話番号"])):
        with rolled_back(text):
            row_of(other, RecipientNotice, name=text)
            end_transaction()
            assert left_in_trail(case) == found
