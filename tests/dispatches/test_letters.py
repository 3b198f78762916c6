"""The life of a paper, on a letter: approval, issue, sending, correction and cancellation."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from disclosures.cases.services.closing import unfinished
from disclosures.cases.steps import steps_of
from disclosures.decisions.services.deciding import remove_outcome
from disclosures.letters.services.drafts import drop_letter, redraft_letter
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.services.issuance import issue_letter
from disclosures.models import Letter, Look
from nerima_core.dispatches import kinds
from nerima_core.dispatches.errors import NotApproved, NotApprover, WrongStage
from nerima_core.dispatches.models import Dispatch, Mode
from nerima_core.dispatches.services.after_issue import (
    cancel_dispatch,
    correct_dispatch,
    record_sending,
    revoke_sending,
)
from nerima_core.dispatches.services.approvals import approve_dispatch, return_dispatch, withdraw_dispatch
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role, User
from nerima_core.organization.permissions import RULES
from nerima_core.organization.rules import NotPermitted
from nerima_core.organization.services import assign
from nerima_core.web.steps import current_step
from tests.disclosures.dump import whole_database
from tests.disclosures.letters import decided, drafted, edited, ward
from tests.disclosures.steps import executed
from tests.dispatches.desk import (
    TODAY,
    approved,
    browser,
    choose,
    dispatch_of,
    has_left,
    office,
    read_and_approve,
    submitted,
)
from tests.home.dashboards import tasks
from tests.incidents.pages import boxes
from tests.organization.factories import DepartmentFactory, OrganFactory, UserFactory, person
from tests.pasted import as_opened
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
BY = {"on": TODAY, "actor": SYSTEM}


def _letter_and_desk():
    ward()
    desk = office()
    desk.letter = edited(drafted(decided().case))
    return desk


_rows, desk = shared(_letter_and_desk)


def issue(letter, **typed):
    letter.refresh_from_db()
    return issue_letter(letter, lock=letter.lock, particulars=has_left(letter, **typed), **BY)


def issue_unsent(letter):
    letter.refresh_from_db()
    return issue_letter(letter, lock=letter.lock, on=letter.paper_day, actor=SYSTEM)


def notified_on(letter):
    return Letter.objects.values_list("outcome__notified_on", flat=True).get(pk=letter.pk)


def lead(letter):
    return current_step(steps_of(Letter.objects.get(pk=letter.pk).case, RULES, TODAY))


def page(route, letter):
    return reverse(route, args=[letter.case_id, letter.pk])


def test_only_what_the_head_has_approved_goes_out(desk):
    choose()
    for before in (lambda: None, lambda: submitted(desk.letter, desk)):
        before()
        with refused(NotApproved):
            issue(desk.letter, approved_on=TODAY, approver="課長")
    dispatch = dispatch_of(desk.letter)
    assert submitted(desk.letter, desk) == dispatch
    assert Notice.objects.filter(user=desk.head).count() == 1
    for stranger in (desk.clerk, person(Role.HEAD), person(Role.AUDITOR)):
        with refused(NotPermitted):
            read_and_approve(dispatch, on=TODAY, actor=stranger)
    with refused(WrongStage, "開いた後"):
        approve_dispatch(dispatch, seen="another page", on=TODAY, actor=desk.head)
    read_and_approve(dispatch, on=TODAY, actor=desk.head)
    assert lead(desk.letter).button.label == "通知書を発出"
    assert issue(desk.letter).sent_on == TODAY == notified_on(desk.letter)


def test_whatever_touches_the_draft_voids_its_approval(desk):
    choose()
    dispatch = approved(desk.letter, desk)
    for undo in (
        lambda: edited(desk.letter),
        lambda: redraft_letter(desk.letter, actor=SYSTEM),
        lambda: withdraw_dispatch(dispatch, actor=desk.clerk) and desk.letter,
        lambda: return_dispatch(dispatch, reason="理由を具体的に", actor=desk.head) and desk.letter,
    ):
        with rolled_back():
            letter = undo()
            with refused(NotApproved):
                issue(letter)
    submitted(edited(desk.letter), desk)
    drop_letter(desk.letter, actor=SYSTEM)
    assert not Dispatch.objects.to_approve().exists()


def test_saving_the_draft_as_it_is_keeps_its_approval(desk):
    choose()
    approved(desk.letter, desk)
    client, url = browser(desk.clerk), reverse("edit_letter", args=[desk.letter.case_id, desk.letter.pk])
    assert client.post(url, as_opened(client, url)).status_code == 303
    assert Dispatch.objects.get().approval == "approved"
    assert client.post(url, as_opened(client, url) | {"number": "見本第1号"}).status_code == 303
    assert Dispatch.objects.get().approval != "approved"


def test_a_head_who_wrote_it_leaves_it_to_a_stand_in(desk):
    choose()
    assign(desk.head, desk.department, Role.OFFICE, actor=SYSTEM)
    head = User.objects.get(pk=desk.head.pk)
    letter = edited(redraft_letter(desk.letter, actor=head))
    with refused(NotApprover, "代理"):
        submitted(letter, desk)
    stand_in = assign(UserFactory(), desk.department, Role.HEAD, stands_in_for=head, actor=SYSTEM).user
    dispatch = submitted(letter, desk)
    with refused(NotApprover, "起案者"):
        read_and_approve(dispatch, on=TODAY, actor=head)
    assert browser(stand_in).get(reverse("approve_dispatch", args=[dispatch.pk])).status_code == 200
    assert "の代理" in read_and_approve(dispatch, on=TODAY, actor=stand_in).approver


def test_a_head_who_asks_for_the_approval_does_not_give_it(desk):
    choose()
    assign(desk.head, desk.department, Role.OFFICE, actor=SYSTEM)
    assign(UserFactory(), desk.department, Role.HEAD, stands_in_for=desk.head, actor=SYSTEM)
    head = desk.clerk = User.objects.get(pk=desk.head.pk)
    dispatch = submitted(desk.letter, desk)
    with refused(NotApprover, "起案者"):
        read_and_approve(dispatch, on=TODAY, actor=head)


def test_the_head_reads_the_case_with_a_logged_look_and_returns_the_letter_from_home(desk):
    choose()
    clerk, head, letter = browser(desk.clerk), browser(desk.head), desk.letter
    form = boxes(clerk, page("issue_letter", letter))
    assert clerk.post(page("issue_letter", letter), form).status_code == 422
    assert clerk.post(page("issue_letter", letter), form | {"submit_for_approval": "1"}).status_code == 303
    (task,) = tasks(desk.head, "papers_to_approve")
    assert decrypt_letter(letter)["to_name"] in head.get(task.url).text
    assert Look.objects.filter(user=desk.head, case=letter.case).exists()
    for url in (letter.case.get_absolute_url(), letter.get_absolute_url(), reverse("dispatch_list")):
        assert head.get(url).status_code == 200
    assert head.get(page("edit_letter", letter)).status_code == 403
    assert browser(person(Role.HEAD)).get(task.url).status_code == 404
    url = reverse("return_dispatch", args=[dispatch_of(letter).pk])
    seen = {"seen": head.get(url).context["seen"]}
    assert head.post(url, seen | {"reason": " "}).status_code == 422
    assert head.post(url, seen | {"reason": "花子さんの住所を確認"}).status_code == 303
    assert "花子さんの住所を確認" in clerk.get(tasks(desk.clerk, "papers_to_send")[0].url).text
    assert "花子さんの住所" not in whole_database()


def test_an_approval_made_elsewhere_is_recorded(desk):
    choose(Mode.RECORDED)
    day = desk.letter.paper_day
    for wrong in ({}, {"approved_on": day}, {"approved_on": TODAY + timedelta(1), "approver": "課長"},
                  {"approved_on": desk.letter.case.received_on - timedelta(1), "approver": "課長"},
                  {"approved_on": day + timedelta(1), "approver": "課長"}):  # fmt: skip
        with refused(ValidationError):
            issue(desk.letter, **wrong)
    dispatch = dispatch_of(issue(desk.letter, approved_on=day, approver="情報公開課長"))
    assert (dispatch.approved_on, dispatch.approver) == (day, "情報公開課長")


def test_another_organ_may_record_its_own_approval(desk):
    choose()
    case = decided().case
    referral = case.referrals.get()
    referral.department = DepartmentFactory(name="学務課", parent=OrganFactory(name="教育委員会"))
    referral.save_as(SYSTEM, action="load_demo")
    letter = edited(drafted(case))
    with refused(NotApproved):
        issue(letter)
    assert dispatch_of(issue(letter, approved_on=letter.paper_day, approver="教育長")).organ == "練馬区教育委員会"


def test_the_person_is_notified_when_the_sending_is_recorded_and_that_can_be_corrected(desk):
    letter = issue_unsent(desk.letter)
    dispatch, day = dispatch_of(letter), letter.paper_day
    assert notified_on(letter) is None
    assert lead(letter).button.url == reverse("record_sending", args=[dispatch.pk])
    assert tasks(desk.clerk, "papers_to_send")[0].url == kinds.of(dispatch).desk_url(dispatch)
    assert any("送付" in point for point in unfinished(letter.case, TODAY))
    for wrong in (day - timedelta(1), TODAY + timedelta(1)):
        with refused(ValidationError, "送付日"):
            record_sending(dispatch, sent_on=wrong, way="letter", **BY)
    for days in (3, 2):
        record_sending(dispatch, sent_on=day + timedelta(days), way="letter", **BY)
        assert notified_on(letter) == day + timedelta(days)
    for undo in (revoke_sending, cancel_dispatch):
        with rolled_back(undo):
            undo(dispatch, reason="誤り", **BY)
            assert notified_on(letter) is None
            assert lead(letter).title == "決定の通知"
    executed(Letter.objects.get(pk=letter.pk).outcome, executed_on=day + timedelta(5), on=TODAY)
    with refused(ValidationError, "開示の実施"):
        cancel_dispatch(dispatch, reason="誤り", **BY)
    with refused(ValidationError, "開示の実施"):
        record_sending(dispatch, sent_on=day + timedelta(6), way="letter", **BY)
    record_sending(dispatch, sent_on=day, way="visit", **BY)
    assert notified_on(letter) == day


def test_a_correction_names_the_letter_and_leaves_its_day(desk):
    old = issue(desk.letter)
    dispatch, words, on = dispatch_of(old), decrypt_letter(old), old.paper_day + timedelta(4)
    new = correct_dispatch(dispatch, on=on, actor=desk.clerk)
    assert correct_dispatch(dispatch, **BY) == new
    new = edited(redraft_letter(new, actor=SYSTEM), number="6総第2号")
    assert decrypt_letter(new)["lead"].count("付け6総第1号の書面に誤り") == 1
    with rolled_back():
        new.seal(words=new.opened("words").replace("6総第1号", ""))
        new.save_as(SYSTEM, action="edit_letter")
        with refused(DomainError, "訂正する書類"):
            issue(new)
    new = issue(Letter.objects.get(pk=new.pk))
    assert (old.stage, new.stage, new.paper_day, notified_on(old)) == ("replaced", "sent", on, old.paper_day)
    assert decrypt_letter(Letter.objects.get(pk=old.pk)) == words
    cancel_dispatch(dispatch_of(new), reason="訂正は不要", **BY)
    assert (old.stage, notified_on(old)) == ("sent", old.paper_day)


def test_the_home_asks_for_the_correction_of_an_unsent_letter_and_not_for_its_sending(desk):
    wrong = issue_unsent(desk.letter)
    correction = correct_dispatch(dispatch_of(wrong), **BY)
    (task,) = tasks(desk.clerk, "papers_to_send")
    assert task.verb == "訂正・再送の書類を作成する"
    assert "この書面のとおり訂正します" in browser(desk.clerk).get(task.url).text
    drop_letter(correction, actor=SYSTEM)
    (task,) = tasks(desk.clerk, "papers_to_send")
    assert task.verb == "書類を送付する"


def test_a_letter_of_a_cancelled_decision_says_so_wherever_it_is_listed(desk):
    letter, clerk = issue_unsent(desk.letter), browser(desk.clerk)
    urls = [letter.get_absolute_url(), f"{letter.case.get_absolute_url()}?tab=letters", reverse("dispatch_list"), "/"]
    remove_outcome(letter.outcome, reason="誤り", actor=SYSTEM)
    assert [url for url in urls if "決定取消済" not in clerk.get(url).text] == []
    with refused(DomainError, "取り消されて"):
        record_sending(dispatch_of(letter), sent_on=TODAY, way="letter", **BY)
    cancel_dispatch(dispatch_of(letter), reason="決定を取り消したため", **BY)
    assert tasks(desk.clerk, "papers_to_send") == []


def test_a_number_in_use_is_questioned(desk):
    issue(desk.letter)
    second, clerk = edited(drafted(decided().case), number="６総第 1号"), browser(desk.clerk)
    url = page("issue_letter", second)
    form = {name: value for name, value in boxes(clerk, url).items() if name != "number_checked"}
    form |= {"issuing": "left", "means": "letter"}
    form["sent_on"] = day = second.paper_day + timedelta(1)
    assert "同じ番号でよい" in clerk.post(url, form).text
    assert clerk.post(url, form | {"number_checked": "on"}).status_code == 303
    assert (notified_on(second), dispatch_of(second).way) == (day, "letter")
    assert clerk.get(reverse("dispatch_list")).text.count("文書番号の重複") == 2


def test_the_approver_hears_that_the_request_was_withdrawn(desk):
    choose()
    withdraw_dispatch(submitted(desk.letter, desk), actor=desk.clerk)
    assert Notice.objects.filter(user=desk.head, text__startswith="決裁の依頼が取り下げられました").count() == 1
