"""A 諮問 goes from its 諮問書 to the published 答申書, and both follow what changes on the way."""

from datetime import timedelta
from io import BytesIO
from types import SimpleNamespace
from zipfile import ZipFile

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from lxml import html

from councils.agenda.services.agenda import correct_consultation_number, remove_agenda_item
from councils.agenda.services.carry_overs import add_carried_items
from councils.letters.letter_texts import SECTIONS
from councils.letters.services.drafts import drop_council_letter
from councils.letters.services.issuance import issue_council_letter
from councils.letters.services.publication import publish_opinion, withhold_opinion
from councils.meetings.services.outcomes import record_outcome, undo_outcome
from councils.members.services.members import hold_office
from councils.models import Consultation, CouncilLetter, LetterKind, Result
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import Mode
from nerima_core.dispatches.services.after_issue import cancel_dispatch, correct_dispatch
from nerima_core.dispatches.services.approvals import refresh_dispatch
from nerima_core.files.forms import Upload
from nerima_core.files.services import content_of, may_read
from nerima_core.history.errors import DomainError
from nerima_core.history.fact_snapshots import FactsChanged
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from tests.client import Client
from tests.councils import letters
from tests.councils.factories import AppointmentFactory, MemberFactory, TermFactory
from tests.councils.letters import CONDITIONS, TITLE, by_system
from tests.councils.minutes import published_minutes
from tests.councils.sittings import adjourned, sitting
from tests.dispatches.desk import TODAY, browser, choose, dispatch_of, office, submitted
from tests.ending import end_transaction
from tests.files.conftest import pdf
from tests.home.dashboards import groups, tasks
from tests.organization.factories import DepartmentFactory, OrganFactory, person
from tests.papers.rows import stored
from tests.printing.papers import text_of
from tests.public.factories import ward
from tests.seeds import seed_layouts
from tests.visiting import Visitor, words_of
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
WHY = {"reason": "誤りのため", "actor": SYSTEM}


def elect(term, surname, **days):
    seat = AppointmentFactory(term=term, member=MemberFactory(body=term.body, surname=surname))
    return hold_office(seat, office="chair", actor=SYSTEM, **days)


def build():
    seed_layouts(SYSTEM)
    ward()
    desk = office()
    term = TermFactory()
    chair = elect(term, "見本甲")
    meeting = sitting(members=0, term=term, held_on=TODAY - timedelta(30))
    return SimpleNamespace(
        desk=desk,
        term=term,
        chair=chair,
        meeting=meeting,
        secretary=person(Role.SECRETARIAT, desk.department),
        clerk=person(Role.CLERK, department := DepartmentFactory(name="収納課")),
        department=department,
        item=letters.asked(meeting, departments=[department]),
    )


_rows, w = shared(build)


def press(visitor, page, label, **typed):
    buttons = [button for button in page.buttons() if words_of(button).startswith(label) and "btn" in button.classes]
    assert buttons, str(page)
    following = visitor.press(page, buttons[0], typed)
    assert (following.status, following.complaints()) == (200, []), str(following)
    return following


def follow_task(user, code, label, **typed):
    (task,) = tasks(user, code)
    visitor = Visitor(user)
    return press(visitor, visitor.open(task.step_url or task.url), label, **typed)


def letter_tasks(user):
    return [group.code for group in groups(user, only="opinions_") + groups(user, only="council_letter")]


def public_traces(opinion):
    """Return whether its page, its PDF, the list, the news and the search have it."""
    client = Client()
    key = opinion.publication.key
    served = {
        client.get(reverse(name, args=[key])).status_code == 200 for name in ("public_opinion", "public_opinion_pdf")
    }
    (kind,) = html.fromstring(client.get("/public/council/").text).xpath("//input[@name='kind']/@value")
    urls = ("/public/", "/public/council/", "/public/search/?q=指針", f"/public/search/?q=指針&kind={kind}")
    return served | {str(key) in client.get(url).text for url in urls}


def test_a_consultation_goes_over_two_meetings_to_its_published_opinion_with_nothing_typed_twice(w):

    def approve_and_issue(page, number):
        """Each step leads to the next, and the wait for the 決裁 to the meeting."""
        waiting = press(visitor, page, "決裁依頼", document_number=number)
        assert waiting.url.startswith("/council/meetings/")
        follow_task(w.desk.head, "papers_to_approve", "決裁")
        return press(
            visitor, follow_task(w.secretary, "papers_to_send", "発出してPDFを作成"), "送付を登録", way="visit"
        )

    def decide(meeting, **typed):
        board = visitor.open(reverse("run_meeting", args=[meeting.pk]))
        press(visitor, board, "結果を記録", method="none", **typed)
        adjourned(meeting)

    choose()
    visitor = Visitor(w.secretary)
    page = press(visitor, visitor.open(reverse("view_agenda", args=[w.meeting.pk])), "諮問書を作成")
    page = approve_and_issue(press(visitor, page, "保存", reasons="手順を改めるため。"), "見本第7号")
    assert page.url == reverse("view_agenda", args=[w.meeting.pk])
    request = "".join(text_of(content_of(w.item.papers.get().file)).split())
    assert [words for words in (TITLE, "見本甲様", "区長", "第129条", "手順を改めるため") if words not in request] == []
    decide(w.meeting, result=Result.CONTINUED)
    assert letter_tasks(w.secretary) == []

    second = sitting(members=0, term=w.term, held_on=TODAY)
    page = press(visitor, visitor.open(reverse("view_agenda", args=[second.pk])), "次第に追加")
    assert "改めて追加" not in page.response.text
    assert [*second.papers.values_list("title", "is_ready")] == [("諮問第1号の諮問書", True)]
    decide(second, result=Result.CONDITIONAL, conditions=CONDITIONS)

    page = follow_task(w.secretary, "opinions_to_draft", "答申書を作成")
    opinion = CouncilLetter.objects.get(kind=LetterKind.OPINION)
    assert browser(w.clerk).get(opinion.get_absolute_url()).status_code == 404
    assert letter_tasks(w.secretary) == ["council_letter_drafts"]
    page = press(visitor, page, "記録", confirmed_on=str(TODAY))
    assert "最後に使用した番号は、見本第7号" in page.response.text
    page = approve_and_issue(page, "見本第8号")
    notice = Notice.objects.get(user=w.clerk, text__contains="答申書")
    assert CONDITIONS in browser(w.clerk).get(notice.url).text
    assert letter_tasks(w.secretary) == ["opinions_to_publish"]
    assert "公開しない" in map(words_of, page.buttons())
    assert press(visitor, page, "公開").url == reverse("meeting_results", args=[second.pk])

    key = opinion.publication.key
    printed = "".join(text_of(Client().get(reverse("public_opinion_pdf", args=[key])).getvalue()).split())
    expected = [TITLE, "付け見本第7号で受けた諮問第１号", CONDITIONS, f"{w.meeting}（継続審議）", str(second), "見本甲"]
    assert [words for words in [*expected, "見本第8号"] if words not in printed] == []
    word = visitor.client.get(reverse("export_council_letter", args=[opinion.pk])).getvalue()
    assert CONDITIONS in ZipFile(BytesIO(word)).read("word/document.xml").decode()
    choose(Mode.NONE)
    for meeting in (w.meeting, second):
        published_minutes(meeting)
        minutes = Client().get(reverse("public_minutes", args=[meeting.token])).text
        assert "【諮問第１号】" in minutes
        assert str(key) in minutes
    assert (Consultation.objects.count(), letter_tasks(w.secretary)) == (1, [])


def test_a_number_that_is_typed_at_the_issue_is_saved_with_it_or_not_at_all(w):
    letters.issued(letters.edited(letters.drafted(w.item, LetterKind.CONSULTATION), document_number="見本第1号"))
    draft = letters.confirmed(letters.drafted(letters.decided(w.item)))
    end_transaction()
    visitor = Visitor(w.secretary)
    page = visitor.open(reverse("issue_council_letter", args=[draft.pk]))
    for number, complaint in (("見本第1号", "同じ番号でよいこと"), ("あ" * 61, "60文字")):
        page = visitor.press(page, page.primary()[0], {"document_number": number})
        draft.refresh_from_db()
        assert (page.status, draft.document_number, draft.is_draft) == (422, "", True)
        assert complaint in page.response.text
        assert page.root.xpath("//input[@name='document_number']/@value") == [number]
    press(visitor, page, "発出してPDFを作成", document_number="見本第2号")
    draft.refresh_from_db()
    assert (draft.document_number, dispatch_of(draft).number, draft.confirmed_on) == ("見本第2号", "見本第2号", TODAY)


def test_a_continued_item_is_offered_to_a_later_meeting_only(w):
    letters.issued(letters.drafted(w.item, LetterKind.CONSULTATION))
    record_outcome(w.item, result=Result.CONTINUED, actor=SYSTEM)
    sitting(members=0, term=w.term, held_on=TODAY - timedelta(40))
    later = sitting(members=0, term=w.term, held_on=TODAY)
    (task,) = tasks(w.secretary, "carried_items")
    visitor = Visitor(w.secretary)
    text = press(visitor, visitor.open(task.step_url), "次第に追加").response.text
    assert later.items.get().consultation == w.item.consultation
    assert "未確定" not in text


def test_an_attached_draft_does_not_outlive_the_result_or_the_number_that_it_states(w):
    draft = letters.drafted(letters.decided(w.item), upload=Upload("答申.pdf", pdf()))
    client = browser(w.secretary)

    def keeps_its_pdf(draft):
        response = client.post(reverse("refresh_dispatch", args=[dispatch_of(draft).pk]))
        page = client.get(response["Location"]).text
        draft.refresh_from_db()
        assert ("添付し直して" in page) == (draft.upload is None)
        return draft.upload is not None

    with rolled_back():
        item = letters.asked(w.meeting)
        request = letters.drafted(item, LetterKind.CONSULTATION, upload=Upload("諮問.pdf", pdf()))
        correct_consultation_number(item, number=5, **WHY)
        assert not keeps_its_pdf(request)
    with rolled_back():
        undo_outcome(w.item.outcome, **WHY)
        record_outcome(w.item, result=Result.REJECTED, actor=SYSTEM)
        assert not keeps_its_pdf(draft)
    stored(w.chair, ends_on=TODAY - timedelta(1))
    assert keeps_its_pdf(draft)


def test_an_opinion_quotes_the_question_and_hands_its_conditions_on(w):
    question = "保存期間を短縮することの可否"
    letters.issued(letters.edited(letters.drafted(w.item, LetterKind.CONSULTATION), question=question))
    opinion = letters.issued(letters.drafted(letters.decided(w.item)))
    visitor = Visitor(w.secretary)
    page = visitor.open(opinion.get_absolute_url())
    assert f"諮問事項：{question}" in page.response.text
    assert "確認（会長）" not in page.response.text
    assert "確認（会長）" in browser(w.clerk).get(opinion.get_absolute_url()).text
    assert [task.title for task in tasks(w.clerk, "follow_ups")] == [CONDITIONS]
    assert "条件を要対応事項に登録" not in page.response.text


def test_the_day_of_a_condition_is_given_at_the_issue_and_a_target_day_is_never_shown_as_a_deadline(w):
    def when():
        (chip,) = html.fromstring(browser(w.clerk).get("/?source=follow_ups").text).find_class("due")
        return chip.text_content().strip()

    choose(Mode.NONE)
    draft = letters.confirmed(letters.drafted(letters.decided(w.item)))
    with rolled_back():
        letters.issued(draft)
        assert when().startswith("目安 ")
    visitor = Visitor(w.secretary)
    page = press(visitor, visitor.open(reverse("meeting_results", args=[w.meeting.pk])), "内容を確認して進む")
    due = TODAY + timedelta(40)
    press(visitor, page, "発出してPDFを作成", due_on=str(due))
    assert w.item.follow_ups.get().due_on == due
    assert when().endswith(f"{due.day}日まで")


def test_the_conditions_of_a_long_past_meeting_are_noted_only_by_hand(w):
    item = letters.asked(sitting(members=0, term=w.term, held_on=TODAY - timedelta(100)), departments=[w.department])
    opinion = letters.issued(letters.drafted(letters.decided(item)))
    assert not item.follow_ups.exists()
    visitor = Visitor(w.secretary)
    press(visitor, press(visitor, visitor.open(opinion.get_absolute_url()), "条件を要対応事項に登録"), "登録")
    follow_up = item.follow_ups.get()
    assert (follow_up.task, follow_up.department.name) == (CONDITIONS, "収納課")
    assert "答申の条件・意見" in browser(w.clerk).get(follow_up.get_absolute_url()).text


def test_an_opinion_leaves_the_public_pages_with_each_of_its_grounds(w):
    record_outcome(w.item, result=Result.CONTINUED, actor=SYSTEM)
    (item,) = add_carried_items(sitting(members=0, term=w.term, held_on=TODAY), actor=SYSTEM)
    opinion = letters.published(letters.drafted(letters.decided(item)))
    assert public_traces(opinion) == {True}
    closed = {"is_public": False, "closed_ground": "見本の理由"}
    for change in (
        lambda: stored(item, **closed),
        lambda: stored(w.item, **closed),
        lambda: stored(w.meeting, **closed),
        lambda: undo_outcome(item.outcome, **WHY),
        lambda: cancel_dispatch(dispatch_of(opinion), on=TODAY, **WHY),
    ):
        with rolled_back():
            change()
            assert public_traces(opinion) == {False}
            with refused(DomainError):
                publish_opinion(opinion, **by_system())
    withhold_opinion(opinion, **WHY)
    assert (public_traces(opinion), letter_tasks(w.secretary)) == ({False}, [])


def test_a_later_search_reads_only_the_opinions_that_it_shows(w):
    opinion = letters.published(letters.drafted(letters.decided(w.item)))
    end_transaction()
    assert public_traces(opinion) == {True}
    with CaptureQueriesContext(connection) as queries:
        Client().get(reverse("public_search"), {"q": "防犯カメラ"})
    assert [query for query in queries if '"councils_councilletter"."reasons"' in query["sql"]] == []
    withhold_opinion(opinion, **WHY)
    end_transaction()
    assert public_traces(opinion) == {False}


def test_a_corrected_result_asks_for_a_correction_that_keeps_the_typed_reasons(w):
    first = letters.published(letters.edited(letters.drafted(letters.decided(w.item)), reasons="妥当である。"))
    undo_outcome(w.item.outcome, **WHY)
    with refused(DomainError, "結果がありません"):
        correct_dispatch(dispatch_of(first), **by_system())
    letters.decided(w.item, "半年後に報告すること。")
    follow_task(w.secretary, "council_letters_to_correct", "訂正の書類を作成")
    second = letters.published(CouncilLetter.objects.get(status="draft"))
    assert (second.conditions, second.reasons) == ("半年後に報告すること。", "妥当である。")
    assert (public_traces(first), public_traces(second), letter_tasks(w.secretary)) == ({False}, {True}, [])


def test_a_cancelled_correction_does_not_publish_the_earlier_opinion_again(w):
    first = letters.published(letters.drafted(letters.decided(w.item)))
    second = letters.published(correct_dispatch(dispatch_of(first), **by_system()))
    cancel_dispatch(dispatch_of(second), reason="誤りのため", **by_system())
    assert list(CouncilLetter.objects.in_force()) == [first]
    assert public_traces(first) == {False}


def test_other_words_or_another_chair_need_a_new_confirmation(w):
    draft = letters.edited(letters.confirmed(letters.drafted(letters.decided(w.item))), document_number="見本第1号")
    visitor = Visitor(w.secretary)
    press(visitor, visitor.open(reverse("edit_council_letter", args=[draft.pk])), "保存")
    draft.refresh_from_db()
    assert draft.confirmed_on == TODAY
    draft = letters.edited(draft, reasons="書き加えた理由")
    with refused(DomainError, "会長の確認"):
        issue_council_letter(draft, **by_system())
    letters.confirmed(draft)
    stored(w.chair, ends_on=TODAY - timedelta(1))
    elect(w.term, "見本乙", starts_on=TODAY)
    with refused(FactsChanged, "発信者"):
        issue_council_letter(draft, **by_system())
    refresh_dispatch(dispatch_of(draft), **by_system())
    draft.refresh_from_db()
    assert (draft.sender[-3:], draft.confirmed_on, draft.reasons) == ("見本乙", None, "書き加えた理由")


def test_another_organ_asks_and_is_answered_and_the_office_hears_for_a_department_without_accounts(w):
    schools = DepartmentFactory(name="学務課", parent=OrganFactory(name="教育委員会"))
    item = letters.asked(w.meeting, departments=[schools])
    request = letters.issued(letters.drafted(item, LetterKind.CONSULTATION))
    opinion = letters.issued(letters.drafted(letters.decided(item)))
    assert {request.sender, dispatch_of(request).organ, opinion.addressee} == {"練馬区教育委員会"}
    assert "練馬区教育委員会御中" in "".join(text_of(content_of(opinion.file)).split())
    assert Notice.objects.get(url=opinion.get_absolute_url()).user == w.desk.clerk


def test_the_meeting_has_only_the_consultation_letter_in_force(w):
    def laid():
        return [*w.item.papers.filter(is_removed=False).values_list("number", "file__digest")]

    first = letters.issued(letters.drafted(w.item, LetterKind.CONSULTATION, upload=Upload("諮問.pdf", pdf())))
    correct_consultation_number(w.item, number=5, **WHY)
    assert letter_tasks(w.secretary) == ["council_letters_to_correct"]
    second = letters.issued(correct_dispatch(dispatch_of(first), **by_system()))
    assert (second.consultation_number, second.upload, laid()) == (5, None, [(1, second.file.digest)])
    cancel_dispatch(dispatch_of(second), on=TODAY, **WHY)
    assert laid() == [(1, first.upload.digest)]
    cancel_dispatch(dispatch_of(first), on=TODAY, **WHY)
    assert laid() == []


def test_the_approver_reads_an_attached_draft_and_the_department_does_not(w):
    choose()
    department = DepartmentFactory(name="総務課")
    head = person(Role.HEAD, department)
    draft = letters.confirmed(letters.drafted(letters.decided(w.item), upload=Upload("答申.pdf", pdf())))
    submitted(draft, SimpleNamespace(clerk=person(Role.SECRETARIAT, department)))
    assert (may_read(head, draft.upload), may_read(w.clerk, draft.upload)) == (True, False)


def test_a_dropped_draft_does_not_keep_a_mistaken_number(w):
    draft = letters.drafted(w.item, LetterKind.CONSULTATION)
    url = reverse("strike_out_consultation", args=[w.item.consultation_id])
    assert "下書きは、先に取りやめ" in browser(w.secretary).post(url, {"reason": "誤り"}).text
    drop_council_letter(draft, **WHY)
    browser(w.secretary).post(url, {"reason": "誤り"})
    assert not Consultation.objects.exists()


def test_past_meetings_and_a_body_without_letters_raise_no_task(w):
    def results_of(meeting):
        return browser(w.secretary).get(reverse("meeting_results", args=[meeting.pk])).text

    past = letters.decided(letters.asked(sitting(members=0, term=w.term)))
    record_outcome(letters.asked(w.meeting), result=Result.APPROVED, settled_before=True, actor=SYSTEM)
    assert letter_tasks(w.secretary) == []
    assert reverse("draft_opinion", args=[past.pk]) in results_of(past.meeting)
    letters.decided(w.item)
    assert letter_tasks(w.secretary) == ["opinions_to_draft"]
    stored(w.meeting.body, omits_letters=True)
    assert letter_tasks(w.secretary) == []
    assert "答申書" not in results_of(w.meeting)
    with refused(DomainError, "使用しない設定"):
        letters.drafted(w.item)


def test_typed_markup_and_placeholders_stay_text_on_both_papers(w):
    typed = "<img src=x>{title}&amp;"
    client = browser(w.secretary)
    letters.decided(w.item)
    pages = []
    for kind in LetterKind:
        values = dict.fromkeys(["document_number", "title", "addressee", "sender", *SECTIONS[kind]], typed)
        letter = letters.edited(letters.drafted(w.item, kind), **values)
        for route in ("view_councilletter", "edit_council_letter", "issue_council_letter"):
            pages.append(client.get(reverse(route, args=[letter.pk])).text)
        word = client.get(reverse("export_council_letter", args=[letter.pk])).getvalue()
        pages.append(ZipFile(BytesIO(word)).read("word/document.xml").decode())
    page = reverse("public_opinion", args=[letters.published(letter).publication.key])
    pages += [client.get(url).text for url in (page, "/public/council/", "/public/search/?q=答申書")]
    for text in pages:
        assert "<img src=x" not in text
        assert "&lt;img src=x&gt;{title}&amp;amp;" in text


def test_a_correction_moves_neither_the_day_of_asking_nor_of_answering_and_the_old_address_leads_to_it(w):
    asked_on = TODAY - timedelta(40)
    answered_on = TODAY - timedelta(7)
    request = letters.issued(letters.edited(letters.drafted(w.item, LetterKind.CONSULTATION), paper_day=asked_on))
    letters.issued(correct_dispatch(dispatch_of(request), **by_system()))
    draft = letters.confirmed(letters.drafted(letters.decided(w.item)))
    first = letters.published(letters.edited(draft, paper_day=answered_on))
    assert f"{format_date(asked_on)}　諮問" in first.course
    second = letters.published(correct_dispatch(dispatch_of(first), **by_system()))
    old = reverse("public_opinion", args=[first.publication.key])
    for url in (old, "/public/council/", "/public/search/?q=指針"):
        text = Client().get(url, follow=True).text
        assert format_date(answered_on) in text
        assert f"（{format_date(TODAY)} 訂正）" in text
    old_pdf = reverse("public_opinion_pdf", args=[first.publication.key])
    assert Client().get(old_pdf, follow=True).getvalue() == content_of(second.file)
    withhold_opinion(second, **WHY)
    assert Client().get(old).status_code == 404


def test_a_consultation_that_left_the_agenda_is_a_task_until_its_letter_is_cancelled(w):
    request = letters.issued(letters.drafted(w.item, LetterKind.CONSULTATION))
    client = browser(w.secretary)
    assert "諮問書を発出済み" in client.get(reverse("remove_agenda_item", args=[w.item.pk])).text
    remove_agenda_item(w.item, **WHY)
    assert "次第から削除" in browser(w.clerk).get(request.get_absolute_url()).text
    page = follow_task(w.secretary, "council_letters_to_correct", "諮問書の取消し")
    assert client.post(page.url, {"reason": "諮問が取り下げられたため"}).status_code == 303
    assert letter_tasks(w.secretary) == []
