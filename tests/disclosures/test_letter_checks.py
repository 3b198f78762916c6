"""What keeps a wrong letter from going out, and what a new draft keeps of the old one."""

import json
from datetime import date
from functools import partial

import pytest
from django.urls import reverse

from disclosures.letters import blanks
from disclosures.letters.letter_warnings import warnings_of
from disclosures.letters.services import drafts, errors
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.validation import validation_errors
from disclosures.models import Proves
from disclosures.requesters.services.people import Proof
from disclosures.requesters.services.representation import report_authority_loss, revoke_authority_loss
from nerima_core.dispatches.errors import NoLongerDraft
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.prose.placeholders import TO_FILL
from tests.disclosures.factories import RECEIVED_ON, proof_kind, received, requester_kind
from tests.disclosures.letters import LATER, drafted, edited, issued, text, ward
from tests.disclosures.standing import again
from tests.disclosures.steps import ON, decided, notified
from tests.disclosures.test_law_requests import won
from tests.disclosures.test_request_steps import next_step
from tests.incidents.pages import boxes, signed_in
from tests.wards import shared

pytestmark = pytest.mark.django_db
# For a letter of 令和6年6月25日.
BLANKS = ["R6.7.1", "７月３１日", "8:30", "午後５時", "３日", "1,100円"]
FILLED = ["令和6年7月1日から令和6年7月31日まで", "8時30分から17時まで", "日数　3日、送付に要する費用　1,100円\n"]


def _draft():
    ward()
    return drafted(decided(received()).case)


_letter, letter = shared(_draft)
_office, office = shared(partial(signed_in, Role.OFFICE))


def url(name, letter):
    return reverse(name, args=[letter.case_id, letter.pk])


def typed(values):
    return {f"blank_{number}": value for number, value in enumerate(values, 1)}


def reword(code, change):
    """As a layout that was stored before its texts were checked."""
    layout = SheetLayout.objects.as_of(ON).get(code=code)
    change(layout)
    layout.save_as(SYSTEM, action="load_demo")


def by_agent():
    proofs = [Proof(proof_kind(proves), RECEIVED_ON) for proves in (Proves.IDENTITY, Proves.AUTHORITY)]
    agent = {"requester_kind": requester_kind("任意代理人", is_representative=True)}
    return received(values=agent, person={"principal_name": "本人"}, proofs=proofs)


def test_no_step_leads_to_a_new_decision_after_a_ruling_once_authority_is_lost():
    case = won(notified(by_agent())).case
    assert next_step(case, LATER) == "裁決に基づく決定"
    report_authority_loss(case, reported_on=LATER, on=LATER, actor=SYSTEM)
    assert next_step(case, LATER) == "終了"


def test_no_decision_is_sent_to_a_representative_who_has_lost_authority(office):
    case = decided(by_agent()).case
    letter = edited(drafted(case, paper_day=ON))
    report_authority_loss(case, reported_on=LATER, on=LATER, actor=SYSTEM)
    with pytest.raises(NoLongerDraft, match="取りやめ"):
        issued(letter)
    assert url("issue_letter", letter) not in office.get(url("view_letter", letter)).text
    assert next_step(case, LATER) == "終了"
    with pytest.raises(DomainError, match="令第22条第5項"):
        drafted(case)
    revoke_authority_loss(case, reason="誤り", actor=SYSTEM)
    assert issued(drafted(again(case))).status == PaperStatus.ISSUED


def test_a_letter_without_a_title_gets_one_in_the_editor_before_it_goes_out(office):
    reword("letter-decision-full", lambda layout: setattr(layout, "title", "{principal}様に係る開示決定通知書"))
    letter = drafted(decided(received()).case)
    with pytest.raises(errors.Incomplete, match="標題"):
        issued(letter)
    for title in ("誤り", "開示決定通知書"):
        office.post(url("edit_letter", letter), boxes(office, url("edit_letter", letter)) | {"title": title})
    assert decrypt_letter(issued(letter))["title"] == "開示決定通知書"


def test_the_blanks_of_the_execution_take_usual_spellings_and_refuse_impossible_days_and_hours(office, letter):
    page = f"{url('edit_letter', letter)}?then=issue"
    sent = boxes(office, page) | typed(BLANKS)
    answer = office.post(page, sent | typed(["令和6年6月10日", "令和6年5月15日", "17", "9"]))
    assert (answer.status_code, list(answer.context["form"].errors)) == (422, ["blank_1", "blank_2", "blank_4"])
    assert 'value="令和6年5月15日"' in answer.text
    template, day = text(letter, "execution"), letter.paper_day
    wrong = [(0, "6月10日"), (0, "7月"), (0, "2月30日"), (1, "6/30"), (2, "25"), (3, "5"), (3, "8時半"), (4, "数日")]
    for place, value in [*wrong, (4, "-1"), (5, "1.5円"), (5, "9" * 200)]:
        assert list(blanks.read(template, [*BLANKS[:place], value, *BLANKS[place + 1 :]], day)[1]) == [place], value
    for value in ("1/8", "１月８日", "2025-01-08", "令和７年１月８日（水）", "令和7年1月8日から"):
        assert blanks.read(template, [value, *[""] * 5], date(2024, 12, 27))[0][0] == "令和7年1月8日", value
    assert office.post(page, sent).status_code == 303
    letter.refresh_from_db()
    assert [words for words in FILLED if words not in text(letter, "execution")] == []
    letter = edited(letter)
    assert validation_errors(letter, decrypt_letter(letter)) == []
    words = decrypt_letter(letter)
    blank = {"text": "準備に要する日数　3日、送付に要する費用　（記入してください）円"}
    sections = [one | blank if one["key"] == "execution" else one for one in words["sections"]]
    assert validation_errors(letter, words | {"sections": sections})[0].label.endswith("（送付に要する費用）")
    with pytest.raises(errors.Incomplete, match=r"実施できる日時（.+にしてください）"):
        issued(edited(letter, paper_day=date(2024, 7, 2)))


def test_a_rewritten_execution_is_checked_too(letter):
    letter = edited(letter)
    words = decrypt_letter(letter)
    assert list(warnings_of(letter, words)) == []
    (section,) = (one for one in words["sections"] if one["key"] == "execution")
    texts = {
        "・事務所で実施できる日　R6.7.31から７月１日まで": True,
        "・時間　１７時から9時30分まで": True,
        "・時間　午前9時から午後5時まで": False,
        "・ご希望（閲覧、令和6年6月10日）のとおりには実施できません。": False,
    }
    for section["text"], is_wrong in texts.items():
        assert bool(validation_errors(letter, words)) is is_wrong, section["text"]
    assert "場所" in "".join(warnings_of(letter, words))


def test_a_new_draft_keeps_what_was_typed_unless_the_facts_or_the_layout_have_changed_there(office, letter):
    page = f"{url('edit_letter', letter)}?then=issue"
    head = {"to_postcode": "176-0001", "seal": "公印省略", "to_name": "別名　様", "lead": "書き換えた前文です。"}
    sent = boxes(office, page) | typed(BLANKS) | head | {"text_contact": "窓口", "text_appeal": ""}
    assert office.post(page, sent).status_code == 303
    for _ in range(2):
        letter = drafts.redraft_letter(letter, actor=SYSTEM)
        assert head.items() <= decrypt_letter(letter).items()
        assert (text(letter, "contact"), "審査請求" in text(letter, "appeal")) == ("窓口", True)
        assert TO_FILL not in text(letter, "execution")

    def change(layout):
        layout.wording["texts"]["execution"] += "\n・駐車場はありません。"
        layout.wording["texts"]["contact"] = "新しい窓口"

    reword("letter-texts", change)
    for _ in ("with the digests of the drafted texts", "and without, as of an earlier release"):
        letter = drafts.redraft_letter(letter, actor=SYSTEM)
        assert [words for words in (*FILLED, "駐車場") if words not in text(letter, "execution")] == []
        words = decrypt_letter(letter)
        assert (text(letter, "contact"), words["to_postcode"], words["seal"]) == ("新しい窓口", "176-0001", "公印省略")
        letter.seal(words=json.dumps({name: value for name, value in words.items() if name != "drafted"}))
        letter.save_as(SYSTEM, action="edit_letter")
