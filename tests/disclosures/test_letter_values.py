"""A letter's days, hours and amounts: named in its layout, stored with it, and never changed unnoticed."""

import json
from datetime import date

import pytest
from django.urls import reverse

from disclosures import upgrading
from disclosures.decisions.services.documents import Found
from disclosures.execution import sheets
from disclosures.execution.handover_plans import HandoverPlan
from disclosures.letters import values
from disclosures.letters.letter_warnings import warnings_of
from disclosures.letters.notified_values import notified_values_of
from disclosures.letters.services.drafts import redraft_letter
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.validation import validation_errors
from disclosures.models import FeeSchedule, LetterKind
from nerima_core.dispatches import kinds
from nerima_core.dispatches.services.approvals import ApprovalState, submit_paper
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.printing import sheets as printed
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.prose.placeholders import TO_FILL
from tests.disclosures.factories import received, reference
from tests.disclosures.letters import drafted, edited, issued, text, ward
from tests.disclosures.standing import again
from tests.disclosures.steps import ON, TITLE, decided, documented, heard, notified
from tests.disclosures.test_law_requests import page as paper_of
from tests.disclosures.test_letter_checks import BLANKS, typed, url
from tests.dispatches import desk
from tests.dispatches.desk import read_and_approve
from tests.incidents.pages import boxes, signed_in
from tests.wards import shared
from tests.writes import nothing_written, rolled_back

pytestmark = pytest.mark.django_db
POSTAGE = "送付に要する費用　{postage}円"
STAMPS = f"送付に要する費用　切手{TO_FILL}円分"


def _office():
    ward()
    reference(FeeSchedule, sheet_cost=10, payment="窓口で納付")
    return signed_in(Role.OFFICE)


_rows, office = shared(_office)


def shared_texts():
    return SheetLayout.objects.get(code="letter-texts", valid_to=None)


def offer():
    return shared_texts().wording["texts"]["execution"]


def store_offer(text):
    """As an earlier release has stored the office's edit."""
    layout = shared_texts()
    layout.wording["texts"]["execution"] = text
    layout.save_as(SYSTEM, action="edit_reference")


def without_names(text):
    for name in ("first_day", "last_day", "opens", "closes", "preparation_days", "postage", "online_days"):
        text = text.replace(f"{{{name}}}", TO_FILL)
    return text


def notice(office, method="sending"):
    """The filled notice of twelve sheets."""
    case = documented(received(values={"wished_method": method}), Found(TITLE, 12))
    decided(case).store_as(SYSTEM, action="load_demo", is_as_wished=True)
    letter = drafted(again(case))
    page = f"{url('edit_letter', letter)}?then=issue"
    assert office.post(page, boxes(office, page) | typed([*BLANKS[:5], "110"])).status_code == 303
    return edited(letter)


def send(office, letter, **fields):
    page = url("edit_letter", letter)
    response = office.post(page, boxes(office, page) | fields)
    letter.refresh_from_db()
    return response


def cautions(letter):
    return "".join(warnings_of(letter, decrypt_letter(letter)))


def as_of_an_earlier_release(letter):
    words = {name: part for name, part in decrypt_letter(letter).items() if name not in (values.VALUES, values.LINES)}
    letter.seal(words=json.dumps(words))
    return letter.save_as(SYSTEM, action="edit_letter")


@pytest.mark.parametrize("is_upgraded", [True, False], ids=["before the upgrade", "on the layout's page"])
def test_stamps_in_place_of_postage_still_ask_for_230_yen(office, is_upgraded):
    stamps = offer().replace(POSTAGE, STAMPS)
    if is_upgraded:
        store_offer(without_names(stamps))
        upgrading.name_layout_blanks()
        with nothing_written():
            upgrading.name_layout_blanks()
    else:
        page = reverse("edit_layout", args=["letter-texts"])
        edit = {"part-texts-execution": stamps, "valid_from": "2023-04-01"}
        assert office.post(page, boxes(office, page) | edit).status_code == 303
    assert offer() == stamps.replace(STAMPS, "送付に要する費用　切手{postage}円分")
    letter = issued(notice(office))
    assert "切手110円分" in text(letter, "execution")
    slip = printed.get(sheets.NOTICE).values(again(letter.case).outcomes.get())
    assert (slip["copy_cost"], slip["postage"], slip["amount"]) == ("120円", "110円", "230円")


def test_the_office_is_shown_what_could_not_be_named_and_its_letters_ask_for_the_value(office):
    usual = offer()
    for wording, said in ((f"送付に要する費用　{TO_FILL}の切手", "{postage}"), ("送付に要する費用　110円", "「110」")):
        store_offer(without_names(usual.replace(POSTAGE, wording)))
        upgrading.name_layout_blanks()
        assert offer() == usual.replace(POSTAGE, wording)
        assert said in "".join(upgrading.layout_warnings())
        assert said in office.get(reverse("edit_layout", args=["letter-texts"])).text
    letter = notice(office)
    assert "「送付に要する費用（円）」が未登録" in cautions(letter)
    assert "本文に「140円」がありません" in send(office, letter, value_postage="140").text
    send(office, letter, value_postage="110")
    assert (notified_values_of(letter).postage, cautions(letter)) == (110, "")


def test_a_value_that_is_changed_in_the_text_is_shown_or_asked_for(office):
    letter = notice(office)
    assert cautions(letter) == ""
    for old, new, postage, said in [
        ("110円", "１４０円", 140, "送付に要する費用（円）は140として扱います"),
        ("送付に要する費用　110円", "郵送料は110円です", 110, "は110として扱います"),
        ("110円", "切手140円分", None, "が未登録"),
        ("110円", "実費", None, "が未登録"),
        ("・場所", "・駐車場はありません。\n・場所", 110, ""),
        ("・場所", "・郵送料は１，１８０円です。\n・場所", 110, "書き加えた「1,180円」"),
        ("・場所", "・7月20日までにお越しください。\n・場所", 110, "書き加えた「令和6年7月20日」"),
        ("・場所", "・7月31日までに切手110円分をお送りください。\n・場所", 110, ""),
    ]:
        with rolled_back():
            changed = edited(letter, execution=text(letter, "execution").replace(old, new))
            assert notified_values_of(changed).postage == postage, new
            assert said in cautions(changed) if said else not cautions(changed), new
            again_drafted = redraft_letter(changed, actor=SYSTEM)
            assert (notified_values_of(again_drafted).postage, said in cautions(again_drafted)) == (postage, True), new
    send(office, letter, text_execution=text(letter, "execution").replace("110円", "切手140円分"), value_postage="140")
    assert send(office, letter, value_postage="百").status_code == 422
    send(office, letter, value_postage="1180", value_last_day="8/30")
    assert all(words in text(letter, "execution") for words in ("切手1,180円分", "令和6年8月30日まで"))
    assert (notified_values_of(letter).postage, notified_values_of(letter).offered_days[1], cautions(letter)) == (
        1180,
        date(2024, 8, 30),
        "",
    )


def test_a_notice_begins_with_the_way_that_was_granted(office):
    letter = notice(office)
    send(office, letter, value_postage="140")
    said = "費用の合計260円を納付してください。納付を確認した後に、写しを送付します。"
    assert said in paper_of(letter).partition("実施できる方法")[0]
    assert (notified_values_of(letter).total, paper_of(letter).count("窓口で納付")) == (260, 1)
    assert "令和6年6月3日に受け付けた保有個人情報の開示請求について、" in paper_of(letter)
    unknown = edited(letter, execution=text(letter, "execution").replace("140円", "実費"))
    assert (notified_values_of(unknown).total, "260円" in paper_of(unknown)) == (None, False)
    letter = notice(office, "both")
    beginning = paper_of(letter).partition("実施できる方法")[0]
    assert [words in beginning for words in ("窓口へお越しください", "納付", "送付")] == [True, False, False]
    assert [paper_of(letter).count(words) for words in ("お持ち", "120円", "7月31日", "窓口で納付")] == [1, 1, 1, 1]
    assert (notified_values_of(letter).total, "））" in paper_of(letter)) == (None, False)


def test_a_new_draft_takes_the_values_into_a_reworded_layout(office):
    letter = notice(office)
    store_offer(offer().replace(POSTAGE, "郵送料は{postage}円"))
    letter = redraft_letter(letter, actor=SYSTEM)
    assert ("3日、郵送料は110円" in text(letter, "execution"), notified_values_of(letter).postage) == (True, 110)


def test_a_third_party_is_told_no_day_that_is_not_stored(office):
    case = received()
    heard(case)
    letter = edited(drafted(again(notified(case).case), LetterKind.THIRD_PARTY_TOLD, paper_day=ON))
    send(office, letter, text_execute_on="令和6年7月10日以降")
    assert [gap.field for gap in validation_errors(letter, decrypt_letter(letter))] == ["text_execute_on"]
    with rolled_back():
        assert notified_values_of(edited(letter, execute_on="R6.7.11")).execute_on == date(2024, 7, 11)
    send(office, letter, value_execute_on="7/10")
    assert (validation_errors(letter, decrypt_letter(letter)), notified_values_of(letter).execute_on) == (
        [],
        date(2024, 7, 10),
    )


def test_a_postage_that_an_earlier_letter_does_not_yield_is_asked_for(office):
    for wording, cost in (("110円", 230), ("切手110円分", None)):
        letter = notice(office)
        letter = edited(letter, execution=text(letter, "execution").replace("110円", wording))
        case = again(issued(as_of_an_earlier_release(letter)).case)
        plan = HandoverPlan(case.outcomes.get(), ON)
        assert (plan.cost, plan.offered_days) == (cost, [date(2024, 7, 1), date(2024, 7, 31)])
    assert "送付に要する費用が未登録です" in office.get(case.get_absolute_url()).text
    assert office.get(reverse("print_cost_notice", args=[case.pk, plan.outcome.pk])).status_code in (302, 303)


def test_naming_the_blanks_voids_no_approval(office):
    letter = as_of_an_earlier_release(notice(office))
    store_offer(without_names(offer().replace(POSTAGE, STAMPS)))
    desk.choose()
    people = desk.office()
    dispatch = submit_paper(letter.PAPER_KIND, letter, on=desk.TODAY, actor=people.clerk)
    read_and_approve(dispatch, on=desk.TODAY, actor=people.head)
    upgrading.name_layout_blanks()
    letter.refresh_from_db()
    assert (letter.stage, ApprovalState.of(kinds.of(dispatch), letter).is_void) == ("approved", False)
