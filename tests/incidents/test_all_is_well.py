"""The facts can say what became of the data, also that nothing left, and the Commission's papers print that."""

from datetime import timedelta

import pytest
from django.urls import reverse

from incidents import occurrence
from incidents.duties.standing import duties_of
from incidents.models import Incident, Measure, Statement, StatementKind, YearlyTable
from incidents.publication.services.publishing import decide_publication
from incidents.publication.sheets import as_it_stands
from incidents.statements.checks import finished_page
from incidents.statements.draft_warnings import cautions_of
from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.common.working_days import working_day_on_or_after
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.dispatches import desk as approval
from tests.home.dashboards import tasks
from tests.incidents.desk_user import DeskUser, officer_with_policy
from tests.incidents.factories import IncidentKindFactory, answered, confirmed, edited, known, sent, ticked
from tests.incidents.test_case_page import TODAY, leak
from tests.incidents.test_duties_on_the_home import in_view
from tests.incidents.test_public_explanation import STILL_TRUE
from tests.incidents.test_statements import complete, drafted, event, issued, texts
from tests.incidents.test_steps import CLEAR
from tests.organization.factories import DepartmentFactory, OrganFactory, person
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db

PROMPT, FINAL, RELEASE = StatementKind.PROMPT, StatementKind.FINAL, StatementKind.PRESS_RELEASE
FOUND, EARLIER = TODAY - timedelta(days=4), TODAY - timedelta(days=6)
_rows, officer = shared(officer_with_policy)


def report(**typed):
    clerk = DeskUser(person(Role.CLERK, DepartmentFactory()))
    clerk.page = clerk.open(reverse("report_incident"))
    folded = clerk.page.root.xpath("//details//*[@name]/@name")
    assert {"leakage", "loss", "damage"}.isdisjoint(folded)
    facts = {"title": "健康診断票の誤廃棄", "summary": "他の文書と共に廃棄した。", "actor": "ward"}
    facts |= {"occurred_on": f"{EARLIER}～{FOUND}", "noticed_on": str(FOUND), "kind": IncidentKindFactory().pk}
    clerk.page = clerk.open(reverse("report_incident"))
    clerk.click("情報公開課に報告", **facts | typed)
    return Incident.objects.latest("pk")


def report_text(incident, kind=FINAL):
    return "\n".join(texts(drafted(incident, kind, "act", TODAY)).values())


def test_the_first_report_asks_in_plain_view_and_no_receiver_means_no_leak(officer):
    incident = report(loss="yes", recipient="nobody")
    assert (incident.leakage, incident.loss, incident.damage) == ("no", "yes", "")


@pytest.mark.parametrize("recovery", ["not_applicable", "none"])
def test_what_was_done_is_taken_with_any_state_of_recovery(officer, recovery):
    assert report(recovery=recovery, recovery_note="ページを削除した。").recovery_note == "ページを削除した。"


@pytest.mark.parametrize(
    ("harms", "words"),
    [
        ({"loss": "yes", "leakage": "no"}, "事故の態様：個人情報の滅失（漏えいなし）"),
        ({"leakage": "no"}, "事故の態様：漏えいなし"),
        ({"leakage": "no", "loss": "no", "damage": "no"}, "事故の態様：漏えい等なし"),
    ],
)
def test_both_reports_print_that_nothing_left_and_name_no_receiver(officer, harms, words):
    incident = leak(recipient="unspecified", **harms)
    for kind in (PROMPT, FINAL):
        text = report_text(incident, kind)
        assert words in text.splitlines()
        assert "漏えい先" not in text


def test_a_final_report_needs_the_answer_and_its_form_asks_for_it(officer):
    approval.choose()
    incident = leak(cause="確認不足")
    sent(incident, PROMPT, TODAY, "act")
    final = complete(drafted(incident, FINAL, "act", TODAY), answers_harm=False)
    office = approval.office()
    with refused(DomainError, match="漏えい・滅失・毀損"):
        approval.submitted(final, office)
    desk = DeskUser(officer)
    desk.page = desk.open(reverse("complete_statement", args=[incident.pk, final.pk]))
    assert desk.page.root.xpath("//select[@name='fact_loss'][not(ancestor::details)]")
    desk.click("保存", fact_loss="yes")
    assert "事故の態様：個人情報の滅失" in texts(Statement.objects.get(pk=final.pk))["overview"]
    assert ticked(final) == ["overview"]
    approval.submitted(Statement.objects.get(pk=final.pk), office)


def test_an_attack_that_took_nothing_is_entered_where_the_news_is_read(officer):
    values = CLEAR | {"is_wrongful": True, "leakage": "feared", "data_items": "氏名", "cause": "偽の警告に従った。"}
    incident = answered(known(str(FOUND), figures="15000名分", **values), TODAY, rule43_3="yes", rule43_4="yes")
    issued(complete(drafted(incident, PROMPT, "act", TODAY)), TODAY)
    clerk = DeskUser(person(Role.CLERK, incident.department))
    clerk.page = clerk.open(reverse("send_new_facts", args=[incident.pk]))
    clerk.click("新しい事実を報告", found_on=str(TODAY), text="ログの解析で、持出しがないと分かった。")
    desk = DeskUser(officer).visit(incident).click("内容を確認した", leakage="no", recovery="not_applicable")
    assert desk.visit(incident).present_step != "追加の報告の確認"
    incident.refresh_from_db()
    final = drafted(incident, FINAL, "act", TODAY)
    said, cautions = texts(final), "".join(cautions_of(final))
    assert ("の入力後に、漏えい（" in cautions, "報告の対象とした理由" in cautions) == (True, True)
    assert "・事故の態様：漏えいなし（前回：漏えいのおそれ）" in said["changes"]
    assert "おそれ" not in said["overview"]


def test_after_such_an_attack_no_later_paper_or_page_says_that_data_may_have_leaked(officer, client):
    values = CLEAR | {"is_wrongful": True, "leakage": "feared", "actor": "contractor", "data_items": "氏名"}
    incident = known(str(FOUND), figures="15000名分", summary="端末を遠隔操作された。", cause="偽の警告", **values)
    incident = answered(incident, TODAY, rule43_3="yes", rule43_4="yes")
    (_prompt, final) = duties_of(incident, TODAY).deadlines
    assert final.last == working_day_on_or_after(FOUND + timedelta(days=59))
    confirmed(incident)
    by = {"on": TODAY, "actor": SYSTEM}
    decide_publication(incident, publication="at_once", publication_ground="多数のため", lock=incident.lock, **by)
    first = issued(complete(drafted(incident, RELEASE, day=TODAY)), TODAY, publishes=True)
    page = reverse("public_entry", args=["incidents", incident.token])
    assert all("漏えいしたおそれ" in text for text in (texts(first)["state"], client.get(page).text))

    incident = edited(Incident.objects.get(), "15000名分", leakage="no")
    assert [task.title for task in tasks(officer, "incident_updates")] == [incident.title]
    confirmed(incident)
    assert "公表内容の訂正" in DeskUser(officer).visit(incident).text
    decide_publication(incident, publication="at_once", publication_ground="", reason="解析", lock=incident.lock, **by)
    later = ["\n".join(texts(drafted(incident, kind, day=TODAY)).values()) for kind in (RELEASE, StatementKind.NOTICE)]
    for text in (*later, client.get(page).text):
        assert ("漏えいはありません" in text, "漏えいしたおそれ" in text) == (True, False)


def test_a_board_of_educations_reports_say_that_papers_were_lost_within_a_period(officer):
    school = DepartmentFactory(name="学務課", parent=OrganFactory(name="教育委員会"))
    values = CLEAR | {"has_special_care": True, "loss": "yes", "recipient": "nobody", "recovery": "not_applicable"}
    period = occurrence.parse(f"{format_date(EARLIER)}～{format_date(FOUND)}")
    incident = known(str(FOUND), department=school, figures="1名分", occurred_on=period, **values)
    incident = answered(incident, TODAY, rule43_1="yes")
    for kind in (PROMPT, FINAL):
        said = texts(drafted(incident, kind, "act", TODAY))
        assert ("教育委員会" in said["reporter"], "～" in said["occurred"]) == (True, True)
        assert said["overview"].splitlines()[1:] == ["事故の態様：個人情報の滅失（漏えいなし）"]


def test_typed_lines_stay_apart_in_a_report(officer):
    incident = leak(leakage="yes")
    Measure(incident=incident, text="宛名を2人で確認する\n封入後に件数を照合する").store_as(SYSTEM, action="load_demo")
    event(incident, str(FOUND), "電話を受けた\n課長に報告した")
    lines = report_text(incident).splitlines()
    assert {"封入後に件数を照合する", "課長に報告した"} <= set(lines)


def days_and_texts(incident):
    return [(row.day.start, row.text) for row in incident.events.in_use()]


def editing(officer, incident):
    desk = DeskUser(officer)
    desk.page = desk.open(reverse("edit_incident", args=[incident.pk]))
    return desk


@pytest.mark.parametrize("answer", ["move", "stay"])
def test_a_corrected_day_offers_to_move_the_lines_that_stand_on_it(officer, answer):
    between = FOUND - timedelta(days=1)
    incident = leak(occurred_on=str(EARLIER), noticed_on=str(FOUND), department_knew_on="")
    for day, text in ((between, "点検した。"), (FOUND, "電話を受けた。"), ("", "課長に報告した。")):
        event(incident, str(day), text)
    before = days_and_texts(incident)
    desk = editing(officer, incident).click("保存", status=422, noticed_on=str(EARLIER))
    assert "電話を受けた。" in desk.text
    desk.click("保存", lines_of_noticed_on=answer)
    moved = [(EARLIER, "電話を受けた。"), (None, "課長に報告した。"), (between, "点検した。")]
    assert days_and_texts(incident) == (moved if answer == "move" else before)


def test_lines_cannot_follow_two_days_and_an_unchanged_day_asks_nothing(officer):
    incident = leak(noticed_on=str(FOUND))
    event(incident, str(FOUND), "電話を受けた。")
    editing(officer, incident).click("保存", title="件名だけの修正")
    days = {"occurred_on": str(EARLIER), "noticed_on": str(EARLIER + timedelta(days=1))}
    desk = editing(officer, incident).click("保存", status=422, lines_of_occurred_on="move", **days)
    assert "移す先の日が1つに決まりません" in desk.text
    desk.click("保存", noticed_on=str(EARLIER))
    assert days_and_texts(incident) == [(EARLIER, "電話を受けた。")]


def test_the_home_calls_only_the_final_reports_day_a_legal_deadline(officer):
    incident = answered(known(str(TODAY - timedelta(days=26)), figures="150名分", **CLEAR), TODAY, rule43_4="yes")
    rows = in_view(DeskUser(officer).client, incident)
    assert ("目安" in rows["速報を提出する"], "期限" in rows["速報を提出する"]) == (True, False)
    assert "法定の期限" in rows["確報を提出する"]


def test_the_departments_forms_say_that_their_texts_go_to_the_commission(officer):
    incident = leak()
    clerk = DeskUser(person(Role.CLERK, incident.department))
    for url, names in (
        (reverse("report_incident"), ("summary", "cause", "actor_note", "recovery_note", "secondary_damage_note")),
        (reverse("edit_timeline", args=[incident.pk]), ("lines",)),
    ):
        form = clerk.client.get(url).context["form"]
        assert [name for name in names if "への報告にも記載します" not in str(form[name].help_text)] == []


def test_before_the_judgement_no_report_is_voluntary_and_the_shorter_period_is_explained(officer):
    incident = known(str(FOUND), figures="150名分", **CLEAR | {"is_wrongful": True})
    text = DeskUser(officer).visit(incident).text
    assert ("任意で報告" in text, "期限が60日になります" in text) == (False, True)


def test_a_final_report_that_no_head_asks_for_says_why_it_is_owed_and_is_not_due_today(officer):
    incident = leak(leakage="feared")
    sent(incident, PROMPT, TODAY, "act")
    incident = answered(edited(incident, "150名分", leakage="no", loss="no", damage="no"), TODAY)
    desk = DeskUser(officer).visit(incident)
    row = in_view(desk.client, incident)["確報を提出する"]
    assert row.startswith("速やかに")
    for text in (row, desk.text):
        assert all(words in text for words in ("該当しなくなった号（規則第43条第4号）", "速報の結果を確報で伝えます"))


def test_an_all_clear_letter_and_release_do_not_read_as_those_of_a_leak(officer):
    incident = leak(leakage="feared", loss="yes")
    confirmed(incident)
    incident = edited(incident, "150名分", leakage="no", loss="no")
    desk = DeskUser(officer)
    desk.page = desk.open(reverse("confirm_account", args=[incident.pk], query={"for": "incident-notice"}))
    desk.click("この内容で確定", status=422, state="端末が見つかりました。")  # 調査中 does not stay unasked
    desk.click("この内容で確定", damage="none", **STILL_TRUE)
    for kind in (StatementKind.NOTICE, RELEASE):
        text = finished_page(drafted(Incident.objects.get(), kind, day=TODAY))
        assert [words in text for words in ("対象となった個人情報", "確認されていません", "有無は、調査中")] == [
            0,
            0,
            0,
        ]
        assert ("関係する個人情報（漏えいなし）" in text, "二次被害もありません" in text) == (True, True)


def test_the_final_report_and_the_yearly_table_say_as_the_letter_does_that_nothing_leaked(officer):
    incident = leak(leakage="no", loss="no", secondary_damage="none")
    confirmed(incident)
    assert "漏えいはなく、二次被害もありません。" in report_text(incident)
    (row,) = as_it_stands(YearlyTable(fiscal_year=fiscal_year.of(TODAY)))["rows"]
    assert row["summary"].endswith("（漏えいなし）")


def test_the_desk_leads_to_the_good_news_and_then_shows_it_beside_the_count(officer):
    incident = leak(leakage="feared")
    desk = DeskUser(officer).visit(incident)
    (url,) = desk.page.root.xpath("//a[contains(., '漏えいしていないと分かった')]/@href")
    desk.page = desk.open(url.partition("#")[0])
    assert "150名分（漏えいなし）" in desk.click("保存", leakage="no").text
    assert "150名分（漏えいなし）" in desk.client.get(reverse("incident_list")).text
    exported = desk.client.get(reverse("incident_list"), {"export": "csv-utf8"}).getvalue().decode()
    assert ("150名分" in exported, "（漏えいなし）" in exported) == (True, False)


def test_the_final_report_is_offered_once_the_prompt_one_has_left(officer):
    incident = leak()
    text = DeskUser(officer).visit(incident).text
    assert ("確報を作成" in text, "速報の後に作成します" in text, "既に提出した" in text) == (False, True, True)
    sent(incident, PROMPT, TODAY, "act")
    assert "確報を作成" in DeskUser(officer).visit(incident).text


def test_an_all_clear_drops_the_former_warning_and_keeps_one_that_is_written_after_it(officer):
    incident = leak(leakage="feared")
    assert "不審な電話" in confirmed(incident).advice
    incident = edited(incident, "150名分", leakage="no")
    desk = DeskUser(officer)
    url = reverse("confirm_account", args=[incident.pk])
    desk.page = desk.open(url)
    desk.click("この内容で確定", state="端末が見つかりました。", damage="none", **STILL_TRUE)
    assert incident.accounts.last().advice == ""
    confirmed(incident, advice="手続は不要です。")
    assert desk.client.get(url).context["form"]["advice"].value() == "手続は不要です。"


def test_the_yearly_table_dates_a_state_by_the_month_in_which_it_was_first_confirmed(officer):
    incident = leak()
    later = TODAY + timedelta(days=70)

    def last_line(**given):
        confirmed(incident, **given)
        return as_it_stands(YearlyTable(fiscal_year=fiscal_year.of(TODAY)))["rows"][0]["summary"].splitlines()[-1]

    searching = f"捜索中です。（{occurrence.format_month(TODAY)}時点）"
    assert last_line(state="捜索中です。") == searching
    assert last_line(state="捜索中です。", title="別の件名", on=later) == searching
    assert last_line(state="見つかりました。", on=later) == f"見つかりました。（{occurrence.format_month(later)}時点）"
