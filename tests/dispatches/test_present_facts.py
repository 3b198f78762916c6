"""A letter follows the facts that it was made from, and is dated at its issue."""

import json
from datetime import timedelta
from uuid import uuid4

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone
from lxml import html

from disclosures.cases.services.closing import close_request
from disclosures.cases.steps import steps_of
from disclosures.deadlines.office_days import OfficeDays
from disclosures.deadlines.services.extending import extend_request
from disclosures.decisions.services.deciding import notify_outcome, withdraw_request
from disclosures.letters.facts import apply_by
from disclosures.letters.letter_warnings import warnings_of
from disclosures.letters.services.drafts import edit_letter, redraft_letter
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.services.errors import Incomplete
from disclosures.letters.services.issuance import issue_letter
from disclosures.letters.validation import why_outdated
from disclosures.models import DisclosureRequest, Letter, LetterKind, OutcomeKind
from disclosures.requesters.services.people import edit_requester, person_of
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.errors import NotApproved
from nerima_core.dispatches.models import Mode
from nerima_core.dispatches.services.after_issue import correct_dispatch
from nerima_core.dispatches.services.approvals import lapse_changed
from nerima_core.history.errors import DomainError
from nerima_core.history.fact_snapshots import Fact, FactsChanged, changes, snapshot
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Ward
from registry.records.models import Partner
from tests.disclosures import steps
from tests.disclosures.dump import whole_database
from tests.disclosures.factories import received
from tests.disclosures.letters import asked, decided, drafted, edited, on_the_way, text, ward
from tests.disclosures.pages import desk_form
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
from tests.ending import end_transaction
from tests.home.dashboards import tasks
from tests.incidents.pages import boxes
from tests.printing.papers import fold, text_of
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
DAY, NEW = timedelta(days=1), "転居先町9-9-9"


def _letter_and_desk():
    ward()
    choose()
    desk = office()
    desk.letter = edited(drafted(decided(OutcomeKind.FULL).case), purpose="健康相談のため")
    return desk


_rows, desk = shared(_letter_and_desk)


def moved(case, **person):
    case = DisclosureRequest.objects.get(pk=case.pk)
    edit_requester(case, person=person_of(case) | (person or {"address": NEW}), lock=case.lock, actor=SYSTEM)


def issue(letter, on=TODAY, **particulars):
    letter = Letter.objects.get(pk=letter.pk)
    return issue_letter(letter, lock=letter.lock, on=on, actor=SYSTEM, particulars=has_left(letter, on, **particulars))


def url(route, letter):
    return reverse(route, args=[letter.case_id, letter.pk])


def lapses(user, what="決裁"):
    return Notice.objects.filter(user=user, text__contains=f"{what}が無効").count()


def test_a_personal_snapshot_has_only_digests_and_compares_nothing_after_the_erasure(desk):
    key, before, after = desk.letter.case.key, [Fact("to", "宛先", "旧住所")], [Fact("to", "宛先", NEW)]
    stored = snapshot(before, key)
    assert "旧住所" not in str(stored)
    assert [(one.label, one.after) for one in changes(stored, after, key)] == [("宛先", "")]
    assert changes(stored, [*before, Fact("later", "後の版の項目", "値")], key) == changes({}, after, key) == []
    key.erase(timezone.now())
    assert changes(stored, after, key) == []


def test_a_move_after_the_approval_stops_the_letter_until_it_takes_the_new_address(desk):
    clerk, old = browser(desk.clerk), desk.letter
    approved(old, desk)
    form = boxes(clerk, url("issue_letter", old))
    moved(old.case)
    for page in (clerk.get(url(route, old)).text for route in ("view_letter", "issue_letter")):
        assert (f"現在：{NEW}" in page, page.count(url("redraft_letter", old))) == (True, 1)
    for route in ("print_address", "print_enclosure", "print_letter", "export_letter"):
        assert clerk.get(url(route, old))["Location"] == old.get_absolute_url()
    assert lapses(desk.head) == 0
    assert clerk.post(url("issue_letter", old), form).status_code == 409
    assert (old.stage, lapses(desk.head), lapses(desk.clerk)) == ("lapsed", 1, 1)
    assert clerk.post(url("redraft_letter", old)).status_code == 303
    new = old.case.letters.get(status="draft")
    assert (decrypt_letter(new)["to_address"], text(new, "purpose"), new.number) == (NEW, "健康相談のため", old.number)
    with refused(NotApproved):
        issue(new)
    approved(new, desk)
    assert issue(new).stage == "sent"
    assert NEW not in whole_database()


def test_a_letter_that_differs_is_neither_submitted_nor_approved_nor_issued(desk):
    dispatch = submitted(desk.letter, desk)
    moved(desk.letter.case, name="見本　改姓")
    with refused(FactsChanged, "宛先の氏名"):
        read_and_approve(dispatch, on=TODAY, actor=desk.head)
    with refused(FactsChanged, "宛先の氏名"):
        submitted(desk.letter, desk)
    choose(Mode.NONE)
    with refused(FactsChanged, "宛先の氏名"):
        issue(desk.letter)


def test_the_approver_is_notified_once_whatever_ends_the_approval(desk):
    approved(desk.letter, desk)
    moved(desk.letter.case, phone="00-0000-9999")  # which the letter does not print
    lapse_changed(timezone.now())
    assert (desk.letter.stage, lapses(desk.head)) == ("approved", 0)
    for change in (edited, lambda row: redraft_letter(row, actor=SYSTEM), lambda row: moved(row.case)):
        with rolled_back():
            change(desk.letter)
            lapse_changed(timezone.now())
            lapse_changed(timezone.now())
            assert (dispatch_of(desk.letter).approval, lapses(desk.head)) == ("", 1)


def test_a_rewritten_section_keeps_its_words_and_takes_the_new_fact(desk):
    given = {"extended_on": desk.letter.paper_day, "extension_reason": "確認のため。", "on": TODAY, "actor": SYSTEM}
    case = asked()
    case = extend_request(case, extension_days=10, lock=case.lock, sends_later=False, **given)
    letter = drafted(case, LetterKind.EXTENSION)
    letter = edited(letter, reason=f"{text(letter, 'reason')}ご了承ください。")
    extend_request(
        case, extension_days=10, lock=case.lock, sends_later=False, **given | {"extension_reason": "大量のため。"}
    )
    assert text(redraft_letter(letter, actor=SYSTEM), "reason") == "大量のため。ご了承ください。"
    edited(letter := case.letters.get(status="draft"), reason="担当者が不在であったことによる。")
    with refused(Incomplete, "理由"):
        issue(letter)


def test_a_draft_of_an_earlier_release_is_stale_only_where_it_proves_it(desk):
    letter = Letter.objects.get(pk=desk.letter.pk)
    words = {name: value for name, value in decrypt_letter(letter).items() if name not in ("facts", "fixed")}
    letter.seal(words=json.dumps(words))
    approved(letter.save_as(SYSTEM, action="edit_letter"), desk)
    with rolled_back():
        assert issue(letter).stage == "sent"
    moved(letter.case)
    assert "宛先の住所" in why_outdated(letter, words)
    assert why_outdated(letter, {name: value for name, value in words.items() if name != "drafted"}) == ""


def test_an_issued_letter_stays_and_warns_of_a_move_until_it_is_sent(desk):
    approved(desk.letter, desk)
    letter, clerk = issue(desk.letter, sent_on=None), browser(desk.clerk)
    moved(letter.case)
    assert f"現在：{NEW}" in clerk.get(letter.get_absolute_url()).text
    assert clerk.get(url("print_address", letter)).status_code == 303
    assert NEW not in str(decrypt_letter(Letter.objects.get(pk=letter.pk)))
    sending = reverse("record_sending", args=[letter.dispatch_key])
    page, form = clerk.get(sending).text, {"sent_on": str(TODAY), "way": "letter"}
    assert ("宛先の住所が変わりました" in page, NEW in page) == (True, False)
    assert [clerk.post(sending, form | more).status_code for more in ({}, {"was_sent": "on"})] == [422, 303]


def test_a_lapsed_approval_says_so_at_once_and_stays_on_the_home(desk):
    letter, clerk = desk.letter, browser(desk.clerk)
    approved(letter, desk)
    assert "決裁無効" not in clerk.get(letter.get_absolute_url()).text
    moved(letter.case)
    page = clerk.get(letter.get_absolute_url()).text
    assert ("決裁無効" in page, "決裁済" in page) == (True, False)
    case = DisclosureRequest.objects.get(pk=letter.case_id)
    assert "改めて依頼が必要です" in "".join(step.note for step in steps_of(case, {"issue_letter"}, TODAY))
    lapse_changed(timezone.now())
    (task,) = tasks(desk.clerk, "papers_to_send")
    assert (task.state[1], task.url) == ("決裁無効", letter.get_absolute_url())


def test_an_open_requests_step_says_that_its_approval_has_lapsed(desk):
    letter = edited(drafted(on_the_way(LetterKind.EXTENSION, TODAY - 22 * DAY), LetterKind.EXTENSION))
    approved(letter, desk)
    moved(letter.case)
    for _ in ("before the lapse is stored", "and after"):
        notes = [
            one.note for one in steps_of(DisclosureRequest.objects.get(pk=letter.case_id), {"issue_letter"}, TODAY)
        ]
        assert "改めて依頼が必要です" in "".join(notes)
        lapse_changed(timezone.now())


def test_the_request_that_changes_a_fact_ends_the_approval_on_the_home_and_in_the_register(desk):
    approved(desk.letter, desk)
    clerk, page = browser(desk.clerk), reverse("edit_requester", args=[desk.letter.case_id])

    def shown():
        register = clerk.get(reverse("dispatch_list"), {"status": "waiting"}).text
        return tasks(desk.clerk, "papers_to_send")[0].state[1], "決裁無効" in register, lapses(desk.head)

    def change(**person):
        case = DisclosureRequest.objects.get(pk=desk.letter.case_id)
        return clerk.post(page, person_of(case) | person | {"lock": case.lock})

    assert change(phone="00-0000-1111").status_code == 303
    assert shown() == ("決裁済", False, 0)
    assert change(address=NEW).status_code == 303
    assert shown() == ("決裁無効", True, 1)


def test_a_letter_that_goes_stale_before_its_approval_returns_to_its_drafter(desk):
    clerk, head, case = browser(desk.clerk), browser(desk.head), desk.letter.case
    approval = reverse("approve_dispatch", args=[submitted(desk.letter, desk).pk])
    end_transaction()
    _, form = desk_form(head.get(approval))
    moved(case)
    page = clerk.get(case.get_absolute_url()).text
    assert ("決裁待ち" in page, url("redraft_letter", desk.letter) in page) == (False, True)
    clerk.post(reverse("read_all_notices"))  # any write stores the lapse
    assert (bool(tasks(desk.head, "papers_to_approve")), lapses(desk.clerk, "決裁依頼")) == (False, 1)
    assert tasks(desk.clerk, "papers_to_send")[0].state[1] == "決裁無効"
    late = head.post(approval, form)
    assert (late.status_code, NEW in late.text, "差し戻して" in late.text) == (409, True, False)


def test_only_a_write_to_what_an_approved_paper_is_made_from_has_it_compared_again(desk):
    approved(desk.letter, desk)
    clerk, counts = browser(desk.clerk), []
    town = Ward.objects.get()
    town.telephone = "03-0000-0000"
    for row in (Partner(name="見本商事", token=uuid4()), Partner(name="見本物産", token=uuid4()), town):
        row.save_as(SYSTEM, action="edit_organization")
        end_transaction()
        with CaptureQueriesContext(connection) as queries:
            clerk.post(reverse("read_all_notices"))
        counts.append(sum('"disclosures_' in one["sql"] for one in queries))
    assert [count > 0 for count in counts] == [True, False, True]


@pytest.mark.parametrize("kind", [OutcomeKind.PARTIAL, OutcomeKind.REFUSED])
def test_a_reason_is_changed_and_mended_in_the_request(desk, kind):
    choose(Mode.NONE)
    letter, key = edited(drafted(decided(kind).case)), "withheld" if kind == OutcomeKind.PARTIAL else "reason"
    said = text(letter, key)
    for other in (f"{said}また、事務の遂行にも支障があるため。", f"{said[:-12]}別の事情による。", f"{said}の"):
        with rolled_back():
            edited(letter, corrected=[key], **{key: other})
            with refused(Incomplete, "開示しない"):
                issue(letter)
    assert issue(edited(letter, **{key: f"{said}。"})).stage == "sent"


def test_a_correction_needs_its_writers_word_for_each_text_and_keeps_figures_and_negations(desk):
    choose(Mode.NONE)
    said = "父の第二期の記録は、保存期間の5年が満了し、令和3年に廃棄したので、保有していないため。"
    first = issue(edited(drafted(steps.decided(received(), OutcomeKind.ABSENT, reason=said).case)))
    correction = correct_dispatch(dispatch_of(first), on=first.paper_day, actor=desk.clerk)
    for old, new in [("いない", "いる"), ("5年", "3年"), ("満了", "未了"), ("二期", "三期")]:
        edited(correction, number="6総第2号", reason=said.replace(old, new), corrected=["reason"])
        with refused(Incomplete, "保有していない理由"):
            issue(correction)
    mended = said.replace("期間", "年限")
    edited(correction, number="6総第2号", reason=mended, corrected=["reason"])
    with rolled_back():
        edited(correction, number="6総第2号", reason=mended.replace("父", "母"))
        with refused(Incomplete, "保有していない理由"):
            issue(correction)
    assert issue(redraft_letter(edited(correction, number="6総第2号"), actor=SYSTEM)).stage == "sent"


@pytest.mark.parametrize("page", ["editor", "desk"])
def test_the_editor_and_the_desk_ask_whether_a_changed_title_mends_a_slip(desk, page):
    clerk, box = browser(desk.clerk), "corrects_text_documents"
    assert box not in clerk.get(url("edit_letter", desk.letter)).text
    approved(desk.letter, desk)
    old = issue(desk.letter)
    new = correct_dispatch(dispatch_of(old), on=TODAY, actor=desk.clerk)
    edited(new, number="6総第2号", documents=text(old, "documents").replace("受付票", "受付表"))
    asked_for = "誤記の訂正であれば"
    assert asked_for in clerk.get(new.get_absolute_url()).text
    pages = {"editor": url("edit_letter", new), "desk": f"{new.case.get_absolute_url()}?letter={new.pk}&change=1"}
    shown = clerk.get(pages[page])
    (form,) = html.fromstring(shown.text).xpath(f"//form[.//input[@name='{box}' and not(@checked)]]")
    sent = clerk.post(form.get("action") or pages[page], dict(form.form_values()) | {box: "on"})
    assert (sent.status_code, asked_for in clerk.get(new.get_absolute_url()).text) == (303, False)


def test_a_letter_of_a_withdrawn_request_is_not_offered_for_issue(desk):
    letter = edited(drafted(on_the_way(LetterKind.EXTENSION, TODAY - 22 * DAY), LetterKind.EXTENSION))
    approved(letter, desk)
    withdraw_request(letter.case, withdrawn_on=TODAY, on=TODAY, actor=SYSTEM)
    assert (letter.stage, bool(tasks(desk.clerk, "papers_to_send"))) == ("dropped", False)


def test_a_letter_is_dated_at_its_issue_and_its_periods_follow_without_a_second_approval(
    desk, django_capture_on_commit_callbacks
):
    first = desk.letter.paper_day
    day, offer = first + 3 * DAY, "・事務所で実施できる日　{}から{}まで"
    letter = edited(desk.letter, execution=offer.format(format_date(first), format_date(first + 9 * DAY)))
    read_and_approve(submitted(letter, desk, first), on=day, actor=desk.head)
    with refused(DomainError, "合わなくなります"):
        issue(letter, on=first + 10 * DAY)
    with rolled_back():
        assert issue(letter, on=day + 2 * DAY, sent_on=day + DAY).paper_day == day + DAY
    with django_capture_on_commit_callbacks(execute=True):
        letter = issue(letter, on=day)
    dispatch = dispatch_of(letter)
    assert {letter.paper_day, letter.issued_on, dispatch.paper_day, dispatch.issued_on, dispatch.sent_on} == {day}
    assert text(letter, "execution") == offer.format(
        format_date(day), format_date(OfficeDays().open_day(day + 9 * DAY))
    )
    printed = fold(text_of(browser(desk.clerk).get(url("print_letter", letter)).getvalue()))
    assert fold(f"{apply_by(letter.case, day)}までに") in printed
    assert fold(format_date(first)) not in printed


def test_a_correction_mends_a_slip_and_adds_no_document(desk):
    choose(Mode.NONE)
    old = issue(desk.letter)
    new = correct_dispatch(dispatch_of(old), on=old.paper_day + 2 * DAY, actor=desk.clerk)
    new, listed = redraft_letter(new, actor=SYSTEM), text(old, "documents")
    assert text(new, "application") == text(old, "application")
    for other in (
        f"{listed}\n3｜催告の記録｜5枚",
        listed.replace("3枚", "5枚"),
        listed.replace("健康相談の記録（見本）", ""),
    ):
        edited(new, documents=other, corrected=["documents"])
        with refused(Incomplete, "開示する保有個人情報"):
            issue(new)
    edited(new, documents=listed.replace("受付票", "受付表"))
    with refused(Incomplete, "開示する保有個人情報"):
        issue(new)
    new = edited(new, documents=listed.replace("受付票", "受付票の写し"), corrected=["documents"])
    assert "誤記の訂正に限って" in "".join(warnings_of(new, decrypt_letter(new)))
    assert issue(new).stage == "sent"


def test_a_correction_cannot_change_the_decision(desk):
    choose(Mode.NONE)
    old = issue(edited(drafted(decided().case)))
    new = edited(correct_dispatch(dispatch_of(old), on=old.paper_day + 2 * DAY, actor=desk.clerk), number="6総第2号")
    lead, withheld = decrypt_letter(new)["lead"], text(new, "withheld")
    for label, head, texts in [
        ("前文", {"lead": lead.replace("一部を開示", "全部を開示")}, {}),
        ("この決定の対象", {}, {"part": "催告の記録5枚も開示します"}),
        ("開示しない部分", {}, {"withheld": withheld.replace("相談員以外の者の氏名（見本1）", "なし")}),
        ("開示しない部分", {}, {"withheld": withheld.replace("第2号", "第7号")}),
        ("申出", {}, {"application": "令和9年3月27日までに申し出てください"}),
    ]:
        with rolled_back():
            given = {"number": new.number, "paper_day": new.paper_day, "lock": new.lock, "actor": SYSTEM}
            edit_letter(new, head=head, texts=texts, corrected=list(texts), **given)
            with refused(Incomplete, label):
                issue(new)
    assert issue(edited(new, withheld=withheld.replace("相談員", "相談者"), corrected=["withheld"])).stage == "sent"


def test_an_appellant_who_moved_after_the_closing_gets_the_letters_at_the_new_address(desk):
    outcome, clerk = steps.decided(received(), OutcomeKind.ABSENT, reason="作成していないため。"), browser(desk.clerk)
    notify_outcome(outcome, notified_on=outcome.decided_on, on=TODAY, actor=SYSTEM)
    case = close_request(outcome.case, retention_years=1, on=TODAY, actor=SYSTEM)
    page = reverse("file_appeal", args=[case.pk, outcome.pk])
    form = boxes(clerk, page) | {"postcode": "100-0000"}
    assert clerk.post(page, form).status_code == 422
    assert clerk.post(page, form | {"address": NEW}).status_code == 303
    letter = drafted(DisclosureRequest.objects.get(pk=case.pk), LetterKind.DEFENCE, TODAY)
    words = decrypt_letter(letter)
    assert (words["to_postcode"], words["to_address"], NEW in text(letter, "appellant")) == ("100-0000", NEW, True)
    moved(case, address="再転居町1-1")
    assert "宛先の住所" in why_outdated(letter, words)
