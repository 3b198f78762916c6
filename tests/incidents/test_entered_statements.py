"""A paper prints labels and entered values. What somebody did is ticked, chosen or typed by the office."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from lxml import html

from incidents import occurrence
from incidents.cases.services.measures import edit_measures, report_measure
from incidents.duties.services.tellings import edit_tellings
from incidents.models import Incident, Statement, StatementKind
from incidents.statements.checks import behind_the_facts, finished_page
from incidents.statements.draft_warnings import cautions_of
from incidents.statements.paper_kind import STATEMENTS
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.services.approvals import ApprovalState
from nerima_core.history.write_context import SYSTEM
from tests.dispatches import desk as approval
from tests.incidents.factories import answered, edited, known
from tests.incidents.test_case_page import TODAY, _people, leak, opened
from tests.incidents.test_statements import complete, drafted, event, issued, page, texts
from tests.incidents.test_steps import CLEAR, listed
from tests.wards import shared

pytestmark = pytest.mark.django_db

LETTER = StatementKind.NOTICE
RELEASE = StatementKind.PRESS_RELEASE
COUNCIL = StatementKind.COUNCIL_REPORT
PROMPT = StatementKind.PROMPT
FINAL = StatementKind.FINAL
OFFICES_OWN = ("blank_contact", "blank_reporter")
_rows, people = shared(_people)


def draft(incident, kind):
    law = "act" if kind in (PROMPT, FINAL) else ""
    return drafted(Incident.objects.get(pk=incident.pk), kind, law, day=TODAY)


def form_of(client, url):
    return html.fromstring(client.get(url).text).get_element_by_id("page-form")


def served(form):
    values = {}
    for name, value in form.form_values():
        values.setdefault(name, []).append(value.strip())
    return values


def save(client, url, **typed):
    """Post the form as it is served, with `typed`; None unticks."""
    values = served(form_of(client, url)) | typed
    response = client.post(url, {name: value for name, value in values.items() if value is not None})
    assert response.status_code == 303, response.context["form"].errors


def written(client, paper, **typed):
    save(client, page("complete_statement", paper), **typed)
    return texts(paper)


def whole(paper):
    return html.fromstring(finished_page(Statement.objects.get(pk=paper.pk))).text_content()


def sent_off(paper):
    return issued(complete(paper), TODAY, facts_checked=True, records_telling=True, means="letter")


def called(incident, **values):
    given = {"audience": "persons", "told_on": str(TODAY), "means": "visit"} | values
    return edit_tellings(incident, values=given, on=TODAY, actor=SYSTEM)


def test_a_report_gives_an_apology_as_a_contact_that_is_not_the_notice(people):
    incident = leak("2名分", "rule43_1", has_special_care=True, actor="contractor")
    called(incident, persons=2, reach="", made_by="contractor", by_whom="現場責任者")
    row = "通知以外の連絡：本人（2名）、訪問、実施者：委託事業者（現場責任者）"
    for kind in (PROMPT, FINAL):
        lines = texts(draft(incident, kind))["person_response"].splitlines()
        assert lines == [f"{format_date(TODAY)}　{row}", "本人通知の状況：通知済み0名、未通知2名"]


def test_a_report_counts_a_letter_with_or_without_its_line_and_not_after_a_new_item(people):
    incident = leak("7名分", "rule43_1", has_special_care=True)
    issued(complete(draft(incident, LETTER)), TODAY, means="letter", persons=7, reach="owed")
    row, count = texts(draft(incident, PROMPT))["person_response"].splitlines()
    assert row.endswith("本人への通知：本人（7名）、通知文（郵送）")
    assert count == "本人通知の状況：通知済み7名"
    edited(Incident.objects.get(), "9名分", data_items="氏名、住所、口座番号", item_change="added")
    assert texts(draft(incident, PROMPT))["person_response"].endswith(
        "通知済み7名（うち追加の内容が未通知7名）、未通知2名"
    )
    issued(complete(draft(incident, LETTER)), TODAY, means="letter", persons=2, reach="owed")
    second = complete(draft(incident, LETTER))
    form = people[0].get(page("issue_statement", second)).context["form"]
    assert (form["reach"].value(), second.title[-4:]) == ("added", "（続報）")
    assert form.fields["reach"].choices == [
        ("added", "追加の内容が未通知の本人（7人）"),
        ("told", "通知済みの本人（2人）"),
    ]
    issued(second, TODAY, means="letter", persons=7, reach="added")
    *_, row, count = texts(draft(incident, PROMPT))["person_response"].splitlines()
    assert ("追加の内容が未通知の本人（7名）" in row, count) == (True, "本人通知の状況：通知済み9名")


def test_a_later_report_has_each_new_value_and_no_sentence_on_the_rest(people):
    incident = leak()
    sent_off(draft(incident, PROMPT))
    assert "前回の報告からの" not in whole(draft(incident, FINAL))
    edited(Incident.objects.get(), "160名分", finder="受信者")
    final = draft(incident, FINAL)
    assert texts(final)["changes"].splitlines() == ["・件数・人数：160名分（前回：150名分）", "・発見者：受信者"]
    assert written(people[0], final, text_changes="・発見者：受信者")["changes"] == "・発見者：受信者"


@pytest.mark.parametrize("has_letter", [False, True])
def test_a_letter_that_is_somebodys_first_is_no_sequel(people, has_letter):
    incident = leak("7名分", "rule43_1", has_special_care=True, cause="確認不足")
    if has_letter:
        sent_off(draft(incident, LETTER))
    else:
        called(incident, persons=7, reach="owed")
    edited(Incident.objects.get(), "9名分" if has_letter else "7名分", cause="持出し")
    assert [words for words in ("続報", "前回", "改め") if words in whole(draft(incident, LETTER))] == []


def test_a_blank_stays_blank_and_holds_up_no_prompt_report(people):
    office = people[0]
    incident = leak(actor="contractor", data_items="")
    report = draft(incident, PROMPT)
    form = form_of(office, page("complete_statement", report))
    contact = {name: "見本" for name in form.inputs.keys() if name.startswith(OFFICES_OWN)}  # noqa: SIM118
    said = written(office, report, number="第1号", **contact)
    assert [said[key] for key in ("cause", "media", "publication", "measures")] == [""] * 4
    assert said["contractor"].endswith("名称　（記載なし）")
    text = "".join(whole(issued(report, TODAY)).split())
    assert "原因（記載なし）" in text
    assert [words for words in ("調査中", "未公表") if words in text] == []


def test_an_unknown_day_is_printed_without_the_year_in_which_it_is_counted(people):
    incident = leak()
    sent_off(draft(incident, PROMPT))
    edited(Incident.objects.get(), "150名分", occurred_on=occurrence.parse("不明"))
    said = texts(sent_off(draft(incident, FINAL)))
    assert said["occurred"] == "不明"
    assert said["changes"].startswith("・発生日：不明（前回：")
    assert "発生日：不明" in texts(draft(incident, COUNCIL))["overview"].splitlines()


def test_the_office_marks_a_blank_as_under_investigation_until_it_is_known(people):
    office = people[0]
    report = draft(leak(), PROMPT)
    assert written(office, report, investigated_cause="on")["cause"] == "調査中"
    assert written(office, report)["cause"] == "調査中"
    assert Incident.objects.get().cause == ""
    assert written(office, report, investigated_cause=None)["cause"] == ""
    assert written(office, report, investigated_cause="on", text_cause="確認不足")["cause"] == "確認不足"


def test_a_reports_publication_is_a_choice_that_gives_way_to_what_is_stored(people):
    office = people[0]
    incident = leak()
    report = draft(incident, FINAL)
    form = form_of(office, page("complete_statement", report))
    assert form.inputs["text_publication"].value == ""
    said = written(office, report, text_publication="公表する予定")
    assert (said["report_type"], said["publication"]) == ("新規・確報（速報を兼ねる）", "公表する予定")
    Incident.objects.get().store_as(SYSTEM, action="publish_incident", publication="at_once", published_on=str(TODAY))
    assert written(office, report)["publication"].startswith(f"公表済み（{format_date(TODAY)}")


def test_an_open_item_of_a_final_report_is_not_called_under_investigation(people):
    report = draft(leak(), FINAL)
    day = TODAY + timedelta(days=20)
    written(people[0], report, open_cause="on", follow_up_on=str(day))
    assert f"未判明（{format_date(day)}までに追完する予定です。）" in "".join(whole(report).split())
    assert written(people[0], report, open_cause=None, follow_up_on="")["cause"] == ""


def test_a_measure_that_is_done_needs_no_deadline(people):
    report = draft(leak(), PROMPT)
    said = written(people[0], report, text_measures="2人で確認する", measures_done_on=str(TODAY))
    assert said["measures"] == "（１）2人で確認する（実施済み）"
    assert list(report.incident.measures.values_list("due_on", "done_on")) == [(None, TODAY)]


def test_the_mail_address_is_offered_from_its_last_use(people):
    office = people[0]
    first = leak()
    report = draft(first, PROMPT)
    inputs = form_of(office, page("complete_statement", report)).inputs
    mail = [name for name in inputs.keys() if name.startswith("blank_contact")][-1]  # noqa: SIM118
    written(office, report, **{mail: "privacy@example.jp"})
    sent_off(report)
    second = leak(department=first.department)
    assert form_of(office, page("complete_statement", draft(second, PROMPT))).inputs[mail].value == "privacy@example.jp"


def test_a_letter_that_no_law_asks_for_is_offered_and_then_followed(people):
    incident = answered(known(str(TODAY), **CLEAR), TODAY)
    assert [link.label for link in listed(people[0], incident)["本人への通知"].links] == ["任意で通知"]
    letter = draft(incident, LETTER)
    assert listed(people[0], incident)["本人への通知"].paper == letter


def test_a_report_before_the_final_one_is_offered_and_then_followed(people):
    incident = leak()
    final = "個人情報保護委員会への確報"
    offer = "確報の前に続報を出す"
    assert offer not in [link.label for link in listed(people[0], incident)[final].links]
    sent_off(draft(incident, PROMPT))
    assert offer in [link.label for link in listed(people[0], incident)[final].links]
    interim = "個人情報保護委員会への続報"
    assert interim not in listed(people[0], incident)
    edited(Incident.objects.get(), "187名分")
    assert interim not in listed(people[0], incident)
    further = draft(incident, PROMPT)
    assert listed(people[0], incident)[interim].paper == further
    sent_off(further)
    steps = listed(people[0], incident)
    assert interim not in steps
    links = [link.label[:6] for link in steps["個人情報保護委員会への速報"].links]
    assert links == ["発出した速報", "PDF出力", "発出した続報"]
    for tab in ("statements", "tellings", "history"):
        assert "続報" in people[0].get(incident.get_absolute_url(), {"tab": tab}).text, tab
    assert "速報" not in further.outside_name + Dispatch.objects.of("statement", further.pk).get().title


def test_words_for_the_persons_who_were_found_later_stay_in_their_letter(people):
    incident = leak(cause="確認不足")
    sent_off(draft(incident, LETTER))
    edited(Incident.objects.get(), "188名分")
    letter = draft(incident, LETTER)
    written(people[0], letter, addressee="対象となる皆様", text_own_words="新たに対象と分かった方にお送りしています。")
    release = draft(incident, RELEASE)
    assert ["新たに対象" in whole(paper) for paper in (letter, release)] == [True, False]


def test_an_approval_outlasts_the_decision_that_the_report_had_announced(people):
    approval.choose()
    report = draft(leak(), PROMPT)
    written(people[0], report, text_publication="公表する予定")
    approval.approved(complete(report), approval.office())
    Incident.objects.get().store_as(SYSTEM, action="decide_publication", publication="at_once")
    assert ApprovalState.of(STATEMENTS, Statement.objects.get()).is_approved


def contractors_slip(figures="86名分", **values):
    """The contractor finds it four days before it tells the ward."""
    found = str(TODAY - timedelta(days=4))
    days = {"occurred_on": found, "noticed_on": found, "department_knew_on": str(TODAY)}
    return edited(leak(figures, actor="contractor"), figures, **dated(days), **values)


def dated(days):
    return {name: occurrence.parse(day) for name, day in days.items()}


def test_a_contractor_may_have_apologised_before_it_told_the_ward(people):
    incident = contractors_slip()
    day = str(incident.noticed_on.start)
    assert called(incident, told_on=day, persons=86, reach="", made_by="contractor").pk
    with pytest.raises(ValidationError, match="所管課が知った日"):
        called(incident, told_on=day, persons=86, reach="", made_by="ward")


def test_letter_and_timeline_tell_the_day_on_which_the_ward_knew_from_the_contractors(people):
    incident = contractors_slip()
    today = format_date(TODAY, "weekday")
    assert f"\n区が知った日：{today}" in texts(draft(incident, LETTER))["overview"]
    event(incident, str(incident.noticed_on.start), "委託事業者が誤送信")
    event(incident, str(TODAY), "委託事業者が区に報告")
    (row,) = opened(people[0], incident, "?tab=timeline").xpath("//*[span='知った日（1日目）']/..")
    assert "区に報告" in row.text_content()
    assert "誤送信" not in row.text_content()


def test_a_measure_of_a_contractors_incident_says_who_takes_it_and_stays_true_once_done(people):
    incident = contractors_slip()
    values = {"text": "配信システムを導入する。", "by_whom": "委託事業者", "due_on": TODAY}
    measure = edit_measures(incident, values=values, on=TODAY, actor=SYSTEM)
    report = draft(incident, PROMPT)
    assert texts(report)["measures"].endswith(f"導入する。（実施者：委託事業者、期限：{format_date(TODAY)}）")
    report_measure(measure, done_on=TODAY, on=TODAY, actor=SYSTEM)
    assert texts(draft(incident, FINAL))["measures"].endswith("導入する。（実施者：委託事業者、実施済み）")
    assert behind_the_facts(Statement.objects.get(pk=report.pk)) == []


def test_what_is_added_for_the_persons_and_for_the_commission_stays_apart(people):
    incident = leak()
    letter = draft(incident, LETTER)
    assert "その他参考" not in whole(letter)
    written(people[0], letter, addressee="対象となる皆様", text_other="お詫びのメールをお送りしています。")
    written(people[0], draft(incident, PROMPT), text_other="職員の処分を検討している。")
    later = [draft(incident, kind) for kind in (FINAL, RELEASE, COUNCIL)]
    assert ["お詫びのメール" in whole(paper) for paper in (letter, *later)] == [True, False, False, False]
    assert ["職員の処分" in whole(paper) for paper in (letter, *later)] == [False, True, False, False]


def test_a_report_warns_of_a_contact_with_too_many(people):
    incident = leak("124名分")
    called(incident, persons=124, reach="")
    assert cautions_of(draft(incident, PROMPT)) == []
    edited(Incident.objects.get(), "121名分")
    assert "（124名）が、本人の数（121名）を超えています" in "".join(cautions_of(draft(incident, FINAL)))
