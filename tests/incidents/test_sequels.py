"""A lost list is found with a further sheet: what the second report, letter and release then say."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from incidents.duties.services.tellings import edit_telling, edit_tellings, remove_telling
from incidents.duties.standing import duties_of
from incidents.models import Incident, Statement, StatementKind, Telling
from incidents.models.incidents import HARMS
from incidents.public_explanation.status import explanation_status
from incidents.statements.draft_warnings import cautions_of
from incidents.statements.recipients import notice_recipients
from nerima_core.common.wareki import PartialDate, format_date, month_day
from nerima_core.dispatches.services.after_issue import record_sending
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from tests.dispatches.desk import dispatch_of
from tests.incidents.factories import answered, confirmed, edited, sent
from tests.incidents.pages import boxes
from tests.incidents.test_case_page import TODAY, _people, leak
from tests.incidents.test_entered_statements import (
    FINAL,
    LETTER,
    PROMPT,
    draft,
    save,
    sent_off,
    written,
)
from tests.incidents.test_follow_up_notices import FACTS, RELEASE, owed
from tests.incidents.test_statements import complete, drafted, issued, page, texts
from tests.incidents.test_steps import listed
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db
EARLIER = TODAY - timedelta(days=2)
LOST = "一覧表を紛失した。見つかっていない。"
_rows, people = shared(_people)


def change(figures, **values):
    return edited(Incident.objects.get(), figures, reason="判明したため", **values)


def letter(day, persons, reach="owed"):
    paper = complete(drafted(Incident.objects.get(), LETTER, "", day=day))
    issued(paper, day, facts_checked=True, records_telling=True, means="letter", reach=reach, persons=persons)


def test_a_further_letter_is_offered_for_those_to_whom_it_is_news_and_names_their_letters(people):
    incident = leak("128名分", recovery="none", **FACTS)
    letter(EARLIER, 128)
    change("142名分", recovery="all")
    letter(TODAY, 14)
    sequel = draft(incident, LETTER)
    assert notice_recipients(sequel)[1:] == ("told", 128)
    assert texts(sequel)["lead"].startswith(f"{format_date(EARLIER)}付けでお知らせした件")
    change("142名分", cause="持出しの確認不足")
    sequel = draft(incident, LETTER)
    assert notice_recipients(sequel)[1:] == ("told", 142)
    assert f"{format_date(EARLIER)}付けまたは{format_date(TODAY)}付けで" in texts(sequel)["lead"]


def test_a_further_letter_is_offered_for_all_who_were_told_before_the_count_fell(people):
    incident = leak("14名分", "rule43_1", has_special_care=True, **FACTS)
    letter(EARLIER, 14)
    change("12名分", cause="持出しの確認不足")
    sequel = complete(drafted(Incident.objects.get(), LETTER, "", day=TODAY))
    offer = people[0].get(page("issue_statement", sequel)).text
    assert "通知済みの本人（14人）" in offer
    assert "対象から外れた方が2人" in offer
    with refused(ValidationError, match="対象となる本人は14人"):
        issued(sequel, TODAY, reach="told", persons=15)
    issued(sequel, TODAY, records_telling=True, means="letter", reach="told", persons=14)
    told = texts(draft(incident, FINAL))["person_response"]
    assert "通知済みの本人（14名）" in told
    assert told.endswith("通知済み12名（このほか、通知後に対象外と判明した者2名）")
    assert owed() == []


def test_a_papers_line_leaves_its_day_and_its_removal_to_the_sending(people):
    incident = leak("14名分", **FACTS)
    letter(EARLIER, 14)
    line = Telling.objects.get()
    with refused(ValidationError, match="送付を修正"):
        edit_telling(line, values={"told_on": PartialDate.of(TODAY)}, on=TODAY, actor=SYSTEM)
    with refused(DomainError, match="未送付に戻す"):
        remove_telling(line, reason="誤り", actor=SYSTEM)
    offered = boxes(people[0], reverse("edit_telling", args=[incident.pk, line.pk]))
    assert {"audience", "told_on", "means", "persons"} & set(offered) == {"persons"}
    lines = people[0].get(reverse("edit_tellings", args=[incident.pk])).text
    assert reverse("record_sending", args=[dispatch_of(Statement.objects.get()).pk]) in lines
    assert reverse("remove_telling", args=[incident.pk, line.pk]) not in lines


def test_an_edited_line_answers_nothing_about_the_commission(people):
    incident = leak("14名分", **FACTS)
    letter(EARLIER, 14)
    save(people[0], reverse("edit_telling", args=[incident.pk, Telling.objects.get().pk]), note="書留で送付")
    assert Telling.objects.values_list("note", "is_commission").get() == ("書留で送付", None)


def test_a_sending_writes_its_line_only_for_another_day_or_way():
    incident = leak("14名分", "rule43_1", has_special_care=True, **FACTS)
    typed = replace(PartialDate.of(EARLIER), text=f"R{EARLIER.year - 2018}.{EARLIER.month}.{EARLIER.day}")
    contact = {"audience": "state", "report_kind": "prompt", "told_on": typed, "means": "form"}
    line = edit_tellings(incident, values=contact, on=TODAY, actor=SYSTEM)
    report = complete(drafted(incident, PROMPT, "act", day=EARLIER))
    issued(report, EARLIER, facts_checked=True, records_telling=True, means="form")
    record_sending(dispatch_of(report), sent_on=EARLIER, way="form", on=TODAY, actor=SYSTEM)
    assert line.history.count() == 1
    record_sending(dispatch_of(report), sent_on=TODAY, way="form", on=TODAY, actor=SYSTEM)
    assert Telling.objects.get().told_on.start == TODAY


def test_a_further_report_is_titled_so_and_warns_of_a_note_from_before_the_recovery(people):
    incident = leak("128名分", recovery="none", summary=LOST, **FACTS)
    assert not draft(incident, PROMPT).title.endswith("（続報）")
    sent(incident, StatementKind.PROMPT, EARLIER, "act")
    assert cautions_of(draft(incident, PROMPT)) == []
    change("128名分", recovery="all")
    report = draft(incident, PROMPT)
    assert (report.title[-6:], draft(incident, FINAL).title[-4:]) == ("報告（続報）", "（確報）")
    assert f"「{LOST}」の入力後に、回収の状況" in "".join(cautions_of(report))
    change("128名分", summary="一覧表を紛失した。")
    assert cautions_of(draft(incident, PROMPT)) == []
    retitled = draft(incident, PROMPT)
    retitled.title = "回収の報告"
    retitled.save_as(SYSTEM, action="edit_statement")
    sent_off(retitled)
    assert texts(draft(incident, FINAL))["report_type"].endswith("の続報）")


def test_a_report_that_has_a_head_and_no_leak_asks_for_the_offices_explanation(people):
    incident = leak("128名分", **FACTS)
    sent(incident, StatementKind.PROMPT, EARLIER, "act")
    change("128名分", **dict.fromkeys(HARMS, "no"))
    report = complete(draft(incident, FINAL))
    report.sections.get(key="own_words").store_as(SYSTEM, action="edit_statement", text="")
    assert "報告の対象とした理由" in "".join(cautions_of(Statement.objects.get(pk=report.pk)))
    written(people[0], report, text_own_words="発見までの間は、漏えいのおそれがありました。")
    assert "報告の対象とした理由" not in "".join(cautions_of(Statement.objects.get(pk=report.pk)))


def test_the_corrected_number_of_a_letter_is_the_reports_too_and_tells_nobody_of_later_facts(people):
    incident = leak("84名分", "rule43_1", has_special_care=True, **FACTS)
    letter(EARLIER, 84)
    change("83名分", cause="持出しの確認不足")
    save(people[0], reverse("edit_telling", args=[incident.pk, Telling.objects.get().pk]), persons="83")
    told = texts(draft(incident, FINAL))["person_response"]
    assert ("本人（83名）" in told, "通知済み83名" in told, "84" in told) == (True, True, False)
    assert "対象外" not in told
    confirmed(incident)
    assert owed() == ["persons"]


def test_a_reported_loss_that_proves_to_be_none_is_called_no_leak_and_names_its_former_heads(people):
    incident = answered(leak("143名分", has_special_care=True, **FACTS), TODAY, rule43_1="yes", rule43_4="yes")
    issued(complete(drafted(incident, PROMPT, "act", day=EARLIER)), EARLIER, facts_checked=True, means="form")
    answered(change("143名分", **dict.fromkeys(HARMS, "no")), TODAY, rule43_1="no", rule43_4="no")
    said = texts(draft(incident, PROMPT))
    assert (said["heads"][-7:], said["lead"]) == (
        "への該当：なし",
        "先に報告した事故について、つぎのとおり報告します。",
    )
    assert "・該当する事態：該当なし（前回：規則第43条第1号、規則第43条第4号）" in said["changes"]
    issued(complete(draft(incident, PROMPT)), TODAY, facts_checked=True, means="form")
    steps = listed(people[0], incident)
    assert steps["個人情報保護委員会への速報"].note.startswith(month_day(EARLIER))
    (interim,) = [step for title, step in steps.items() if "続報" in title]
    assert (interim.optional, interim.button.label) == (True, "続報を確認して発出")
    assert len([title for title in steps if "確報" in title]) == 1


def _grown_with_an_item():
    incident = leak("31名分", "rule43_1", has_special_care=True, **FACTS)
    letter(EARLIER, 31)
    issued(complete(drafted(incident, RELEASE, day=EARLIER)), EARLIER)
    incident = change("35名分", data_items=f"{incident.data_items}、口座番号", item_change="added")
    before = explanation_status(incident).version
    confirmed(incident, course=before.course, advice=before.advice)
    return incident


def test_a_later_release_names_what_it_updates_and_a_letter_with_new_readers_reads_as_a_first(people):
    incident = _grown_with_an_item()
    second = draft(incident, LETTER)
    assert "更新" not in second.title + texts(second)["lead"]
    release = texts(draft(incident, RELEASE))
    assert release["lead"].splitlines()[-2:] == [
        f"{format_date(EARLIER)}に発表した件について、最新の内容をお知らせします。",
        "更新した項目：対象の情報、件数・人数（前回：31名分、今回：35名分）",
    ]
    said = "".join(release.values())
    assert said.index(incident.summary) < said.index(explanation_status(incident).version.state)


def test_a_later_release_does_not_quote_a_label_that_the_office_took_out(people):
    incident = leak("見本教室の児童31名分", **FACTS)
    confirmed(incident)
    first = issued(complete(drafted(incident, RELEASE, day=EARLIER)), EARLIER)
    assert "見本教室" in str(texts(first))
    confirmed(incident, count_labels={"見本教室の児童": "児童"})
    lead = texts(draft(incident, RELEASE))["lead"]
    assert ("件数・人数" in lead, "見本教室" in lead) == (True, False)


@pytest.mark.parametrize(("reach", "persons", "left"), [("first", 4, 31), ("added", 31, 4), ("owed", 35, 0)])
def test_a_letter_for_two_groups_has_no_default_and_records_the_number_of_the_chosen_one(people, reach, persons, left):
    incident = _grown_with_an_item()
    url = page("issue_statement", complete(draft(incident, LETTER)))
    shown = boxes(people[0], url) | {"issuing": "left", "sent_on": TODAY, "means": "letter"}
    form = people[0].post(url, shown).context["form"]
    assert list(form.errors) == ["reach"]
    assert dict(form.fields["reach"].choices)[reach].endswith(f"（{persons}人）")
    assert list(people[0].post(url, shown | {"reach": reach, "persons": 36}).context["form"].errors) == ["persons"]
    assert people[0].post(url, shown | {"reach": reach}).status_code == 303
    assert Telling.objects.latest("pk").persons == persons
    assert duties_of(Incident.objects.get(), TODAY).notice.groups.owed == left
