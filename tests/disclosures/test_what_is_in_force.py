"""After a partial withdrawal or a ruling, pages, letters and tasks say what holds now."""

from datetime import timedelta

import pytest
from django.urls import reverse

from disclosures.appeals.current_decision import DecryptedPart
from disclosures.appeals.services.course import file_appeal
from disclosures.appeals.services.hearing import redecide_appeal
from disclosures.cases.services.closing import NotFinished, close_request
from disclosures.cases.steps import steps_of
from disclosures.decisions.services.deciding import Particulars, withdraw_request
from disclosures.decisions.services.documents import Found
from disclosures.decisions.services.revisions import revise_outcome
from disclosures.letters.defaults import earlier_purpose
from disclosures.letters.subjects import subjects_of
from disclosures.models import LetterKind, OutcomeKind, Ruling
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Department, Role
from nerima_core.organization.permissions import RULES
from nerima_core.web.steps import current_step
from tests.disclosures.factories import SUBJECT, ground, received
from tests.disclosures.letters import LATER, drafted, edited, issued, text, ward
from tests.disclosures.pages import whole_page
from tests.disclosures.standing import again
from tests.disclosures.steps import ON, REASON, answered, asked, decided, executed, name_withheld, notified
from tests.disclosures.test_law_requests import ruled
from tests.dispatches.desk import browser
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
BY, DAY = {"on": LATER, "actor": SYSTEM}, timedelta(days=1)


def _people():
    ward()
    return person(Role.OFFICE), person(Role.CLERK, Department.objects.get(name="健康推進課"))


_rows, people = shared(_people)


def found(*documents, **given):
    case = received(**given)
    answered(*asked(case, Department.objects.get(name="健康推進課")), *documents)
    return again(case)


def lead(case, day):
    return current_step(steps_of(again(case), RULES, day))


def partly_withheld():
    case = found(Found("相談票", 2, [name_withheld("同席者の氏名")]))
    return notified(case, kind=OutcomeKind.PARTIAL)


def test_a_narrowed_request_is_fully_granted_in_its_new_wording_and_keeps_the_first(people):
    case, office, narrowed = found(Found("相談票", 2), Found("受付票", 1)), browser(people[0]), "相談票のみ"
    url, dropped = reverse("withdraw_request", args=[case.pk]), case.documents.last()
    typed = {"withdrawn_on": ON, "remaining": narrowed}
    assert "請求の残りがありません" in office.post(url, typed).text
    with rolled_back():
        withdraw_request(case, withdrawn_on=ON, documents=[dropped], **BY)
        assert text(drafted(decided(case).case), "subject") == f"{SUBJECT}\n（令和6年6月13日に取り下げた一部を除く。）"
    assert office.post(url, typed | {"documents": dropped.pk}).status_code == 303
    summary = office.get(case.get_absolute_url()).context["summary"]
    kept, _, withdrawn = summary.partition("受付票")
    assert (narrowed in kept, "請求の対象外" in kept, "請求の対象外" in withdrawn) == (True, False, True)
    letter = drafted(decided(case).case)
    assert text(letter, "subject") == f"{narrowed}\n（令和6年6月13日に一部を取り下げた後の内容）"
    assert (letter.layout_code, text(letter, "documents")) == ("letter-decision-full", "1｜相談票｜2枚")
    assert all(words in whole_page(office, case) for words in (SUBJECT, narrowed))


def test_a_disclosure_that_needs_no_application_is_still_awaited_after_34_days(people):
    case, day = found(values={"wished_method": "copy"}), ON + 34 * DAY
    with rolled_back():
        notified(case, particulars=Particulars(is_as_wished=False))
        assert lead(case, day).title == "終了"
    outcome = notified(case, particulars=Particulars(is_as_wished=True))
    assert (lead(case, day).title, lead(case, day).note) == ("開示の実施", "")
    with refused(NotFinished, "開示を実施していません。"):
        close_request(case, retention_years=1, on=day, actor=SYSTEM)
    executed(outcome, on=day, paid_on=day)
    assert lead(case, day).title == "終了"


def test_the_department_hears_of_the_appeal_and_both_pages_list_the_parts_in_force(people):
    outcome = partly_withheld()
    case, referral = outcome.case, outcome.case.referrals.get()

    def listed():
        summary = browser(people[0]).get(case.get_absolute_url()).context["summary"]
        ruling, answer = browser(people[1]).get(referral.get_absolute_url()).text.split("回答した日")
        assert ("同席者の氏名" in answer, "同席者の姓" in answer) == (True, False)
        pages = summary, ruling if case.appeals.get().ruled_on else answer
        (same,) = {
            tuple(one for one in ("同席者の氏名", "同席者の姓", "作成しないで") if one in page) for page in pages
        }
        return same

    appeal = file_appeal(outcome, filed_on=ON, claim="", **BY)
    assert listed() == ("同席者の氏名",)
    ruled(appeal, Ruling.PARTLY_UPHELD, ON)
    assert listed() == ("作成しないで",)
    parts = [DecryptedPart(case.documents.get(), "同席者の姓", ground(), REASON)]
    redecide_appeal(appeal, kind=OutcomeKind.PARTIAL, decided_on=ON, withheld=parts, **BY)
    assert listed() == ("同席者の姓",)
    told = Notice.objects.filter(user=people[1], url=referral.get_absolute_url(), text__contains="について、")
    assert sorted(one.text.partition("について、")[2] for one in told)[-2:] == [
        "審査請求がありました。",
        "裁決（一部認容）がありました。",
    ]


def test_a_disclosure_won_on_a_closed_request_is_a_task_until_it_is_carried_out(people):
    outcome, day = partly_withheld(), ON + 20 * DAY
    executed(outcome, paid_on=ON)
    case = close_request(outcome.case, retention_years=1, on=ON, actor=SYSTEM)
    appeal = ruled(file_appeal(outcome, filed_on=ON, claim="", **BY), Ruling.UPHELD, day)
    issued(drafted(case, LetterKind.RULING, day))
    issued(drafted(case, LetterKind.CONSULTATION_TOLD, day))
    redecide_appeal(appeal, kind=OutcomeKind.FULL, decided_on=day, notified_on=day, **BY)
    assert tasks(people[0], "requests_to_finish")[0].verb == "申出のない請求者に連絡する"
    steps = {one.title: one for one in steps_of(again(case), RULES, LATER)}
    assert (lead(case, LATER).title, steps["終了"].button) == ("裁決に基づく開示の実施", None)
    executed(outcome, on=LATER, paid_on=LATER)
    assert tasks(people[0], "requests_to_finish")[0].verb == "請求を終了する"
    close_request(case, retention_years=1, **BY)
    assert tasks(people[0], "requests_to_finish") == []


def test_an_appeal_won_on_the_day_of_the_closing_still_asks_for_the_new_decision(people):
    outcome = partly_withheld()
    executed(outcome, paid_on=ON)
    case = close_request(outcome.case, retention_years=1, on=ON, actor=SYSTEM)
    ruled(file_appeal(outcome, filed_on=ON, claim="", **BY), Ruling.PARTLY_UPHELD, ON)
    issued(drafted(case, LetterKind.RULING, ON))
    assert [one.url for one in tasks(people[0], "appeals")] == [case.get_absolute_url()]
    steps = {one.title: one for one in steps_of(again(case), RULES, ON)}
    form = browser(people[0]).get(steps["裁決に基づく決定"].button.url).context["form"]
    assert not form["kind"].value()  # a verdict is asked for, also where only one is allowed


def test_the_notice_after_a_ruling_keeps_the_purpose_of_the_first(people):
    outcome = decided(found(Found("相談票", 2, [name_withheld()])), kind=OutcomeKind.PARTIAL)
    issued(edited(drafted(outcome.case, paper_day=ON), purpose="相談に応じるため"))
    appeal = ruled(file_appeal(outcome, filed_on=ON, claim="", **BY), Ruling.UPHELD, ON)
    redecide_appeal(appeal, kind=OutcomeKind.FULL, decided_on=ON, **BY)
    assert earlier_purpose(drafted(outcome.case, appeal=appeal)) == "相談に応じるため"


def test_the_ruling_begins_from_the_defence_that_was_issued(people):
    outcome = partly_withheld()
    appeal = file_appeal(outcome, filed_on=ON, claim="", **BY)
    issued(edited(drafted(outcome.case, LetterKind.DEFENCE, ON), reason="改めた理由。", answer="主張は当たらない。"))
    edited(drafted(outcome.case, LetterKind.DEFENCE, ON), answer="発出しなかった案。")
    ruled(appeal, Ruling.REJECTED, ON)
    assert text(drafted(outcome.case, LetterKind.RULING, ON), "defence") == "改めた理由。\n主張は当たらない。"


def test_no_letter_is_written_about_a_decision_whose_successor_was_notified(people):
    outcome = partly_withheld()
    letter = drafted(outcome.case, paper_day=ON)
    revise_outcome(outcome, revision="change", revision_reason="誤り", **BY)
    assert letter.case.letters.get().status == "draft"
    successor = notified(again(outcome.case), kind=OutcomeKind.REFUSED, reason="理由")
    assert letter.case.letters.get().status == "dropped"
    assert [one.outcome for one in subjects_of(again(outcome.case))] == [successor]


def test_what_is_owed_on_a_decided_part_is_on_the_home_while_the_rest_is_open(people):
    outcome = notified(part="相談票", leaves_rest=True)
    home = browser(people[0]).get("/").content.decode()
    assert ("申出のない請求者に連絡する" in home, "決定を入力" in home) == (True, True)
    executed(outcome)
    assert tasks(people[0], "requests_to_finish")[0].verb == "費用の納付を督促する"
    assert "費用の受領" in tasks(people[0], "requests")[0].detail


def test_the_list_names_the_disclosure_before_the_closing(people):
    notified()
    assert [row.waits_for for row in browser(people[0]).get(reverse("request_list")).context["rows"]] == ["execute"]
