"""請求者を示す言葉: no third party reads who asks unless somebody has said why the words found are none."""

from functools import partial

import pytest
from django.urls import reverse

from disclosures.letters.naming import telling
from disclosures.models import LetterKind
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.errors import DomainError
from nerima_core.organization.models import Role
from tests.disclosures.dump import whole_database
from tests.disclosures.letters import drafted, edited, issued, on_the_way, ward
from tests.incidents.pages import boxes, signed_in
from tests.wards import shared

WHO = {
    "name": "髙山　花子", "kana": "タカヤマ　ハナコ", "address": "練馬区豊玉北九丁目99番99号　見本荘",
    "principal_name": "", "principal_address": "",
}  # fmt: skip


@pytest.mark.parametrize(
    ("text", "word"),
    [
        ("髙山　花子の面談記録", "髙山　花子"), ("高山花子の面談記録", "髙山　花子"), ("高山・花子", "髙山　花子"),
        ("高山さんの面談記録", "髙山"), ("たかやまはなこ", "タカヤマ　ハナコ"),
        ("豊玉北９－９９－９９の家屋調査票", WHO["address"]),
        ("豊玉北9丁目99番地の99", WHO["address"]), ("豊玉北九丁目の記録", None),
        ("花子", None), ("豊玉北保育園の記録", None), ("練馬区　情報公開課", None), ("", None),
    ],
)  # fmt: skip
def test_a_name_and_a_house_are_found_however_they_are_written(text, word):
    assert [one.word for one in telling([("題名", text)], WHO)] == ([word] if word else [])


@pytest.mark.parametrize(
    ("name", "text", "is_found"),
    [("林　太郎", "林業の記録", False), ("佐々木一郎", "佐々木の記録", True), ("林　太郎", "林太郎の記録", True)],
)
def test_a_family_name_of_one_character_is_looked_for_with_the_rest(name, text, is_found):
    assert bool(telling([("題名", text)], WHO | {"name": name})) is is_found


def naming_letter():
    """A letter that asks somebody about 「見本　花子の面談記録」, which 見本 花子 wants to see."""
    ward()
    letter = drafted(on_the_way(LetterKind.THIRD_PARTY), LetterKind.THIRD_PARTY)
    return edited(letter, information="見本　花子の面談記録")


def left_as_dated(letter):
    return {"issuing": "left", "sent_on": letter.paper_day, "means": "letter"}


class TestALetterThatNamesWhoAsks:
    _letter, letter = shared(naming_letter, scope="class")
    _office, office = shared(partial(signed_in, Role.OFFICE), scope="class")

    def test_the_page_names_the_words_and_sends_nothing_without_a_tick_and_its_reason(self, letter, office):
        url = reverse("issue_letter", args=[letter.case_id, letter.pk])
        for page in (url, letter.get_absolute_url()):
            assert "「見本　花子」は、請求者の氏名または住所と同じ語句です" in office.get(page).content.decode()
        typed = boxes(office, url) | left_as_dated(letter)
        reason = "同姓同名の別の人であることを、所管課に確かめた。"
        for given, words in [
            ({}, "「上記の語句は、請求者を示すものではない」にチェックを入れてください。"),
            ({"is_harmless": "on"}, "判断の理由を入力してください。"),
            (
                {"is_harmless": "on", "harmless": "見本さんとは別の人"},
                "請求者の氏名や住所と同じ語句は、理由に入力できません",
            ),
        ]:
            answer = office.post(url, typed | {"is_harmless": ""} | given)
            assert (answer.status_code, words in answer.content.decode()) == (422, True)
        letter.refresh_from_db()
        assert letter.status == PaperStatus.DRAFT
        assert office.post(url, typed | {"is_harmless": "on", "harmless": reason}).status_code == 303
        letter.refresh_from_db()
        assert letter.status == PaperStatus.ISSUED
        assert letter.history.first().history_change_reason == reason
        assert "見本　花子" not in whole_database()

    def test_once_the_name_is_taken_out_nothing_more_is_asked(self, letter, office):
        with pytest.raises(DomainError, match="記録されている情報の内容"):
            issued(letter, harmless="")
        url = reverse("edit_letter", args=[letter.case_id, letter.pk])
        office.post(url, boxes(office, url) | {"text_information": "面談の記録"})
        url = reverse("issue_letter", args=[letter.case_id, letter.pk])
        assert set(boxes(office, url)) == {"lock", "issuing"}
        assert office.post(url, boxes(office, url) | left_as_dated(letter)).status_code == 303
        assert letter.history.filter(action="issue_letter").get().history_change_reason == "通知書等の発出"
