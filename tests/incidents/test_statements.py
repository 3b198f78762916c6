"""事故の書類: drafted from the facts, edited, issued once and for all, dropped with a reason, compared."""

import re
from datetime import date, timedelta
from functools import partial

import pytest
from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from incidents.cases.figures import parse
from incidents.cases.services.reporting import accept_incident
from incidents.cases.services.rows import count
from incidents.cases.step_helpers import tab_url
from incidents.duties.standing import duties_of
from incidents.models import (
    Counted,
    DutyAnswer,
    DutyReply,
    Incident,
    IncidentStatus,
    Statement,
    StatementKind,
    StatementSection,
    TimelineEvent,
)
from incidents.public_explanation.status import explanation_status
from incidents.statements import checks, services
from incidents.statements.completeness import LEAK_ITEMS
from incidents.statements.harm import lacks_harm
from incidents.statements.missing_facts import redraft
from incidents.statements.recipients import notice_recipients
from incidents.statements.services import Words
from incidents.statements.staff_names import NamesStaff
from nerima_core.dispatches.errors import NoLongerDraft
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services.after_issue import record_sending
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.files.services import content_of
from nerima_core.history.errors import DomainError, IssuedIsFrozen, ReasonRequired, StaleEdit
from nerima_core.history.fact_snapshots import FactsChanged
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from nerima_core.printing.errors import MissingGlyphs
from nerima_privacy.bench.timing import statements as asked
from nerima_privacy.bench.visitors import Visitor
from tests.dispatches.desk import dispatch_of
from tests.ending import end_transaction
from tests.incidents.factories import confirmed, known, reported, ticked
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.printing.papers import fold, pages_of, text_of
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db

TODAY = timezone.localdate()
KNOWN = date(2024, 5, 10)


def case(department=None, **values):
    """An accepted case known on May 10, 2024, to be reported under 4号."""
    given = {"occurred_on": "令和6年5月9日", "department_knew_on": "令和6年5月10日", "cause": "確認不足"} | values
    incident = accept_incident(reported(department, figures="101名分", **given), actor=SYSTEM)
    answer = DutyAnswer(incident=incident, head="rule43-4", reply=DutyReply.YES, answered_on=KNOWN)
    answer.save_as(SYSTEM, action="edit_incident")
    return incident


def judged(incident):
    """With every other head answered 「非該当」, as a 確報 requires."""
    for question in duties_of(incident, TODAY).unsettled:
        answer = DutyAnswer(
            incident=incident, head=question.head.code, reply="no", reason="確認済み", answered_on=KNOWN
        )
        answer.suggested = question.suggestion.reply
        answer.save_as(SYSTEM, action="answer_duties")
    return incident


def event(incident, day, text, **given):
    row = TimelineEvent(incident=incident, day=day, text=text, position=incident.events.count(), **given)
    row.full_clean()
    return row.save_as(SYSTEM, action="edit_incident")


def drafted(incident=None, kind=StatementKind.COUNCIL_REPORT, law="", day=KNOWN):
    """An outward paper gets the account that it needs."""
    incident = incident or case()
    if not law and incident.status == IncidentStatus.OPEN and not explanation_status(incident).is_ready(kind):
        confirmed(incident)
    return services.draft_statement(incident, kind=kind, law=law, paper_day=day, actor=SYSTEM)


def texts(statement):
    return {row.key: row.text for row in statement.sections.filter(is_removed=False)}


def edited(statement, title="", **words):
    """The statement with the texts `words` (by key) in place of the drafted ones."""
    statement.refresh_from_db()
    headings = {row.key: row.heading for row in statement.sections.all()}
    return services.edit_statement(
        statement,
        title=title or statement.title,
        issuer=statement.issuer,
        paper_day=statement.paper_day,
        words={key: Words(headings[key], text) for key, text in words.items()},
        lock=statement.lock,
        actor=SYSTEM,
        number="6練総情第12号",
    )


def issued(statement, on=KNOWN, *, means="", facts_checked=False, is_sent=True, **given):
    """The paper as it left on the day `on`: issued and sent today, or entered as having left before."""
    by = {"on": TODAY, "actor": SYSTEM}
    if facts_checked:
        if (
            not statement.law
            and explanation_status(incident := Incident.objects.get(pk=statement.incident_id)).needs_review
        ):
            confirmed(incident)
        services.refresh_statement(statement, **by)
        ticked(statement)
    statement.refresh_from_db()
    if statement.kind == StatementKind.NOTICE:
        given["reach"] = given.get("reach") or notice_recipients(statement)[1]
    if on != TODAY:
        given["particulars"] = IssueDetails(sent_on=on, way=means)
    statement = services.issue_statement(statement, lock=statement.lock, **given, **by)
    if on == TODAY and is_sent:
        record_sending(dispatch_of(statement), sent_on=on, way=means, **by)
    return statement


def redrafted(report, *keys):
    with transaction.atomic():
        redraft(services.locked_draft(report, SYSTEM, "redraft_section"), keys, SYSTEM)


def complete(statement, answers_harm=True):
    """Every item answered, nothing left to be filled in."""
    statement.incident.refresh_from_db()
    if answers_harm and lacks_harm(statement):
        statement.incident.store_as(SYSTEM, action="edit_incident", leakage="yes")
        redrafted(statement, "overview", "changes")
        ticked(statement)
    if not statement.law:
        return edited(statement)
    words = {key: text.replace("（記入してください）", "03-0000-0000") for key, text in texts(statement).items()}
    return edited(statement, **{key: "なし" if not text or text == "調査中" else text for key, text in words.items()})


def page(name, statement):
    return reverse(name, args=[statement.incident_id, statement.pk])


def with_cause(statement, text):
    section = statement.sections.get(key="cause")
    section.text = text
    section.full_clean()
    section.save_as(SYSTEM, action="edit_statement")
    return statement


def _case_with_layouts():
    seed_layouts(SYSTEM)
    return case()


_case, incident = shared(_case_with_layouts)
_office, office = shared(partial(signed_in, Role.OFFICE))


def test_a_council_report_is_drafted_from_the_account(incident):
    confirmed(incident, state="回収しました。", course="5月9日｜通知を発送", measures="二人で確認する")
    told = texts(drafted(incident, day=date(2024, 5, 20)))
    summary, state, *others = told["overview"].splitlines()
    assert (summary, state) == (incident.summary, "回収しました。")
    assert {"発生日：令和6年5月9日（木）", "件数・人数：101名分", "原因：確認不足"} <= set(others)
    assert (told["course"], told["after"]) == ("5月9日｜通知を発送", "二人で確認する")


@pytest.mark.both_engines
def test_the_prompt_report_has_the_nine_items_in_their_order(incident):
    statement = drafted(incident, kind=StatementKind.PROMPT, law="act")
    items = [row for row in statement.sections.all() if row.key in LEAK_ITEMS]
    assert [row.heading for row in items] == [
        "概要",
        "保有個人情報の項目",
        "本人の数",
        "原因",
        "二次被害またはそのおそれの有無およびその内容",
        "本人への対応の実施状況",
        "公表の実施状況",
        "再発防止のための措置",
        "その他参考となる事項",
    ]
    told = texts(statement)
    assert (told["persons"], told["cause"], told["publication"]) == ("101名分", "確認不足", "")
    assert told["heads"] == "個人情報の保護に関する法律施行規則第43条第4号（本人の数が100人を超える）"
    printed = fold(text_of(content_of(issued(edited(statement, reporter="区長", contact="情報公開課")).file)))
    assert "個人情報保護委員会御中" in printed
    assert (
        printed.index("一概要")
        < printed.index("五二次被害")
        < printed.index(fold("九その他参考となる事項（記載なし）"))
    )


def test_a_report_under_the_number_law_is_one_of_its_own(incident):
    with pytest.raises(DomainError, match="該当する号がありません"):
        drafted(incident, StatementKind.PROMPT, "mynumber")
    DutyAnswer(incident=incident, head="mynumber-4", reply="yes", answered_on=KNOWN).save_as(
        SYSTEM, action="edit_incident"
    )
    statement = drafted(incident, StatementKind.PROMPT, "mynumber")
    assert statement.title == "特定個人情報の漏えい等報告（速報）"
    assert "第43条" not in texts(statement)["heads"]
    assert statement.sections.get(key="data_items").heading == "特定個人情報の項目"


def test_an_item_without_an_answer_keeps_its_place_and_number(office, incident):
    statement = drafted(incident, kind=StatementKind.FINAL, law="act")
    said = fold(office.get(statement.get_absolute_url()).content.decode())
    assert "五二次被害" in said
    assert "九その他参考となる事項" in said


NO_ANSWERS = [
    "", "調査中", "不明", "不明。", "不明（理由：）", "不明（理由：…）", "。", "-", "―", "？", "未定", "確認中です。",
    "不明です", "同上", "\u200b", "不明（理由：。）", "不明(理由：不明)", "わからない。", "未 定",
]  # fmt: skip
ANSWERS = [
    "不明（理由：端末が見つからず、調査中のため）", "不明(理由:記録がないため)。", "なし", "該当なし。", "無", "0件",
    "未定の様式を用いたため",
]  # fmt: skip


def test_what_was_to_be_filled_in_stops_the_paper(incident):
    with pytest.raises(checks.Unfilled, match="問合せ"):
        issued(drafted(incident, StatementKind.PROMPT, "act"))


def boxes(client, statement):
    form = client.get(page("complete_statement", statement)).context["form"]
    return {name: value for name in form.fields if (value := form[name].value()) is not None}


def test_the_office_drafts_edits_and_issues_on_the_pages(office, incident):
    draft_page = reverse("draft_statement", args=[incident.pk])
    given = {"kind": "leak-report-prompt", "law": "", "paper_day": "R6.5.12"}
    stopped = office.post(draft_page, given)
    assert (stopped.status_code, "根拠となる法律" in stopped.content.decode()) == (422, True)
    answer = office.post(draft_page, given | {"law": "act"})
    statement = Statement.objects.get()
    assert answer.headers["Location"] == statement.get_absolute_url()
    panel = office.get(tab_url(incident, "statements")).content.decode()
    assert "漏えい等報告（速報）" in panel
    assert "不足 3" in panel  # 文書番号, and the blanks of 報告者 and 問合せ先
    issue = {"issuing": "left", "sent_on": "R6.5.12", "means": "form", "lock": str(complete(statement).lock)}
    stopped = office.post(page("issue_statement", statement), issue | {"sent_on": "R6.5.9"})
    assert (stopped.status_code, "より前には送付できません" in stopped.content.decode()) == (422, True)
    assert office.post(page("issue_statement", statement), issue).status_code == 303
    assert "発出済" in office.get(tab_url(incident, "statements")).content.decode()


def test_the_panel_counts_what_a_paper_lacks(office, incident):
    drafted(incident, StatementKind.FINAL, "act")
    assert re.search(r"不足 [1-9]", office.get(tab_url(incident, "statements")).content.decode())


def test_papers_are_made_while_the_case_is_open():
    incident = reported()
    with pytest.raises(NotPermitted):
        drafted(incident)
    assert incident.status == IncidentStatus.REPORTED


def test_pages_ask_the_same_for_many_papers_as_for_few(incident):
    visitor = Visitor(person(Role.OFFICE))
    issued(drafted(incident))
    pages = [tab_url(incident, "statements")]
    pages.append(drafted(incident).get_absolute_url())
    issued(drafted(incident))
    end_transaction()
    few = [asked(lambda url=url: visitor.get(url)) for url in pages]
    for number in range(3):
        event(incident, "令和6年5月10日", f"出来事{number}")
    issued(drafted(incident))
    end_transaction()
    assert [asked(lambda url=url: visitor.get(url)) for url in pages] == few


def test_the_first_report_that_goes_out_is_the_day_of_reporting_to_the_outside(incident):
    judged(incident)
    for kind, day in ((StatementKind.FINAL, 14), (StatementKind.PROMPT, 12), (StatementKind.FINAL, 13)):
        issued(complete(drafted(incident, kind, law="act", day=date(2024, 5, day))), on=date(2024, 5, day))
    assert Incident.objects.get().reported_on.start == date(2024, 5, 12)
    assert incident.history.latest().action == "record_sending"


def test_the_day_on_a_paper_lies_between_the_day_of_knowing_and_the_day_of_issue(incident):
    with pytest.raises(checks.WrongPaperDay, match="発覚日（令和6年5月10日）から"):
        drafted(incident, day=KNOWN - timedelta(days=1))
    statement = drafted(incident, day=KNOWN + timedelta(days=2))  # a paper for the day after tomorrow
    with pytest.raises(checks.WrongPaperDay, match="発出日（令和6年5月10日）まで"):
        services.issue_statement(statement, lock=statement.lock, on=KNOWN, actor=SYSTEM)
    given = {"title": statement.title, "issuer": statement.issuer, "words": {}, "lock": statement.lock}
    with pytest.raises(checks.WrongPaperDay):
        services.edit_statement(statement, paper_day=date(2013, 1, 17), actor=SYSTEM, **given)
    assert issued(statement, on=KNOWN + timedelta(days=2)).status == PaperStatus.ISSUED


def test_a_day_with_a_layout_of_other_sections_is_refused_and_drops_none():
    old = case(occurred_on="平成24年12月1日", department_knew_on="平成24年12月3日")
    statement = drafted(old, day=date(2013, 1, 17))
    before = texts(statement)
    given = {"title": statement.title, "issuer": statement.issuer, "words": {}, "lock": statement.lock}
    with pytest.raises(DomainError, match="令和4年1月24日の書類は、項目の異なる様式"):
        services.edit_statement(statement, paper_day=date(2022, 1, 24), actor=SYSTEM, **given)
    moved = services.edit_statement(statement, paper_day=date(2013, 1, 18), actor=SYSTEM, **given)
    assert (moved.paper_day, texts(moved)) == (date(2013, 1, 18), before)


def test_a_course_of_events_too_long_for_a_section_is_named(incident):
    for _event in range(8):
        event(incident, "令和6年5月10日", "長" * 1500)
    with pytest.raises(DomainError, match=r"を作成できません"):
        drafted(incident, StatementKind.PROMPT, "act")
    assert not Statement.objects.exists()


class TestADraftForTheCouncil:
    _draft, statement = shared(lambda: drafted(Incident.objects.get()), scope="class")

    @pytest.mark.parametrize("words", ["（記入して下さい）", "【ご記入ください】", "電話番号（記入のこと）"])
    def test_words_to_be_filled_in_are_found_in_other_spellings(self, words, statement):
        statement = edited(statement, own_words=f"概要は{words}")
        with pytest.raises(checks.Unfilled, match="残っています"):
            issued(statement)

    def test_an_issued_paper_is_kept_and_never_changes_again(self, office, statement):
        statement = issued(statement)
        section = statement.sections.first()
        section.text = statement.title = "あとから"
        added = StatementSection(statement=statement, key="more", text="あとから")
        for row in (statement, section, added):
            with pytest.raises(IssuedIsFrozen):
                row.save_as(SYSTEM, action="edit_statement")
        statement.refresh_from_db()
        assert (statement.status, statement.issued_on) == (PaperStatus.ISSUED, KNOWN)
        assert fold(statement.title) in fold(text_of(content_of(statement.file)))
        for step in (
            lambda: edited(statement, overview="あとから"),
            lambda: services.refresh_statement(statement, on=KNOWN, actor=SYSTEM),
            lambda: issued(statement),
            lambda: services.drop_statement(statement, reason="誤り", actor=SYSTEM),
        ):
            with pytest.raises(NoLongerDraft, match="発出済"):
                step()
        answer = office.get(page("print_statement", statement))
        assert answer.headers["Location"] == reverse("download_file", args=[statement.file_id])
        assert statement.file.digest in office.get(statement.get_absolute_url()).content.decode()

    @pytest.mark.parametrize(
        ("where", "words"), [("own_words", "練馬　花子が発見した"), ("title", "練馬花子の件"), ("issuer", "練馬 花子")]
    )
    def test_names_of_staff_never_leave_in_a_paper(self, where, words, statement):
        person(Role.CLERK, name="練馬 花子")
        if where == "own_words":
            edited(statement, own_words=words)
        else:
            setattr(statement, where, words)
            statement.save_as(SYSTEM, action="edit_incident")
        with pytest.raises(NamesStaff, match=r"練馬 花子.*保育士Ａ"):
            issued(statement)

    def test_titles_and_speakers_who_are_no_users_may_stand_in_a_paper(self, statement):
        department = DepartmentFactory(name="保育課")
        person(Role.HEAD, department, name="保育課長")
        person(Role.ADMIN, name="管理者")
        statement = edited(
            statement, own_words="石神井 太郎 教育長は「お詫びしたい。」とした。保育課長が指定管理者に確認した。"
        )
        assert issued(statement).status == PaperStatus.ISSUED

    @pytest.mark.parametrize("day", [KNOWN - timedelta(days=1), TODAY + timedelta(days=1)])
    def test_a_paper_goes_out_between_the_day_of_knowing_and_today(self, day, statement):
        with pytest.raises(ValidationError, match="送付した日"):
            issued(statement, on=day)

    def test_what_has_no_shape_stops_the_paper_unless_it_may_be_replaced(self, statement):
        statement = edited(statement, own_words="\U000e0fff\u0378がある")
        with pytest.raises(MissingGlyphs):
            issued(statement)
        assert issued(statement, allow_missing=True).file is not None

    def test_a_paper_is_dropped_with_a_reason(self, statement):
        with pytest.raises(ReasonRequired):
            services.drop_statement(statement, reason=" ", actor=SYSTEM)
        assert services.drop_statement(statement, reason="不要になった", actor=SYSTEM).status == PaperStatus.DROPPED
        with pytest.raises(NoLongerDraft):
            issued(statement)

    def test_of_two_who_edit_at_once_the_second_sees_what_the_first_saved(self, office, statement):
        first, second = office, signed_in(Role.OFFICE)
        opened = [boxes(client, statement) for client in (first, second)]
        assert (
            first.post(page("complete_statement", statement), opened[0] | {"text_own_words": "先の文"}).status_code
            == 303
        )
        answer = second.post(page("complete_statement", statement), opened[1] | {"text_own_words": "後の文"})
        said = answer.content.decode()
        assert (answer.status_code, "先の文" in said, "後の文" in said) == (422, True, True)
        assert texts(statement)["own_words"] == "先の文"
        with pytest.raises(StaleEdit):
            services.issue_statement(statement, lock=0, on=TODAY, actor=SYSTEM)

    def test_a_department_reads_and_prints_its_papers_and_changes_none(self, statement):
        clerk = signed_in(Role.CLERK, statement.incident.department)
        assert clerk.get(statement.get_absolute_url()).status_code == 200
        assert clerk.get(page("print_statement", statement)).headers["Content-Type"] == "application/pdf"
        for name in ("complete_statement", "issue_statement", "drop_statement"):
            assert clerk.get(page(name, statement)).status_code == 403, name
        other = signed_in(Role.CLERK, DepartmentFactory(name="別の課"))
        assert other.get(statement.get_absolute_url()).status_code == 404
        kept = issued(statement).file
        assert clerk.get(reverse("download_file", args=[kept.pk])).status_code == 200
        assert other.get(reverse("download_file", args=[kept.pk])).status_code == 404

    def test_a_paper_of_another_case_is_not_found(self, office, statement):
        other = known()
        assert office.get(reverse("view_statement", args=[other.pk, statement.pk])).status_code == 404

    def test_what_did_not_go_out_says_so_on_every_page_of_paper_and_on_the_screen(self, office, statement):
        statement = edited(statement, own_words="概要の行\n" * 60)
        printed = pages_of(office.get(page("print_statement", statement)).content)
        assert len(printed) > 1
        assert all("下書き" in words for words in printed)
        assert 'class="statement-mark">下書き' in office.get(statement.get_absolute_url()).content.decode()
        dropped = services.drop_statement(drafted(statement.incident), reason="不要", actor=SYSTEM)
        assert "取りやめ" in text_of(office.get(page("print_statement", dropped)).content)
        assert "下書き" not in text_of(content_of(issued(statement).file))


class TestAFinalReport:
    _draft, final = shared(
        lambda: complete(drafted(judged(Incident.objects.get()), StatementKind.FINAL, "act")), scope="class"
    )

    def test_a_final_report_with_an_open_item_is_refused(self, final):
        for text in NO_ANSWERS:
            with rolled_back(text), pytest.raises(DomainError, match="原因"):
                checks.require_fit(with_cause(final, text))
        edited(final, cause="調査中")
        with refused(DomainError, match="原因"):
            issued(final)

    def test_a_final_report_may_name_a_gap_with_its_reason_or_say_that_there_is_nothing(self, final):
        for text in ANSWERS:
            with rolled_back(text):
                checks.require_fit(with_cause(final, text))
        assert issued(edited(final, cause=ANSWERS[0])).status == PaperStatus.ISSUED

    def test_facts_that_changed_since_are_looked_at_before_the_paper_goes_out(self, office, final):
        count(final.incident, parse("150名分"), Counted.AFFECTED, SYSTEM, "edit_incident")
        with pytest.raises(FactsChanged, match="本人の数"):
            issued(final)
        address = page("issue_statement", final)
        given = {"issuing": "print", "lock": final.lock}
        answer = office.post(address, given)
        assert (answer.status_code, "現在：150名分" in answer.content.decode()) == (409, True)


class TestAPromptReport:
    _draft, prompt = shared(
        lambda: complete(drafted(Incident.objects.get(), StatementKind.PROMPT, "act")), scope="class"
    )

    def test_marks_without_a_word_are_printed_as_a_blank(self, prompt):
        for text in ("。", "\u200b", "―"):
            assert with_cause(prompt, text).sections.get(key="cause").printed_text == "（記載なし）"

    def test_a_report_whose_head_was_found_not_to_apply_meanwhile_stays_a_draft(self, prompt):
        answer = DutyAnswer.objects.get(incident=prompt.incident)
        answer.reply, answer.reason = DutyReply.NO, "数え直したため"
        answer.save_as(SYSTEM, action="answer_duties")
        with pytest.raises(DomainError, match="該当する号がありません"):
            issued(prompt)
        prompt.refresh_from_db()
        assert prompt.status == PaperStatus.DRAFT
