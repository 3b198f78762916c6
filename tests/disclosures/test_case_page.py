"""The desk without JavaScript: one transaction a button, what is known filled in, and the name a logged look."""

import json
from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from disclosures.case_page.other_actions import OTHER_ACTIONS
from disclosures.cases.steps import steps_of
from disclosures.deadlines.office_days import OfficeDays
from disclosures.deadlines.services.corrections import ask_request_correction
from disclosures.decisions.services.documents import PARTIAL_NEEDS_PARTS, Found
from disclosures.decisions.services.revisions import revise_outcome
from disclosures.models import DisclosureRequest, ExecutionPolicy, FeeSchedule, Letter, LetterKind, OutcomeKind
from disclosures.requesters.services.deaths import record_death
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import Mode
from nerima_core.dispatches.services.after_issue import record_sending
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Role
from nerima_core.organization.permissions import RULES
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.printing.models import SheetLayout
from nerima_core.web.steps import current_step
from nerima_privacy.home.inbox import inbox_of
from tests.disclosures.factories import PERSON, received, reference
from tests.disclosures.letters import edited, on_the_way, text, ward
from tests.disclosures.pages import desk_form, post_issued_letter, title_keys, usual_answers
from tests.disclosures.standing import again
from tests.disclosures.steps import TITLE, answered, asked, correction, decided, name_withheld, notified, remedied
from tests.dispatches import desk as papers
from tests.dispatches.desk import TODAY, browser, choose, dispatch_of
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.registry.factories import registered_activity
from tests.wards import shared
from tests.writes import nothing_written, rolled_back

pytestmark = pytest.mark.django_db
PURPOSE = "健康相談に応じるため（見本）"
SUBMIT = {"number": "8総第1号", "submit_for_approval": "1"}
FIRST, LAST = (TODAY + timedelta(days) for days in (3, 30))
BLANKS = {f"blank_{n}": str(value) for n, value in enumerate((FIRST, LAST, "8:30", 17, 3, "110円"), 1)}
HANDED_OVER = {
    "method": "copy",
    "identity_proof": "licence",
    "payment": "received",
    "is_early_confirmed": "on",
    "retention_years": "5",
}


def handover_url(client, case):
    return html.fromstring(client.get(case.get_absolute_url()).text).xpath("//a[.='請求者が来庁した']/@href")[0]


def answered_request(*found, **given):
    case = received(TODAY, **given)
    (referral,) = asked(case, Department.objects.get(name="健康推進課"), on=TODAY, due_on=TODAY)
    answered(referral, *found, on=TODAY)
    return again(case)


def office():
    ward()
    choose()
    reference(FeeSchedule, sheet_cost=10, payment="窓口で納付")
    registered_activity(Department.objects.get(name="健康推進課"), name="健康相談", purpose=PURPOSE)
    registered_activity(Department.objects.get(name="健康推進課"), name="予防接種に関する業務", purpose="接種のため")
    people = papers.office()
    case = answered_request(values={"wished_method": "copy"})
    return SimpleNamespace(people=people, clerk=browser(people.clerk), head=browser(people.head), case=case)


_office, desk = shared(office)


def press(client, page, **typed):
    """Send the form of `page`, a response or a request's desk, with the usual answers to its open questions.

    A letter that this issues is posted next.
    """
    page = client.get(page.get_absolute_url()) if isinstance(page, DisclosureRequest) else page
    action, values = desk_form(page)
    response = client.post(action, values | usual_answers(page) | typed)
    is_asked_about_titles = response.status_code == 422 and "文書ごとにチェック" in response.text
    if is_asked_about_titles and "checked_titles" not in typed:  # the typed decision has brought their boxes up
        return press(client, response, **typed, checked_titles=title_keys(response))
    issues = (values | typed).get("issuing") == "print" and "submit_for_approval" not in typed
    if issues and response.status_code == 303:
        return post_issued_letter(client, response)
    return response


def named(page, start):
    return next(name for name in desk_form(page)[1] if name.startswith(start))


def test_a_line_names_its_source_whatever_the_layout_calls_it(desk):
    ExecutionPolicy(preparation_days=3, postage=110, place="窓口").save_as(SYSTEM, action="load_demo")
    for layout in SheetLayout.objects.filter(wording__icontains="{hall}"):
        text = (
            json.dumps(layout.wording, ensure_ascii=False).replace("・場所", "・会場").replace("・写しの送付", "・郵送")
        )
        layout.wording = json.loads(text.replace("・実施できる方法", "・時間内の方法"))
        layout.save_as(SYSTEM, action="load_demo")
    sources = {row.label: row.source for row in desk.clerk.get(desk.case.get_absolute_url()).context["rows"]}
    assert [sources[label] for label in ("会場", "郵送", "時間内の方法")] == [
        "課の設定から",
        "課の設定から",
        "様式から",
    ]


def test_the_first_letter_says_why_it_asks_for_postage(desk):
    assert "窓口で交付するときは、請求しません。" in desk.clerk.get(desk.case.get_absolute_url()).text


def test_the_preview_saves_nothing_and_is_a_look_that_nobody_else_gets(desk):
    url = desk.case.get_absolute_url()
    page = desk.clerk.get(url)
    assert all(words in page.text for words in (PERSON["name"], "全部を開示する", PURPOSE, "業務登録「健康相談」から"))
    assert [look.purpose for look in desk.case.looks.at_names()] == ["決定通知書の作成"]
    other = press(desk.clerk, page, kind="refused", reason="見本の理由", preview="1", **BLANKS)
    assert (other.status_code, "不開示決定通知書" in other.text) == (200, True)
    assert BLANKS.items() <= desk_form(other)[1].items()
    assert (desk.case.outcomes.count(), Letter.objects.count(), ExecutionPolicy.objects.count()) == (0, 0, 0)
    action, values = desk_form(page)
    for user in (person(Role.AUDITOR), person(Role.CLERK, desk.case.referrals.get().department)):
        assert PERSON["name"] not in browser(user).get(url).text
        assert browser(user).post(action, values).status_code == 403
    assert (desk.head.post(action, values | SUBMIT).status_code, Letter.objects.count()) == (400, 0)


def test_a_refused_button_saves_no_part_and_keeps_what_was_typed(desk):
    page = desk.clerk.get(desk.case.get_absolute_url())
    for wrong, words in (
        ({"number": ""}, "文書番号"),
        ({"number": PERSON["name"]}, "氏名"),
        ({"blank_4": "8"}, "開始の時刻より後"),
        ({"blank_6": ""}, "未記入または誤り"),
        ({"found-documents.pages": "三"}, "枚数"),
    ):
        refused = press(desk.clerk, page, **SUBMIT | BLANKS | wrong)
        assert (refused.status_code, words in refused.text.split("summary-errors")[1][:900]) == (422, True), wrong
        assert desk_form(refused)[1]["blank_3"] == "8:30"
        assert (desk.case.outcomes.count(), Letter.objects.count(), ExecutionPolicy.objects.count()) == (0, 0, 0)


def test_the_first_letter_asks_for_the_settings_and_a_later_one_may_depart_from_them(desk):
    page = desk.clerk.get(desk.case.get_absolute_url())
    assert press(desk.clerk, page, **SUBMIT | BLANKS).status_code == 303
    action, values = desk_form(page)
    with nothing_written():
        desk.clerk.post(action, values | SUBMIT | BLANKS)
    second = answered_request(Found(TITLE, 4, [name_withheld()]))
    page = desk.clerk.get(second.get_absolute_url())
    changes = {"blank_6": "140", named(page, "line_3"): "北庁舎", named(page, "text_purpose"): "別の目的"}
    assert press(desk.clerk, page, **SUBMIT | changes).status_code == 303
    letter = second.letters.get()
    said = [format_date(OfficeDays().open_day(LAST)), "8時30分から17時まで", "場所　北庁舎", "140円", "全4枚で40円"]
    assert [words for words in said if words not in text(letter, "execution")] == []
    assert text(letter, "execution").startswith("・実施できる方法　閲覧、写しの交付または写しの送付\n")
    assert (letter.outcome.kind, letter.stage, text(letter, "purpose")) == ("partial", "requested", "別の目的")
    assert ExecutionPolicy.objects.get().postage == 110


def test_the_head_approves_the_version_that_was_shown_and_each_step_is_a_task(desk):
    case, clerk = desk.case, desk.people.clerk
    press(desk.clerk, case, **SUBMIT | BLANKS)
    letter, (task,) = case.letters.get(), tasks(desk.people.head, "papers_to_approve")
    page = desk.head.get(task.url)
    assert [look.purpose for look in case.looks.at_names().filter(user=desk.people.head)] == ["決定通知書の決裁"]
    with rolled_back():
        papers.submitted(edited(letter, number="8総第2号"), desk.people)
        assert (press(desk.head, page).status_code, letter.stage) == (409, "requested")
    assert press(desk.head, page).status_code == 303
    (row,) = [row for row in inbox_of(clerk, TODAY).own.rows if str(case) in row.task.title]
    assert row.task.countdown
    assert row.task.button == "発出"
    assert row.task.step_url.endswith(f"?letter={letter.pk}")
    assert press(desk.clerk, desk.clerk.get(tasks(clerk, "papers_to_send")[0].url)).status_code == 303
    (task,) = tasks(clerk, "requests_to_finish")
    assert (task.is_awaited, task.state[1]) == (True, "来庁待ち")
    page = desk.clerk.get(handover_url(desk.clerk, case))
    assert case.looks.at_names().first().purpose == "決定通知書の表示（開示の実施）"
    for wrong in ({"retention_years": "0"}, {"payment": ""}):
        assert (press(desk.clerk, page, **HANDED_OVER | wrong).status_code, case.executions.count()) == (422, 0)
    assert press(desk.clerk, page, **HANDED_OVER).status_code == 303
    execution = case.executions.get()
    assert (execution.sheets, execution.fee, execution.paid_on, again(case).status) == (3, 30, TODAY, "closed")
    assert PERSON["name"] not in desk.clerk.get(case.get_absolute_url()).text


def test_a_correction_with_approval_on_paper_takes_the_same_desk(desk):
    choose(Mode.RECORDED)
    case = correction()
    answered(*asked(case), opinion="届書と照合しました。")
    assert "届書と照合しました。" in desk.clerk.get(case.get_absolute_url()).text
    assert "届書と照合" not in browser(person(Role.AUDITOR)).get(case.get_absolute_url()).text
    page = press(desk.clerk, case, kind="accepted", preview="1")
    assert press(desk.clerk, page, number="8総第3号").status_code == 422
    press(desk.clerk, page, reason="生年月日の誤記を改める。", number="8総第3号")
    recipients = next(one for one in steps_of(again(case), RULES, TODAY) if one.title == "提供先への通知")
    assert recipients.button is None
    assert press(desk.clerk, case).status_code == 422
    press(desk.clerk, case, approved_on=TODAY, approver="情報公開課長")
    assert text(case.letters.get(), "reason") == "生年月日の誤記を改める。"
    remedied(again(case), TODAY)
    press(desk.clerk, case, none_reason="外部に提供していないため。")
    press(desk.clerk, case, retention_years="5")
    assert again(case).status == "closed"
    assert "決定（訂正する）" in [one.title for one in desk.clerk.get(case.get_absolute_url()).context["steps"]]


def test_another_letter_is_written_and_issued_there_and_then_offered_for_printing(desk):
    choose(Mode.NONE)
    case = on_the_way(LetterKind.EXTENSION, TODAY - timedelta(days=22))
    page = press(desk.clerk, case, number="8総第4号", preview="1")
    assert ("8総第4号" in page.context["paper"], case.letters.count()) == (True, 0)
    press(desk.clerk, page)
    issued = desk.clerk.post(*desk_form(desk.clerk.get(case.get_absolute_url())))
    page, letter = desk.clerk.get(issued["Location"]), case.letters.issued().get()
    assert (letter.number, reverse("print_letter", args=[case.pk, letter.pk]) in page.text) == ("8総第4号", True)


def test_the_head_is_led_to_another_request_and_a_letter_that_was_asked_for_stays_open(desk):
    press(desk.clerk, desk.case, **SUBMIT | BLANKS)
    case = on_the_way(LetterKind.EXTENSION, TODAY - timedelta(days=22))
    press(desk.clerk, case, **SUBMIT)
    page = desk.head.get(press(desk.head, desk.case)["Location"])
    assert reverse("approve_dispatch", args=[dispatch_of(case.letters.get()).pk]) in page.text
    url = f"{case.get_absolute_url()}?letter={case.letters.get().pk}"
    saved = press(desk.clerk, desk.clerk.get(f"{url}&change=1"), number="8総第5号")
    assert (saved["Location"], case.letters.get().number, case.letters.get().stage) == (url, "8総第5号", "draft")


def bends(client, case):
    """By its term, the URL of each."""
    found = {term: url for _, term, url in client.get(case.get_absolute_url()).context["bends"]}
    assert {client.get(url).status_code for url in found.values()} <= {200}
    return found


def sent(desk):
    """The outcome of the desk's request, posted without approval."""
    choose(Mode.NONE)
    press(desk.clerk, desk.case, number="8総第1号", **BLANKS)
    press(desk.clerk, desk.case)
    return desk.case.outcomes.get()


def test_the_proposed_cost_of_a_posted_copy_has_the_postage_that_its_letter_named(desk):
    choose(Mode.NONE)
    case = answered_request(values={"wished_method": "sending"})
    press(desk.clerk, case, number="8総第1号", **BLANKS)
    press(desk.clerk, case)
    page = desk.clerk.get(reverse("execute_disclosure", args=[case.pk, case.outcomes.get().pk]))
    url = page.wsgi_request.path
    assert desk_form(page)[1]["fee"] == "140"
    for method, fee in (("online", "0"), ("sending", "140"), ("copy", "30")):
        page = desk.clerk.post(url, desk_form(page)[1] | {"method": method})
        assert (page.status_code, desk_form(page)[1].get("fee", "")) == (422, fee)
    desk.clerk.post(url, desk_form(page)[1] | {"method": "sending", "fee": "210", "way": "letter", "payment": "unpaid"})
    assert case.executions.get().fee == 210


def test_a_changed_decision_keeps_the_purpose_and_warns_of_a_used_number_before_the_approval(desk):
    choose(Mode.NONE)
    case = answered_request(Found(TITLE, 4, [name_withheld()]))
    page = desk.clerk.get(case.get_absolute_url())
    press(desk.clerk, page, number="8総第1号", **BLANKS, **{named(page, "text_purpose"): "別の目的"})
    press(desk.clerk, case)
    choose()
    revise_outcome(case.outcomes.get(), revision="change", revision_reason="理由の誤り", on=TODAY, actor=SYSTEM)
    page = press(desk.clerk, case, number="8総第1号", preview="1")
    has_way_out = "対象文書からその部分を削除" in press(desk.clerk, page, kind="full").text
    assert ("別の目的" in page.context["paper"], "同じ文書番号" in page.text, has_way_out) == (True, True, True)


def test_the_head_reads_the_documents_that_the_decision_is_about(desk):
    case = answered_request(Found(TITLE, 4, [name_withheld()]))
    summary = desk.head.get(case.get_absolute_url()).context["summary"]
    assert (TITLE in summary, "開示しない部分：　" in summary) == (True, False)
    assert case.documents.get().get_absolute_url() not in summary  # which the head may not open
    assert TITLE not in browser(person(Role.AUDITOR)).get(case.get_absolute_url()).text


def test_the_desk_says_what_a_partial_disclosure_needs(desk):
    assert PARTIAL_NEEDS_PARTS in press(desk.clerk, desk.case, kind="partial", preview="1").text


def test_what_was_sent_is_returned_or_revised_and_a_new_address_starts_at_the_desk(desk):
    sent(desk)
    found = bends(desk.clerk, desk.case)
    assert not {"受付の取消し", "登録の取消し（全部開示）", "未送付の決定の取消し（全部開示）"} & found.keys()
    posting = f"paper-{dispatch_of(desk.case.letters.get()).pk}"
    assert desk.clerk.post(found["返戻の登録"], {"posting": posting, "returned_on": TODAY}).status_code == 303
    assert "未送付の決定の取消し（全部開示）" not in bends(desk.clerk, desk.case)
    address = found["請求者の氏名・住所の編集"]
    assert address in [
        link.url for link in current_step(desk.clerk.get(desk.case.get_absolute_url()).context["steps"]).links
    ]


def test_a_further_decision_asks_for_the_new_documents_and_has_no_term_to_bend(desk):
    revise_outcome(sent(desk), revision="supplement", revision_reason="文書が見つかったため", on=TODAY, actor=SYSTEM)
    step = current_step(desk.clerk.get(desk.case.get_absolute_url()).context["steps"])
    assert step.button.url == reverse("edit_documents", args=[desk.case.pk])
    found = bends(desk.clerk, desk.case).keys()
    assert {"照会先の追加", "見直しの取りやめ（全部開示）"} <= found
    assert not {"取下げ", "期限の延長", "期限の特例", "補正の求め", "不作為の審査請求"} & found


def test_only_what_is_possible_now_is_offered_as_unusual(desk):
    def offered(case, client=desk.clerk):
        return set(bends(client, case))

    assert {one.action for one in OTHER_ACTIONS} <= RULES.keys()
    assert {"期限の延長", "回答の差戻し（健康推進課）", "取下げ"} <= offered(desk.case)
    assert offered(desk.case, browser(person(Role.AUDITOR))) == set()
    assert "期限の延長" not in offered(received())  # its deadline has passed
    always = {"本人の死亡の登録", "請求のあった日の訂正", "受付の取消し", "請求者の氏名・住所の編集"}
    unsent = {"通知日の登録（全部開示）", "未送付の決定の取消し（全部開示）"}
    assert offered(decided(received()).case) == unsent | always
    assert "死亡の登録の取消し" in offered(record_death(received(), death_known_on=TODAY, on=TODAY, actor=SYSTEM))
    assert "審査請求の受付（不存在）" in offered(notified(kind=OutcomeKind.ABSENT, reason="理由").case)


def test_a_request_that_is_gone_gives_back_what_was_typed_under_its_label(desk):
    values = desk_form(desk.clerk.get(desk.case.get_absolute_url()))[1] | {"number": "第7号"}
    gone = desk.clerk.post(reverse("advance_request", args=[desk.case.pk + 99]), values)
    assert (gone.status_code, "文書番号：第7号" in gone.text) == (404, True)


def test_an_unsent_correction_leads_the_desk_and_a_dismissal_ends_the_wait(desk):
    case = received(TODAY, values={"intake": "post"}, proofs=[])
    row = ask_request_correction(
        case, text="住民票の写し", asked_on=TODAY, due_on=LAST, sends_later=False, on=TODAY, actor=SYSTEM
    )
    row.store_as(SYSTEM, action="edit_request", is_notice_unsent=True)
    leads = current_step(steps_of(again(case), RULES, TODAY)).title
    row.store_as(SYSTEM, action="edit_request", is_notice_unsent=False)
    decided(again(case), OutcomeKind.DISMISSED, reason="補正がないため。", decided_on=TODAY, on=TODAY)
    assert (leads, "補正待ち" in desk.clerk.get(case.get_absolute_url()).text) == ("補正の求め", False)


def test_the_purpose_says_when_it_is_required(desk):
    purpose = desk.clerk.get(desk.case.get_absolute_url()).context["rows"][0]
    assert all("必須" in field.optional_note for field in purpose.fields)


def test_the_preview_shows_the_sent_letter_that_was_asked_for(desk):
    case = on_the_way(LetterKind.EXTENSION, TODAY - timedelta(days=22))
    press(desk.clerk, case, **SUBMIT)
    press(desk.head, case)
    url = desk.clerk.post(*desk_form(desk.clerk.get(case.get_absolute_url())))["Location"]
    letter = case.letters.issued().get()
    record_sending(dispatch_of(letter), sent_on=TODAY, way="letter", on=TODAY, actor=SYSTEM)
    assert desk.clerk.get(url).context.get("letter") == letter


def test_the_purposes_of_a_department_that_is_gone_are_found_under_its_successor(desk):
    old, today = desk.case.referrals.get().department, timezone.localdate()
    reorganize([old], [NewDepartment("承継課", old.parent, "課長")], on=today, actor=SYSTEM, reason="改正")
    assert "業務登録「健康相談」から" in desk.clerk.get(desk.case.get_absolute_url()).text


def test_the_empty_number_has_the_last_one_beside_it(desk):
    other = answered_request()
    assert "最後に使用した番号は、" not in desk.clerk.get(other.get_absolute_url()).text
    press(desk.clerk, desk.case, **SUBMIT, **BLANKS, kind="full")
    assert "最後に使用した番号は、8総第1号" in desk.clerk.get(other.get_absolute_url()).text


def test_the_approval_of_a_decision_is_due_no_later_than_the_decision(desk):
    press(desk.clerk, desk.case, **SUBMIT | BLANKS)
    again(desk.case).store_as(SYSTEM, action="load_demo", due_on=TODAY)
    (row,) = inbox_of(desk.people.head, TODAY).own.rows
    assert (row.task.verb, row.days, row.following) == ("書類を決裁する", 0, [])
