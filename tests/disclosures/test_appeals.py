"""An appeal from its filing to the decision that is in force after the ruling."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from lxml import html

from disclosures.appeals.decisions import Part, in_force
from disclosures.appeals.figures import results_after_appeal
from disclosures.appeals.proceedings import lateness, omissions, term_end
from disclosures.appeals.rules import results_after
from disclosures.appeals.services.hearing import record_appeal_event, redecide_appeal
from disclosures.appeals.services.parties import Person, notify_party
from disclosures.letters.gaps import gaps_of
from disclosures.models import EventKind, LetterKind, Look, OutcomeKind, Ruling
from disclosures.open_points import refusals
from disclosures.services import appeals, letters
from disclosures.services.closing import awaited_executions
from disclosures.services.documents import Found
from disclosures.services.executing import NotExecutable
from disclosures.services.third_parties import tell_third_party
from files.services import raw_content
from history.writing import SYSTEM
from organization.models import Role
from tests.disclosures.factories import PERSON, ground, received
from tests.disclosures.letters import LATER, blank_pdf, drafted, edited, issued, text, ward
from tests.disclosures.pages import tab
from tests.disclosures.standing import again
from tests.disclosures.steps import ON, decided, documented, executed, heard, name_withheld, notified
from tests.disclosures.test_law_requests import page, ruled
from tests.incidents.pages import signed_in
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db

BY = {"on": LATER, "actor": SYSTEM}
DAY = timedelta(days=1)
DAYS = pytest.mark.parametrize("day", [date(2024, 9, 10), date(2024, 11, 29)])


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


def refusal_appealed(case):
    return filed(notified(case, kind=OutcomeKind.ABSENT, reason="作成していないため。"))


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


def test_a_late_appeal_is_received_and_flagged(case, office):
    outcome, last = notified(case), term_end(ON, 3)
    assert lateness(filed(outcome, last)) == ""
    url = reverse("file_appeal", args=[case.pk, outcome.pk])
    assert "3か月" in landing(office, url, {"filed_on": last + DAY})
    assert "3か月" in tab(office, case, "course")
    late = appeals.file_appeal(outcome, filed_on=date(2025, 9, 1), claim="", on=date(2025, 9, 1), actor=SYSTEM)
    assert "1年" in lateness(late)


def test_the_hearing_has_its_papers_and_a_ruling_without_them_is_warned_of(case, office):
    appeal = refusal_appealed(case)
    rule = reverse("rule_appeal", args=[case.pk, appeal.pk])
    assert all(words in office.get(rule).text for words in ("弁明書の送付", "反論書", "終結の通知"))
    record = reverse("record_appeal_event", args=[case.pk, appeal.pk])
    order = {"kind": "order", "happened_on": ON, "due_on": ON + 14 * DAY, "note": "理由の記載"}
    for wrong in ({"due_on": ""}, {"note": ""}, {"kind": "corrected", "due_on": ""}, {"happened_on": ON - DAY}):
        assert office.post(record, order | wrong).status_code == 422
    assert office.post(record, order).status_code == 303
    assert "理由の記載" in page(issued(drafted(case, LetterKind.ORDER)))
    record_appeal_event(appeal, kind=EventKind.PERIOD, happened_on=ON, due_on=date(2024, 8, 1), **BY)
    record_appeal_event(appeal, kind=EventKind.ORAL_ASKED, happened_on=ON, **BY)
    defence = page(issued(drafted(case, LetterKind.DEFENCE)))
    assert all(words in defence for words in ("作成していないため。", "令和6年8月1日までに"))
    assert "終結した" in page(issued(drafted(case, LetterKind.CONCLUSION)))
    assert [one[:4] for one in omissions(appeal, ON)] == ["補正命令", "反論書の", "申立ての"]
    for kind in (EventKind.CORRECTED, EventKind.REBUTTAL, EventKind.ORAL_HELD):
        record_appeal_event(appeal, kind=kind, happened_on=ON, **BY)
    assert omissions(appeal, ON) == []
    assert "口頭意見陳述の実施" in tab(office, case, "course")
    consultation = page(drafted(case, LetterKind.CONSULTATION))
    assert all(words in consultation for words in ("以下「法」", "保有個人情報の本人", "弁明書の写し", "反論書の写し"))


def test_a_ruling_says_why_it_departs_from_the_report_and_is_sealed(case, office):
    appeal = refusal_appealed(case)
    notify_party(appeal.parties.get(), days={"defence_told_on": ON}, **BY)
    appeals.consult_appeal(appeal, consulted_on=ON, number="1", **BY)
    appeals.report_appeal(appeal, reported_on=ON, conclusion=Ruling.UPHELD, **BY)
    url, typed = reverse("rule_appeal", args=[case.pk, appeal.pk]), {"ruled_on": ON, "ruling": "rejected"}
    assert office.post(url, typed).status_code == 422
    answer = landing(office, url, typed | {"departure_reason": "再調査のため。"})
    assert ("「審理手続の終結の通知」が未了" in answer, "「弁明書の送付」が未了" in answer) == (True, False)
    letter = edited(drafted(case, LetterKind.RULING))
    assert all(words in page(letter) for words in ("謄本", "再調査のため。", "「法」とは"))
    assert text(letter, "data_subject") == PERSON["name"]
    given = {"number": "1", "paper_day": letter.paper_day, "texts": {}, "lock": letter.lock, "actor": SYSTEM}
    with pytest.raises(letters.Incomplete, match="公印"):
        issued(letters.edit_letter(letter, head={"seal": "公印省略"}, **given))


def test_the_report_is_kept_encrypted_and_each_reading_is_noted(case, office):
    appeal = appeals.consult_appeal(refusal_appealed(case), consulted_on=ON, number="1", **BY)
    url, pdf = reverse("report_appeal", args=[case.pk, appeal.pk]), blank_pdf()
    for content, status in ((b"text", 422), (pdf, 303)):
        assert office.post(url, {"reported_on": ON, "pdf": SimpleUploadedFile("a.pdf", content)}).status_code == status
    assert office.post(url, {"reported_on": ON, "number": "答申第1号"}).status_code == 303
    assert b"%PDF" not in raw_content(case.appeals.get().report_file)
    download = reverse("appeal_report_pdf", args=[case.pk, appeal.pk])
    assert download in tab(office, case, "course")
    looks = Look.objects.count()
    assert (office.get(download).content, Look.objects.count()) == (pdf, looks + 1)


def test_the_requesters_win_does_not_lift_a_third_partys(case):
    outcome, _ = revoked(case, ON)
    ruled(filed(outcome), Ruling.UPHELD, ON + DAY)
    with refused(NotExecutable, match="裁決により取り消され"):
        executed(outcome, on=ON + 30 * DAY)


def test_without_the_board_only_a_full_grant_follows(case):
    appeal = appeals.rule_appeal(refusal_appealed(case), ruled_on=ON, ruling=Ruling.UPHELD, **BY)
    assert results_after(appeal) == [OutcomeKind.FULL]
    with refused(ValidationError, match="全部に応じる"):
        redecide_appeal(appeal, kind=OutcomeKind.REFUSED, decided_on=ON, reason="理由", **BY)
    letter = drafted(case, appeal=appeal)
    letter.layout_code = "letter-decision-partial"
    with pytest.raises(ValidationError, match="全部に応じる"):
        issued(letter.save_as(SYSTEM, action="load_demo"))


@pytest.mark.parametrize(("finding", "words"), [("unjust", "不作為は、不当である"), ("", "違法または不当")])
def test_an_upheld_inaction_is_declared_and_binds_the_decision(case, finding, words):
    appeal = appeals.file_inaction_appeal(case, filed_on=ON, claim="", **BY)
    appeals.rule_appeal(appeal, ruled_on=ON, ruling=Ruling.UPHELD, grants_all=True, finding=finding, **BY)
    letter = drafted(case, LetterKind.RULING)
    assert words in text(letter, "ruling")
    letter = edited(letter, ruling="認容する。")
    assert [gap.label for gap in gaps_of(letter, letters.words_of(letter))] == ["主文"]
    with refused(ValidationError, match="全部に応じる"):
        decided(case, OutcomeKind.ABSENT, reason="理由")


@DAYS
def test_a_revoked_disclosure_is_not_carried_out_and_is_decided_again(case, office, day):
    outcome, appeal = revoked(case, day)
    with refused(NotExecutable, match="裁決により取り消され"):
        executed(outcome, on=day + DAY)
    assert awaited_executions(again(case)) == []
    assert reverse("execute_disclosure", args=[case.pk, outcome.pk]) not in tab(office, case, "course")
    appellant, requester, objector = appeal.parties.order_by("pk")
    first = issued(edited(drafted(case, LetterKind.RULING, day, party=appellant), ruling="原処分を取り消す。"))
    assert PERSON["name"] not in page(first)
    assert text(issued(drafted(case, LetterKind.RULING, day, party=requester)), "ruling") == "原処分を取り消す。"
    assert "裁決書を送付していない関係人がいます" in refusals(case)
    issued(drafted(case, LetterKind.CHANGE_TOLD, day, party=objector))
    assert refusals(case)[1:] == ["認容の裁決に基づく決定を通知していません"]
    redecide_appeal(appeal, kind=OutcomeKind.REFUSED, decided_on=day, reason="法人の利益を害するため。", **BY)
    assert "法人の利益を害するため。" in page(issued(drafted(case, paper_day=day, appeal=appeal)))
    assert refusals(case)[1:] == []
    with refused(NotExecutable, match="開示しない決定"):
        executed(outcome, on=day + 30 * DAY)
    assert results_after_appeal(2024) == [("全部開示", "認容", "不開示", 1)]
    assert executed(outcome, on=day - DAY).pk, "one from before the ruling can still be recorded"


@DAYS
def test_a_third_party_has_two_weeks_before_what_is_disclosed_again(case, day):
    outcome, appeal = revoked(case, day)
    parts = [Part(outcome.documents.get(), "取引先", ground(), "法人の利益を害するため。")]
    redecide_appeal(appeal, kind=OutcomeKind.PARTIAL, decided_on=day, withheld=parts, notified_on=day, **BY)
    with refused(NotExecutable, match="第三者が反対"):
        executed(outcome, on=day + 14 * DAY)
    assert [one.follows_ruling for one in awaited_executions(again(case))] == [True]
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
    parts = [Part(outcome.documents.get(), "同席者の姓", ground(), "他の個人の情報であるため。")]
    redecide_appeal(appeal, kind=OutcomeKind.PARTIAL, decided_on=ON + DAY, withheld=parts, **BY)
    with pytest.raises(letters.Outdated):
        issued(letter)
    assert "同席者の姓" in page(issued(letters.redraft_letter(letter, actor=SYSTEM)))
    with refused(appeals.OutOfTurn, match="発出済み"):
        redecide_appeal(appeal, kind=OutcomeKind.PARTIAL, decided_on=ON + DAY, withheld=parts, **BY)
    assert (in_force(again(case).outcomes.get()).appeal, case.withholdings.standing().count()) == (appeal, 2)
    assert "裁決後の決定" in office.get(reverse("request_figures"), {"year": 2024}).text
