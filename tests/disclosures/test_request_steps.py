"""The steps of a request: the next one is the one that the services take, and one that waits says why."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from disclosures.cases.services.closing import NotFinished, close_request
from disclosures.cases.steps import steps_of
from disclosures.cases.steps.pending_events import current_wait
from disclosures.deadlines.services.corrections import ask_request_correction, settle_request_correction
from disclosures.deadlines.services.extending import extend_request
from disclosures.decisions.services.deciding import Particulars
from disclosures.decisions.services.documents import Found
from disclosures.execution.recipients import Recipient
from disclosures.execution.services.recipients import list_recipients, tell_recipient
from disclosures.models import Intake, Letter, LetterKind, OutcomeKind, RequestStatus
from disclosures.tasks import verb_of
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules
from nerima_core.organization.models import Role, User
from nerima_core.organization.permissions.disclosures import DISCLOSURES
from nerima_core.web.steps import current_step
from tests.disclosures.factories import received
from tests.disclosures.letters import LATER, drafted, issued, text, ward
from tests.disclosures.pages import whole_page
from tests.disclosures.standing import again
from tests.disclosures.steps import (
    ON,
    answered,
    asked,
    correction,
    decided,
    documented,
    executed,
    heard,
    name_withheld,
    notified,
    remedied,
)
from tests.disclosures.test_law_requests import won
from tests.home.dashboards import groups
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared

pytestmark = pytest.mark.django_db

BY = {"on": LATER, "actor": SYSTEM}
DAY = timedelta(days=1)
_rows, _ward = shared(ward)


def steps(case, on=ON):
    return steps_of(again(case), rules.allowed(SYSTEM, DISCLOSURES, case), on)


def next_step(case, on=ON):
    step = current_step(steps(case, on))
    if again(case).status == RequestStatus.OPEN:
        office = User.objects.filter(assignments__role=Role.OFFICE).first() or person(Role.OFFICE)
        listed = {task.url: task.verb for task in groups(office, on, "requests")[0].rows}
        wait = current_wait(steps(case, on))
        assert listed[case.get_absolute_url()] == (wait.verb if wait else verb_of(step.code, step.name))
    return step and step.title


def note(case, title, on=ON):
    return next(step.note for step in steps(case, on) if step.title == title)


def send(case, on=ON):
    """Draft the next step's letter by its button, and issue it."""
    button = current_step(steps(case, on)).button
    response = signed_in(Role.OFFICE).post(button.url, button.fields)
    letter = Letter.objects.latest("pk")
    assert response["Location"] == f"{case.get_absolute_url()}?letter={letter.pk}"
    return issued(letter)


def test_before_the_decision_the_steps_lead_in_turn_and_the_later_ones_say_nothing():
    assert next_step(received(values={"intake": Intake.POST})) == "本人確認"
    case = received()
    assert next_step(case) == "所管課への照会"
    row = ask_request_correction(case, text="年度", asked_on=ON, due_on=ON + 14 * DAY, sends_later=True, **BY)
    assert (next_step(case), note(case, "決定")) == ("補正の求め", "")
    assert send(case, ON).paper_day == ON
    assert next_step(case) == "補正"
    settle_request_correction(row, corrected_on=ON, wording="", **BY)
    (referral,) = asked(case)
    assert (next_step(case), note(case, "決定")) == (None, "")
    extend_request(
        case,
        extended_on=ON,
        extension_reason="大量のため",
        lock=again(case).lock,
        extension_days=30,
        sends_later=True,
        **BY,
    )
    assert (next_step(case), send(case).kind) == ("期限の延長の通知", LetterKind.EXTENSION)
    answered(referral)
    assert next_step(case) == "決定"
    heard(case, answers=False, sends_later=True)
    assert next_step(case) == "第三者1への意見照会"
    send(case)
    assert next_step(case) == "第三者1の意見書"


def test_each_blank_of_the_execution_has_a_field():
    letter, office = drafted(decided(received()).case), signed_in(Role.OFFICE)
    url = f"{reverse('edit_letter', args=[letter.case_id, letter.pk])}?then=issue"
    form = office.get(url).context["form"]
    assert [form[name].label for name in form.blanks] == [
        "事務所で実施できる日（開始日）", "事務所で実施できる日（終了日）", "開始時刻", "終了時刻",
        "写しの送付　準備に要する日数", "送付に要する費用（円）",
    ]  # fmt: skip
    typed = boxes(office, url) | {"blank_3": "9", "blank_4": "17"}
    assert office.post(url, typed | {"text_execution": "窓口で実施します。"}).status_code == 422
    assert office.post(url, typed).status_code == 303
    letter.refresh_from_db()
    assert "9時から17時まで" in text(letter, "execution")
    assert len(office.get(url).context["form"].blanks) == 4


def test_two_holders_each_notify_and_an_objection_holds_the_execution_back():
    case, board = received(), DepartmentFactory(kind="organ", name="教育委員会", parent=None)
    for referral in asked(case, DepartmentFactory(name="収納課"), DepartmentFactory(name="指導課", parent=board)):
        answered(referral)
    heard(case)
    outcome = decided(case)
    for title in ("決定の通知（練馬区長）", "決定の通知（練馬区教育委員会）", "反対した第三者への通知（練馬区長）"):
        assert next_step(case) == title
        send(case)
    assert next_step(case) is None
    assert "令和6年6月28日（金）から" in note(case, "開示の実施")
    assert next_step(case, ON + 15 * DAY) == "開示の実施"
    executed(outcome, on=ON + 15 * DAY)
    assert (next_step(case, LATER), note(case, "終了", LATER)) == ("費用の受領", "")


def test_the_dashboard_names_the_holder_whose_letter_is_next():
    case, board = received(), DepartmentFactory(kind="organ", name="教育委員会", parent=None)
    asked(case, DepartmentFactory(name="収納課"), DepartmentFactory(name="指導課", parent=board))
    extend_request(
        case,
        extended_on=ON,
        extension_reason="大量のため",
        lock=again(case).lock,
        extension_days=30,
        sends_later=True,
        **BY,
    )
    for title in ("期限の延長の通知（練馬区長）", "期限の延長の通知（練馬区教育委員会）"):
        assert next_step(case) == title
        send(case)
    assert next_step(case) is None


def test_a_request_dismissed_for_want_of_a_correction_can_be_closed():
    case = received()
    asked(case)
    ask_request_correction(case, text="年度", asked_on=ON, due_on=None, sends_later=False, **BY)
    notified(case, kind=OutcomeKind.DISMISSED, reason="補正がないため")
    assert next_step(case) == "終了"
    assert close_request(case, retention_years=1, **BY).closed_on == LATER


def test_a_transfer_goes_to_the_other_body_first():
    given = Particulars(transferred_to="見本県知事", conferred_on=ON)
    case = decided(received(), OutcomeKind.TRANSFERRED, reason="作成者のため", particulars=given).case
    assert [send(case).kind, send(case).kind, next_step(case)] == [LetterKind.TRANSFER, LetterKind.DECISION, "終了"]


def test_a_correction_won_on_appeal_is_told_to_the_recipients():
    outcome = notified(correction(), kind=OutcomeKind.DECLINED, reason="理由")
    case = outcome.case
    assert next_step(case) == "終了"
    won(outcome)
    send(case, ON + DAY)
    assert next_step(case) == "訂正の実施"
    assert next_step(remedied(case, ON + DAY)) == "提供先への通知"
    with pytest.raises(NotFinished, match="提供先を確認していません"):
        close_request(case, retention_years=1, **BY)
    list_recipients(case, recipients=[Recipient("見本県")], actor=SYSTEM)
    with pytest.raises(ValidationError, match="訂正を決定した日より前"):
        tell_recipient(case.recipient_notices.get(), notified_on=ON, needless_reason="", **BY)


def test_a_recipient_is_told_again_of_what_a_ruling_adds():
    outcome = notified(correction(), kind=OutcomeKind.PARTLY_ACCEPTED, reason="理由")
    case = list_recipients(remedied(outcome.case), recipients=[Recipient("見本県")], actor=SYSTEM)
    notice = tell_recipient(case.recipient_notices.get(), notified_on=ON, needless_reason="", **BY)
    won(outcome)
    send(case, ON + DAY)
    assert next_step(remedied(case, ON + DAY)) == "提供先への通知（見本県）"
    tell_recipient(notice, notified_on=ON + DAY, needless_reason="", **BY)
    assert next_step(case) == "終了"


def test_the_form_says_beforehand_that_a_partial_disclosure_needs_documents():
    case, office = received(), signed_in(Role.OFFICE)
    url, editor = (reverse(name, args=[case.pk]) for name in ("decide_request", "edit_documents"))
    page = office.get(url)
    assert f'<a href="{editor}">対象文書を入力' in page.text
    assert [one.data["value"] for one in page.context["form"]["kind"] if one.data["attrs"]["disabled"]] == ["partial"]
    case = documented(case, Found("相談票", 1, [name_withheld()]))
    assert "disabled" not in str(office.get(url).context["form"]["kind"])


def test_a_wrong_day_is_named_before_issuing_and_an_auditor_has_no_button():
    case = notified().case
    letter = drafted(case, paper_day=ON + DAY)
    page = signed_in(Role.OFFICE).get(reverse("issue_letter", args=[case.pk, letter.pk])).text
    assert "書類の日付を令和6年6月13日にするか" in page
    assert "btn-p" not in whole_page(signed_in(Role.AUDITOR), case)
