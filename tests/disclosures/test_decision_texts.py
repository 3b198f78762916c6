"""A decision is what the officer has chosen, and its letter says all that was typed for it, once."""

import pytest
from django.urls import reverse
from lxml import html

from disclosures.appeals.current_decision import DecryptedPart
from disclosures.appeals.services.course import file_appeal
from disclosures.appeals.services.hearing import redecide_appeal
from disclosures.decisions.services.deciding import Particulars
from disclosures.decisions.services.documents import Found, Held
from disclosures.decisions.services.revisions import revise_outcome
from disclosures.letters import fact_snapshots
from disclosures.letters.decision_texts import without_repeats
from disclosures.letters.paper_kind import LETTERS
from disclosures.letters.services.drafts import draft_letter
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.subjects import subjects_of
from disclosures.models import LetterKind, OutcomeKind, Phrase, Proves
from disclosures.redaction.forms import PartForm
from disclosures.requesters.services.people import Proof
from nerima_core.dispatches.layout_omissions import plain_text
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Role
from nerima_core.printing.prose.placeholders import TO_FILL
from tests.disclosures.factories import ground, proof_kind, received, reference, requester_kind
from tests.disclosures.letters import drafted, text
from tests.disclosures.pages import desk_form, title_keys
from tests.disclosures.standing import again
from tests.disclosures.steps import TITLE, all_titles, asked, documented, name_withheld, notified
from tests.disclosures.test_answer_page import document, part
from tests.disclosures.test_case_page import BLANKS, SUBMIT, answered_request, office, press
from tests.disclosures.test_law_requests import won
from tests.dispatches.desk import TODAY, browser
from tests.organization.factories import person
from tests.wards import shared

pytestmark = pytest.mark.django_db
ABSENT = {"absent_part": "令和3年度以前の交付申請書", "absent_reason": "保存期間の3年を経過し、廃棄したため。"}
HARM = "の生命、健康、生活または財産を害するおそれがあるため。"
CIRCUMSTANCE = "相談の経過から、心身の安定が損なわれると認められます。"
CHILD_ADDRESS = "見本市緑町4-5-6"
TELLING_TITLE = "相談記録（一時保護の検討）"
OPINION = "母子は避難中です。"


def _desk():
    desk = office()
    harm = ground("78-1-1", article="法第78条第1項第1号")
    desk.phrase = reference(Phrase, ground=harm, title="生命", text=f"開示請求者{HARM}\n事情　{TO_FILL}")
    desk.fathers = _fathers_request(desk.phrase)
    return desk


def _fathers_request(phrase):
    proofs = [Proof(proof_kind(), TODAY), Proof(proof_kind(Proves.AUTHORITY, name="戸籍謄本"), TODAY, TODAY)]
    values = {"requester_kind": requester_kind("法定代理人", is_representative=True)}
    child = {"principal_name": "見本　一郎", "principal_address": CHILD_ADDRESS}
    case = received(TODAY, values=values, person=child, proofs=proofs)
    (referral,) = asked(case, Department.objects.get(name="健康推進課"), on=TODAY, due_on=TODAY)
    answer = {"lock": referral.lock, "is_held": "yes", "opinion": OPINION}
    answer |= document(1, title=TELLING_TITLE, pages="47", has_withheld="yes")
    answer |= document(1, purpose="other", purpose_text="相談のため")
    answer |= part(1, 1, part="全部", ground=f"{phrase.ground_id}-{phrase.pk}", reason=CIRCUMSTANCE)
    holder = browser(person(Role.CLERK, referral.department))
    assert holder.post(reverse("answer_referral", args=[referral.pk]), answer).status_code == 303
    return again(case)


_rows, desk = shared(_desk)


def errors_of(response):
    return "".join(summary.text_content() for summary in html.fromstring(response.text).find_class("summary-errors"))


def issued_text(desk, case, **typed):
    for client, values in ((desk.clerk, SUBMIT | BLANKS | typed), (desk.head, {}), (desk.clerk, {})):
        response = press(client, case, **values)
        assert response.status_code == 303, errors_of(response)
    return plain_text(LETTERS.page(case.letters.issued().get(), {}))


def refusal(desk):
    return {"kind": "refused", "phrase": desk.phrase.pk, "reason": CIRCUMSTANCE}


def test_one_decision_discloses_one_part_withholds_another_and_says_that_a_third_is_not_held(desk):
    seal = Held(
        "司法書士の印影", "偽造に使われるおそれがあるため。", ground("78-1-3-a", article="法第78条第1項第3号イ")
    )
    client_name = Held("依頼者の氏名", "交付を依頼した私人が分かるため。", ground())
    case = answered_request(Found("戸籍の交付申請書", 1, [seal]), Found("住民票の交付申請書", 1, [client_name]))
    paper = issued_text(desk, case, kind="partial", **ABSENT)
    said = [seal.part, "第3号イ", client_name.part, "第1項第2号", "不存在", *ABSENT.values()]
    assert [words for words in said if paper.count(words) != 1] == []
    outcome = case.outcomes.get()
    assert (outcome.kind, again(case).status) == ("partial", "decided")

    file_appeal(outcome, filed_on=TODAY, claim="開示を求める。", on=TODAY, actor=SYSTEM)
    assert ABSENT["absent_reason"] in text(drafted(again(case), LetterKind.DEFENCE, TODAY), "reason")


def test_all_that_is_held_is_disclosed_and_a_changed_decision_starts_from_the_part_not_held(desk):
    paper = issued_text(desk, desk.case, kind="partial", **ABSENT)
    assert (ABSENT["absent_part"] in paper, "開示しない部分およびその理由" in paper) == (True, False)
    revise_outcome(desk.case.outcomes.get(), revision="change", revision_reason="年度の誤り", on=TODAY, actor=SYSTEM)
    assert desk.clerk.get(desk.case.get_absolute_url()).context["form"]["absent_part"].value() == ABSENT["absent_part"]


def test_a_part_that_is_not_held_needs_its_reason_and_a_result_that_can_say_it(desk):
    for typed, way_out in (
        (ABSENT | {"kind": "full"}, "「部分開示」または「不開示」を選択"),
        (ABSENT | {"kind": "partial", "absent_reason": ""}, "保有していない理由"),
        (ABSENT | {"kind": "partial", "absent_part": ""}, "どの部分"),
        ({"kind": "absent", "reason": "廃棄したため。"}, "「保有していない部分」を入力"),
    ):
        assert way_out in errors_of(press(desk.clerk, desk.case, **SUBMIT | BLANKS | typed))
    assert not desk.case.outcomes.exists()


def test_a_father_who_lives_apart_reads_the_reason_once_and_nothing_that_the_department_wrote(desk):
    paper = issued_text(desk, desk.fathers, **refusal(desk))
    assert [paper.count(words) for words in (f"本人{HARM}", CIRCUMSTANCE, "第78条第1項第1号", "3か月以内")] == [1] * 4
    assert [words for words in ("開示請求者", CHILD_ADDRESS, OPINION, TELLING_TITLE, "47枚") if words in paper] == []
    press(desk.clerk, desk.fathers, retention_years="5")
    assert again(desk.fathers).status == "closed"


def test_a_refusal_names_its_documents_when_the_office_says_so(desk):
    naming = refusal(desk) | {"names_titles": "on"}
    assert TELLING_TITLE in press(desk.clerk, desk.fathers, preview="1", **naming).context["paper"]
    assert "件名に、開示しない情報がないこと" in errors_of(press(desk.clerk, desk.fathers, checked_titles=[], **naming))
    press(desk.clerk, desk.fathers, **refusal(desk))
    assert TELLING_TITLE not in desk.clerk.get(desk.fathers.get_absolute_url()).context["paper"]


def letter_after_ruling(first_kind, **decision):
    case = documented(received(), Found(TELLING_TITLE, 47))
    particulars = Particulars(hides_titles=first_kind == "refused")
    appeal = won(notified(case, kind=OutcomeKind(first_kind), reason=CIRCUMSTANCE, particulars=particulars))
    if decision["kind"] == "partial":
        decision["withheld"] = [DecryptedPart(case.documents.get(), "所見", ground(), CIRCUMSTANCE)]
    decision["checked_titles"] = all_titles(case)
    redecide_appeal(appeal, decided_on=TODAY, reason=CIRCUMSTANCE, on=TODAY, actor=SYSTEM, **decision)
    subject = next(row for row in subjects_of(again(case)) if row.kind == LetterKind.DECISION and row.appeal)
    return draft_letter(again(case), about=subject.key, paper_day=TODAY, actor=SYSTEM)


@pytest.mark.parametrize(
    ("first_kind", "kind", "is_named"),
    [
        ("existence_refused", "refused", False),
        ("refused", "partial", True),
        ("refused", "full", True),
    ],
)
def test_a_title_that_was_kept_back_does_not_go_out_unnoticed_after_a_ruling(desk, first_kind, kind, is_named):
    letter = letter_after_ruling(first_kind, kind=OutcomeKind(kind))
    assert (TELLING_TITLE in LETTERS.page(letter, {})) == is_named


def test_the_desk_points_out_what_a_typed_reason_would_tell_a_representative(desk):
    reason = f"{TELLING_TITLE}によると、開示請求者は{CHILD_ADDRESS}に住むため。"
    warnings = "".join(press(desk.clerk, desk.fathers, preview="1", kind="refused", reason=reason).context["warnings"])
    assert [words for words in ("本人の住所", "「本人」に改めて", "対象文書の件名") if words not in warnings] == []


def test_a_stock_reason_chosen_in_the_redaction_editor_does_not_call_the_principal_the_requester(desk):
    typed = {"part": "所見", "ground": f"{desk.phrase.ground_id}-{desk.phrase.pk}", "reason": CIRCUMSTANCE}
    form = PartForm(typed, document=desk.fathers.documents.get())
    assert form.is_valid(), form.errors
    assert form.arguments()["held"].reason == f"本人{HARM}{CIRCUMSTANCE}"


def test_a_further_ground_or_fact_of_a_part_follows_the_decisions_own_reason():
    own = "害するため。（法第78条第1項第1号）"
    lines = ["法第78条第1項第1号　害するため。通院中です。", "法第78条第1項第7号　害するため。"]
    kept = [own, "法第78条第1項第1号　通院中です。", "法第78条第1項第7号　上記の理由による。"]
    assert without_repeats("\n".join([own, *lines]), own).splitlines() == kept


def test_an_earlier_draft_that_gives_its_reason_twice_is_not_outdated(desk):
    press(desk.clerk, desk.fathers, **SUBMIT | refusal(desk))
    letter = desk.fathers.letters.get()
    words = decrypt_letter(letter)
    words["facts"]["reason"][1] += f"\n法第78条第1項第1号　本人{HARM}{CIRCUMSTANCE}"
    assert fact_snapshots.changes_of(letter, words) == []
    words["facts"]["reason"][1] += "別の事情。"
    assert [change.label for change in fact_snapshots.changes_of(letter, words)] == ["決定の理由"]


def test_neither_the_result_nor_the_departments_parts_are_decided_until_the_officer_says_so(desk):
    held = name_withheld()
    case = answered_request(Found(TITLE, 3, [held]))
    page = desk.clerk.get(case.get_absolute_url())
    opinions = html.fromstring(page.text).get_element_by_id("opinions").text_content()
    assert all(words in opinions for words in ("保有あり", held.part, held.reason, held.ground.article))
    action, served = desk_form(page)
    served |= SUBMIT | BLANKS
    assert (desk.clerk.post(action, served).status_code, case.outcomes.count()) == (422, 0)
    assert desk.clerk.post(action, served | {"kind": "partial", "checked_titles": title_keys(page)}).status_code == 303


def test_a_phrase_of_the_offices_own_stands_before_the_facts_that_were_typed_for_a_part(desk):
    phrase = reference(Phrase, ground=ground(), title="独自", text="他の個人を識別できるため。")
    cells = {"part": "氏名", "ground": f"{phrase.ground_id}-{phrase.pk}", "reason": "隣人の氏名です。"}
    typed = {f"found-withheld.{name}": cell for name, cell in cells.items()}
    preview = press(desk.clerk, desk.case, kind="partial", preview="1", **typed)
    assert phrase.text + cells["reason"] in preview.context["paper"]
