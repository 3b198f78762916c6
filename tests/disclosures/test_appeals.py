"""An appeal from its filing to the decision that is in force after the ruling."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from lxml import html

from disclosures.appeals.current_decision import DecryptedPart, changes, decision_in_force
from disclosures.appeals.letter_facts import third_party_name_warnings
from disclosures.appeals.procedure_warnings import late_filing_warning, omissions, term_end
from disclosures.appeals.recitals import facts_of
from disclosures.appeals.rules import results_after
from disclosures.appeals.services import course as appeals
from disclosures.appeals.services.hearing import record_appeal_event, redecide_appeal
from disclosures.appeals.services.parties import Person, notify_party
from disclosures.appeals.services.reversals import undo_appeal_ruling
from disclosures.appeals.statistics import results_after_appeal
from disclosures.cases.open_points import refusals
from disclosures.cases.services.closing import awaited_executions
from disclosures.cases.steps import steps_of
from disclosures.decisions.services.documents import Found
from disclosures.execution.recipients import corrected_on
from disclosures.execution.services.third_parties import tell_third_party
from disclosures.letters.services import drafts, encrypted_texts, errors
from disclosures.letters.validation import validation_errors
from disclosures.models import EventKind, LetterKind, Look, OutcomeKind, PartyRole, Ruling
from nerima_core.common.wareki import format_date
from nerima_core.files.services import raw_content
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, Ward
from nerima_core.organization.services import assign
from tests.disclosures.factories import PERSON, ground, received
from tests.disclosures.letters import LATER, blank_pdf, drafted, edited, issued, text, ward
from tests.disclosures.pages import tab
from tests.disclosures.standing import again
from tests.disclosures.steps import ON, correction, decided, documented, executed, heard, name_withheld, notified
from tests.disclosures.test_law_requests import page, ruled
from tests.home.dashboards import tasks
from tests.incidents.pages import signed_in
from tests.organization.factories import person
from tests.organization.one_officer import choose_one_officer
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db

BY = {"on": LATER, "actor": SYSTEM}
DAY = timedelta(days=1)
FRIDAY = date(2024, 11, 29)


def _case():
    ward()
    return received()


_rows, case = shared(_case)


@pytest.fixture
def office():
    return signed_in(Role.OFFICE)


def landing(client, url, typed):
    return client.get(client.post(url, typed)["Location"]).text


def filed(outcome, day=ON, **given):
    return appeals.file_appeal(outcome, filed_on=day, claim="決定の取消しを求める。", **given, **BY)


def refusal_appealed(case, day=ON):
    return filed(notified(case, kind=OutcomeKind.ABSENT, reason="作成していないため。"), day)


def revoked(case, day, ruling=Ruling.UPHELD):
    """A disclosure against which one of two objectors has won."""
    thirds = [heard(case, name=name) for name in ("不服法人", "反対法人")]
    outcome = notified(documented(again(case), Found("相談票")))
    for third in thirds:
        tell_third_party(third, told_on=ON, **BY)
    return outcome, ruled(filed(outcome, appellant=Person(thirds[0])), ruling, day)


@pytest.mark.parametrize(
    ("day", "months", "last"),
    [
        (date(2026, 6, 15), 3, date(2026, 9, 15)),
        (date(2026, 4, 30), 3, date(2026, 7, 31)),
        (date(2024, 11, 29), 3, date(2025, 2, 28)),
        (date(2026, 6, 19), 3, date(2026, 9, 24)),
        (date(2024, 2, 29), 12, date(2025, 2, 28)),
    ],
)
def test_a_term_of_months_ends_by_the_calendar_on_an_open_day(day, months, last):
    assert term_end(day, months) == last


@pytest.mark.parametrize("day", [ON, date(2024, 8, 30)])
def test_a_late_appeal_is_received_and_flagged(case, office, day):
    outcome, last = notified(case, day), term_end(day, 3)
    assert late_filing_warning(filed(outcome, last)) == ""
    url = reverse("file_appeal", args=[case.pk, outcome.pk])
    assert "3か月" in landing(office, url, {"who": "requester", "filed_on": last + DAY})
    assert "3か月" in tab(office, case, "course")
    late = appeals.file_appeal(outcome, filed_on=date(2025, 9, 1), claim="", on=date(2025, 9, 1), actor=SYSTEM)
    assert "1年" in late_filing_warning(late)


def test_a_new_municipality_names_its_review_board_at_its_first_appeal(case, client):
    choose_one_officer(started_on=ON)
    client.force_login(user := person(Role.ADMIN))
    assign(user, user.assignments.get().department, Role.OFFICE, actor=SYSTEM)
    url = reverse("file_appeal", args=[case.pk, notified(case, ON).pk])
    assert client.post(url, {"who": "requester", "filed_on": ON, "review_board": "行政不服審査会"}).status_code == 303
    assert Ward.objects.get().review_board == "行政不服審査会"
    assert "諮問する審査会の名称" not in client.get(url).text


def test_the_hearing_has_its_papers_and_a_ruling_without_them_is_warned_of(case, office):
    day = FRIDAY
    appeal = refusal_appealed(case, day)
    rule = reverse("rule_appeal", args=[case.pk, appeal.pk])
    assert all(words in office.get(rule).text for words in ("弁明書の送付", "反論書", "終結の通知"))
    record = reverse("record_appeal_event", args=[case.pk, appeal.pk])
    order = {"kind": "order", "happened_on": day, "due_on": day + 14 * DAY, "note": "理由の記載"}
    for wrong in ({"due_on": ""}, {"note": ""}, {"kind": "corrected", "due_on": ""}, {"happened_on": day - DAY}):
        assert office.post(record, order | wrong).status_code == 422
    assert office.post(record, order).status_code == 303
    assert "理由の記載" in page(issued(drafted(case, LetterKind.ORDER, day)))
    record_appeal_event(appeal, kind=EventKind.PERIOD, happened_on=day, due_on=date(2024, 12, 20), **BY)
    record_appeal_event(appeal, kind=EventKind.ORAL_ASKED, happened_on=day, **BY)
    defence = page(issued(drafted(case, LetterKind.DEFENCE, day)))
    assert all(words in defence for words in ("作成していないため。", "令和6年12月20日までに"))
    assert "終結した" in page(issued(drafted(case, LetterKind.CONCLUSION, day)))
    assert [one[:4] for one in omissions(appeal, day)] == ["補正命令", "反論書の", "申立ての"]
    for kind in (EventKind.CORRECTED, EventKind.REBUTTAL, EventKind.ORAL_HELD):
        record_appeal_event(appeal, kind=kind, happened_on=day, **BY)
    assert omissions(appeal, day) == []
    assert "口頭意見陳述の実施" in tab(office, case, "course")
    consultation = page(drafted(case, LetterKind.CONSULTATION, day))
    assert all(words in consultation for words in ("以下「法」", "保有個人情報の本人", "弁明書の写し", "反論書の写し"))


def test_a_ruling_says_why_it_departs_from_the_report_and_is_sealed(case, office):
    day = FRIDAY
    appeal = refusal_appealed(case, day)
    notify_party(appeal.parties.get(), days={"defence_told_on": day}, **BY)
    appeals.consult_appeal(appeal, consulted_on=day, number="1", **BY)
    appeals.report_appeal(appeal, reported_on=day, conclusion=Ruling.UPHELD, **BY)
    url, typed = reverse("rule_appeal", args=[case.pk, appeal.pk]), {"ruled_on": day, "ruling": "rejected"}
    assert office.post(url, typed).status_code == 422
    answer = landing(office, url, typed | {"departure_reason": "再調査のため。"})
    assert ("「審理手続の終結の通知」が未了" in answer, "「弁明書の送付」が未了" in answer) == (True, False)
    letter = edited(drafted(case, LetterKind.RULING, day))
    assert all(words in page(letter) for words in ("謄本", "再調査のため。", "「法」とは"))
    assert page(letter).index("謄本") < page(letter).index("<h1")
    assert text(letter, "data_subject") == PERSON["name"]
    given = {"number": "1", "paper_day": letter.paper_day, "texts": {}, "lock": letter.lock, "actor": SYSTEM}
    with pytest.raises(errors.Incomplete, match="公印"):
        issued(drafts.edit_letter(letter, head={"seal": "公印省略"}, **given))


def test_the_report_is_kept_encrypted_and_each_reading_is_noted(case, office):
    appeal = appeals.consult_appeal(refusal_appealed(case), consulted_on=ON, number="1", **BY)
    url, pdf = reverse("report_appeal", args=[case.pk, appeal.pk]), blank_pdf()
    report = {"reported_on": ON, "conclusion": "rejected"}
    for content, status in ((b"text", 422), (pdf, 303)):
        assert office.post(url, report | {"pdf": SimpleUploadedFile("a.pdf", content)}).status_code == status
    assert office.post(url, report | {"number": "答申第1号"}).status_code == 303
    assert b"%PDF" not in raw_content(case.appeals.get().report_file)
    download = reverse("appeal_report_pdf", args=[case.pk, appeal.pk])
    assert download in tab(office, case, "course")
    looks = Look.objects.count()
    assert (office.get(download).content, Look.objects.count()) == (pdf, looks + 1)


def test_the_requesters_win_does_not_lift_a_third_partys(case):
    outcome, _ = revoked(case, ON)
    ruled(filed(outcome), Ruling.UPHELD, ON + DAY)
    with refused(DomainError, match="裁決により取り消され"):
        executed(outcome, on=ON + 30 * DAY)


def test_without_the_board_only_a_full_grant_follows(case):
    day = FRIDAY
    appeal = appeals.rule_appeal(refusal_appealed(case, day), ruled_on=day, ruling=Ruling.UPHELD, **BY)
    assert results_after(appeal) == [OutcomeKind.FULL]
    with refused(ValidationError, match="全部に応じる"):
        redecide_appeal(appeal, kind=OutcomeKind.REFUSED, decided_on=day, reason="理由", **BY)
    letter = drafted(case, paper_day=day, appeal=appeal)
    letter.layout_code = "letter-decision-partial"
    with pytest.raises(ValidationError, match="全部に応じる"):
        issued(letter.save_as(SYSTEM, action="load_demo"))


@pytest.mark.parametrize(
    ("day", "finding", "words"), [(ON, "unjust", "不作為は、不当である"), (date(2024, 12, 27), "", "違法または不当")]
)
def test_an_upheld_inaction_is_declared_and_binds_the_decision(case, day, finding, words):
    appeal = appeals.file_inaction_appeal(case, filed_on=day, claim="", **BY)
    appeals.rule_appeal(appeal, ruled_on=day, ruling=Ruling.UPHELD, grants_all=True, finding=finding, **BY)
    letter = drafted(case, LetterKind.RULING, day)
    assert words in text(letter, "ruling")
    letter = edited(letter, ruling="認容する。")
    assert [gap.label for gap in validation_errors(letter, encrypted_texts.decrypt_letter(letter))] == ["主文"]
    with refused(ValidationError, match="全部に応じる"):
        decided(case, OutcomeKind.ABSENT, reason="理由", decided_on=day, on=day)


def test_a_disclosure_that_is_revoked_before_its_notice_is_told_by_the_new_decision_alone(case):
    third = heard(case, name="不服法人")
    outcome = decided(documented(again(case), Found("相談票")))
    tell_third_party(third, told_on=ON, **BY)
    letter = drafted(case, paper_day=ON, outcome=outcome)
    ruled(filed(outcome, appellant=Person(third)), Ruling.UPHELD, ON)
    assert case.letters.get(pk=letter.pk).status == "dropped"
    assert "通知していない決定があります" not in refusals(case)
    assert "認容の裁決に基づく決定を通知していません" in refusals(case)


def test_an_appeal_against_a_decided_request_is_a_task(case):
    clerk, outcome = person(Role.OFFICE), notified(case, kind=OutcomeKind.ABSENT, reason="作成していないため。")
    assert tasks(clerk, "appeals") == []
    filed(outcome)
    assert [one.url for one in tasks(clerk, "appeals")] == [case.get_absolute_url()]


def test_a_revoked_disclosure_is_not_carried_out_and_is_decided_again(case, office):
    day = FRIDAY
    outcome, appeal = revoked(case, day)
    with refused(DomainError, match="裁決により取り消され"):
        executed(outcome, on=day + DAY)
    assert awaited_executions(again(case)) == []
    assert reverse("execute_disclosure", args=[case.pk, outcome.pk]) not in tab(office, case, "course")
    appellant, requester, objector = appeal.parties.order_by("pk")
    served = {"ruling": "原処分を取り消す。", "reason": "法人の利益を害する。"}
    first = issued(edited(drafted(case, LetterKind.RULING, day, party=appellant), **served))
    assert PERSON["name"] not in page(first)
    second = drafted(case, LetterKind.RULING, day, party=requester)
    assert {key: text(second, key) for key in served} == served
    assert [
        bool(list(third_party_name_warnings(one, encrypted_texts.decrypt_letter(one)))) for one in (first, second)
    ] == [False, True]
    issued(second)
    assert "裁決書を送付していない関係人がいます" in refusals(case)
    issued(drafted(case, LetterKind.CHANGE_TOLD, day, party=objector))
    assert refusals(case)[1:] == ["認容の裁決に基づく決定を通知していません"]
    redecide_appeal(appeal, kind=OutcomeKind.REFUSED, decided_on=day, reason="法人の利益を害するため。", **BY)
    assert "法人の利益を害するため。" in page(issued(drafted(case, paper_day=day, appeal=appeal)))
    assert refusals(case)[1:] == []
    with refused(DomainError, match="開示しない決定"):
        executed(outcome, on=day + 30 * DAY)
    assert results_after_appeal(2024) == [("全部開示", "認容", "不開示", 1)]
    assert executed(outcome, on=day - DAY).pk, "one from before the ruling can still be recorded"


def test_a_third_party_has_two_weeks_before_what_is_disclosed_again(case):
    day = FRIDAY
    outcome, appeal = revoked(case, day)
    parts = [DecryptedPart(outcome.documents.get(), "取引先", ground(), "法人の利益を害するため。")]
    redecide_appeal(appeal, kind=OutcomeKind.PARTIAL, decided_on=day, withheld=parts, notified_on=day, **BY)
    with refused(DomainError, match="第三者が反対"):
        executed(outcome, on=day + 14 * DAY)
    assert [one.follows_ruling for one in awaited_executions(again(case))] == [True]
    appellant, _, objector = appeal.parties.order_by("pk")
    letter = issued(drafted(case, LetterKind.RULING_TOLD, day, party=appellant))
    assert (text(letter, "decided_on"), "第86条第3項の規定" in page(letter)) == (format_date(day), True)
    with refused(DomainError, match="第三者に通知していません（法第86条第3項）"):
        executed(outcome, on=day + 20 * DAY)
    notify_party(objector, days={"disclosure_told_on": day}, **BY)
    assert executed(outcome, on=day + 20 * DAY).pk


def test_what_the_requester_wins_waits_for_an_objector_who_did_not_join(case):
    heard(case, name="反対法人")
    outcome = notified(again(case), kind=OutcomeKind.REFUSED, reason="法人の利益を害するため。")
    appeal = ruled(filed(outcome), Ruling.UPHELD, day := date(2024, 9, 10))
    with refused(DomainError, match="先に、裁決に基づく決定をして、第三者に通知"):
        executed(outcome, on=day + 20 * DAY)
    redecide_appeal(appeal, kind=OutcomeKind.FULL, decided_on=day + DAY, notified_on=day + DAY, **BY)
    notify_party(appeal.parties.get(role=PartyRole.OBJECTOR), days={"disclosure_told_on": day + DAY}, **BY)
    with refused(DomainError, match="第三者が反対"):
        executed(outcome, on=day + 14 * DAY)
    assert executed(outcome, on=day + 20 * DAY).pk


def test_the_new_decision_starts_from_the_old_parts_and_shows_what_is_newly_disclosed(case, office):
    case = documented(case, Found("相談票", 2, [name_withheld("同席者の氏名"), name_withheld("所見の欄")]))
    outcome = notified(case, kind=OutcomeKind.PARTIAL)
    appeal = ruled(filed(outcome), Ruling.PARTLY_UPHELD, ON + DAY)
    url = reverse("redecide_appeal", args=[case.pk, appeal.pk])
    form = html.fromstring(office.get(url).text).xpath("//main//form[@method='post']")[0]
    typed = {"kind": "partial", "decided_on": ON + DAY}
    for name, value in form.form_values():
        if name.startswith("withheld"):
            typed.setdefault(name, []).append(value)
    assert "元の決定と同じ" in office.post(url, typed).text
    first_row = {name: cells[:1] for name, cells in typed.items() if name.startswith("withheld")}
    assert office.post(url, typed | first_row).status_code == 303
    assert "新たに開示：相談票：所見の欄" in tab(office, case, "course")
    letter = drafted(case, appeal=appeal)
    assert (text(letter, "newly_shown"), text(letter, "withheld").count("\n")) == ("・相談票：所見の欄", 0)
    parts = [DecryptedPart(outcome.documents.get(), "同席者の姓", ground(), "他の個人の情報であるため。")]
    redecide_appeal(appeal, kind=OutcomeKind.PARTIAL, decided_on=ON + DAY, withheld=parts, **BY)
    with pytest.raises(errors.Outdated):
        issued(letter)
    narrowed = [f"相談票：{part}（同席者の姓を除く。）" for part in ("同席者の氏名", "所見の欄")]
    assert changes(again(case).appeals.get()) == (narrowed, [])
    assert "同席者の姓" in page(issued(drafts.redraft_letter(letter, actor=SYSTEM)))
    with refused(DomainError, match="発出済み"):
        redecide_appeal(appeal, kind=OutcomeKind.PARTIAL, decided_on=ON + DAY, withheld=parts, **BY)
    assert (decision_in_force(again(case).outcomes.get()).appeal, case.withholdings.standing().count()) == (appeal, 2)
    assert "裁決後の決定" in office.get(reverse("request_figures"), {"year": 2024}).text
    file = office.get(reverse("request_figures"), {"year": 2024, "export": "csv-utf8"}).getvalue().decode()
    assert "裁決の状況,,当初の決定：部分開示／裁決：一部認容／裁決後の決定：部分開示,件数 (件),1," in file.replace(
        '"', ""
    )
    defence = drafted(case, LetterKind.DEFENCE, appeal=filed(outcome, ON + 30 * DAY))
    assert "に対する「部分開示」の決定（令和6年6月25日付け" in text(defence, "decision")
    assert text(defence, "reason") == "「同席者の姓」　法第78条第1項第2号　他の個人の情報であるため。"


def test_an_objector_who_did_not_join_is_told_of_a_new_decision_to_disclose(case):
    heard(case)
    outcome = notified(documented(again(case), Found("相談票")), kind=OutcomeKind.REFUSED, reason="理由")
    appeal = ruled(filed(outcome), Ruling.UPHELD, ON)
    redecide_appeal(appeal, kind=OutcomeKind.FULL, decided_on=ON + 7 * DAY, notified_on=ON + 7 * DAY, **BY)
    for after, words in ((21, "第三者が反対"), (22, "第三者に通知していません")):
        with refused(DomainError, match=words):
            executed(outcome, on=ON + after * DAY)
    assert "裁決により開示する旨の通知（反対意見書を提出した第三者）" in open_steps(case)


def open_steps(case):
    return [one.title for one in steps_of(again(case), {"draft_letter"}, LATER) if one.is_open]


def test_each_order_to_correct_sets_a_period_and_is_sent_and_no_ruling_is_dated_before_it(case):
    appeal = refusal_appealed(case)
    for day in (ON, ON + 20 * DAY):
        record_appeal_event(appeal, kind=EventKind.ORDER, happened_on=day, due_on=day + 7 * DAY, note="理由", **BY)
        assert "補正命令書の送付（審査請求人）" in open_steps(case)
        letter = drafted(case, LetterKind.ORDER, day + 7 * DAY)
        with pytest.raises(errors.Incomplete, match="補正の期限"):
            issued(letter)
        issued(edited(letter, paper_day=day))
    with refused(ValidationError, match="審理手続の最後の日"):
        appeals.rule_appeal(appeal, ruled_on=ON + DAY, ruling=Ruling.INADMISSIBLE, **BY)


def test_a_mistaken_ruling_is_undone_with_what_followed_until_a_paper_has_gone_out(case, office):
    outcome, appeal = revoked(case, ON)
    notify_party(appeal.parties.first(), days={"ruling_told_on": ON}, **BY)
    parts = [DecryptedPart(outcome.documents.get(), "取引先", ground(), "法人の利益を害するため。")]
    redecide_appeal(appeal, kind=OutcomeKind.PARTIAL, decided_on=ON, withheld=parts, **BY)
    drafted(case, LetterKind.RULING)
    url = reverse("undo_appeal_ruling", args=[case.pk, appeal.pk])
    assert url in tab(office, case, "course")
    assert office.post(url, {"reason": "棄却の誤り"}).status_code == 303
    assert (decision_in_force(again(case).outcomes.get()).appeal, case.letters.get().status) == (None, "dropped")
    assert (case.new_withholdings.standing().count(), appeal.parties.first().ruling_told_on) == (0, None)
    appeals.rule_appeal(appeal, ruled_on=ON, ruling=Ruling.REJECTED, **BY)
    issued(drafted(case, LetterKind.RULING))
    with refused(DomainError, match="発出済みの書類"):
        undo_appeal_ruling(appeal, reason="誤り", actor=SYSTEM)


@pytest.mark.parametrize("result", [OutcomeKind.ACCEPTED, OutcomeKind.DECLINED])
def test_recipients_are_told_where_the_decision_after_the_ruling_corrects(result):
    outcome = notified(correction(), kind=OutcomeKind.DISMISSED, reason="理由")
    appeal = ruled(filed(outcome), Ruling.UPHELD, ON)
    assert corrected_on(outcome.case) is None
    redecide_appeal(appeal, kind=result, decided_on=ON, reason="理由", **BY)
    is_owed = any("提供先" in one for one in refusals(outcome.case))
    assert [corrected_on(outcome.case) == ON, is_owed] == [result == OutcomeKind.ACCEPTED] * 2


def test_an_appeal_stays_while_a_disclosure_rests_on_its_ruling(case, office):
    appeal = ruled(refusal_appealed(case), Ruling.UPHELD, ON)
    execution = executed(appeal.outcome, on=LATER)
    url, typed = reverse("remove_appeal", args=[case.pk, appeal.pk]), {"reason": "誤り"}
    assert "先に実施の登録を取り消してください" in office.post(url, typed).text
    assert case.appeals.standing().exists()
    office.post(reverse("remove_execution", args=[case.pk, execution.pk]), typed)
    office.post(url, typed)
    assert not case.appeals.standing().exists()


def test_two_appeals_are_heard_together_and_end_with_one_set_of_papers(case, office):
    """As the manual says: the joint papers are made outside, and each appeal gets their days."""
    pair = [refusal_appealed(one) for one in (case, received())]
    for appeal, other in zip(pair, reversed(pair), strict=True):
        party = appeal.parties.get()
        for route, row, typed in [
            ("record_appeal_event", appeal, {"kind": "joined", "happened_on": ON, "note": other.case.number}),
            ("notify_party", party, {"defence_told_on": ON}),
            ("record_appeal_event", appeal, {"kind": "rebuttal", "happened_on": ON}),
            ("consult_appeal", appeal, {"consulted_on": ON, "number": "1"}),
            ("notify_party", party, {"consultation_told_on": ON, "conclusion_told_on": ON}),
            ("report_appeal", appeal, {"reported_on": ON, "number": "1", "conclusion": "rejected"}),
            ("rule_appeal", appeal, {"ruled_on": ON, "ruling": "rejected"}),
            ("notify_party", party, {"ruling_told_on": ON}),
        ]:
            assert office.post(reverse(route, args=[appeal.case_id, row.pk]), typed).status_code == 303, route
        ended = again(appeal.case)
        assert refusals(ended) == []
        assert not ended.letters.filter(appeal=appeal, status="draft").exists()
        assert "審理手続を併合した" in facts_of(ended.appeals.get(), names_parts=False)["appeal_course"]
    assert tasks(person(Role.OFFICE), "appeals") == []


def test_only_a_joined_hearing_is_separated(case):
    appeal = refusal_appealed(case)
    with refused(ValidationError, match="併合"):
        record_appeal_event(appeal, kind=EventKind.SEPARATED, happened_on=ON, **BY)
    record_appeal_event(appeal, kind=EventKind.JOINED, happened_on=ON, **BY)
    assert record_appeal_event(appeal, kind=EventKind.SEPARATED, happened_on=ON, **BY).pk
