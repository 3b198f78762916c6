"""Outsiders read the confirmed versions of one account, and nothing that a department typed."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from incidents.cases.services.measures import edit_measure, edit_measures
from incidents.cases.services.reporting import reopen_incident
from incidents.duties.services.tellings import edit_telling, edit_tellings
from incidents.duties.standing import duties_of
from incidents.follow_up_notices.updates import updates_of
from incidents.models import Incident, StatementKind, YearlyTable
from incidents.occurrence import format_month
from incidents.public_explanation.facts import source_of
from incidents.public_explanation.status import AccountNotReady, explanation_status
from incidents.public_explanation.text_suggestions import suggested_texts
from incidents.publication.services.publishing import decide_publication, publish_incident
from incidents.publication.services.yearly_tables import NotReady, publish_yearly_table
from incidents.publication.sheets import as_it_stands
from incidents.timeline.services import edit_event
from nerima_core.common import fiscal_year
from nerima_core.common.wareki import PartialDate
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.client import Client
from tests.ending import end_transaction
from tests.home.dashboards import tasks
from tests.incidents.desk_user import DeskUser, officer_with_policy
from tests.incidents.factories import CONTACT, IncidentKindFactory, answered, confirmed, edited, known, sent
from tests.incidents.test_simple_cases import PLAIN, plain, settled
from tests.incidents.test_statements import event
from tests.incidents.test_steps import CLEAR
from tests.organization.factories import DepartmentFactory, person
from tests.visiting import words_of
from tests.writes import nothing_written

pytestmark = pytest.mark.django_db

TODAY = timezone.localdate()
LONG_AGO = TODAY - timedelta(days=400)
PRESS = "この内容で確定"
STILL_TRUE = {"*checked_*": True}  # ticks each outdated text
WORDS = {"summary": "通知書を別の方に郵送しました。", "cause": "照合をしていませんでした。"}


@pytest.fixture
def office():
    return DeskUser(officer_with_policy())


def accepted(day=TODAY, **values):
    return answered(known(str(day), **CLEAR | {"has_private_note": True, "cause": "確認不足"} | values), TODAY)


def at_account(office, incident, query=""):
    end_transaction()
    office.page = office.open(reverse("confirm_account", args=[incident.pk]) + query)
    return office


def published(incident):
    incident.refresh_from_db()
    way = {"publication": "at_once", "publication_ground": "区長の判断", "on": TODAY, "actor": SYSTEM}
    incident = decide_publication(incident, lock=incident.lock, **way)
    return publish_incident(incident, published_on=TODAY, lock=incident.lock, on=TODAY, actor=SYSTEM)


def corrected(incident):
    incident.refresh_from_db()
    way = {"publication": incident.publication, "publication_ground": incident.publication_ground}
    return decide_publication(incident, reason="続報のため", lock=incident.lock, on=TODAY, actor=SYSTEM, **way)


def public_page(incident):
    return Client().get(reverse("public_entry", args=["incidents", incident.token])).text


def table_rows(day=TODAY):
    return as_it_stands(YearlyTable(fiscal_year=fiscal_year.of(day)))["rows"]


def owed(incident):
    incident.refresh_from_db()
    return [update.key for update in updates_of(incident, duties_of(incident, TODAY)) if update.is_task]


def called(incident, persons, day=TODAY):
    values = {"audience": "persons", "told_on": PartialDate.of(day), "means": "phone", "reach": "owed"}
    edit_tellings(incident, values=values | {"persons": persons}, on=TODAY, actor=SYSTEM)


def test_the_public_reads_the_offices_words_and_none_of_the_departments(office):
    typed = {"summary": "秘密の内容", "cause": "秘密の臨時職員の誤り。人事課に連絡", "recovery_note": "秘密の家を訪問"}
    incident = accepted(figures="秘密の名簿3秘密", actor="contractor", actor_note="秘密の会社", **typed)
    at_account(office, incident).click(PRESS, state="全て回収しました。", **WORDS)
    page = public_page(published(incident))
    assert all(words in page for words in (*WORDS.values(), "全て回収しました。", "委託事業者", "3件"))
    (row,) = table_rows()
    assert row["summary"] == f"通知書を別の方に郵送しました。\n全て回収しました。（{format_month(TODAY)}時点）"
    listed = Client().get(reverse("public_register", args=["incidents"])).text
    assert "秘密" not in page + listed + str(row)


def test_one_press_copies_an_offer_and_stores_nothing(office):
    at_account(office, accepted(cause="封筒に別人の書類が混じる。"))
    assert office.page.root.xpath("string(//textarea[@name='cause'])").strip() == ""
    with nothing_written():
        office.click("「原因」に写す", summary="入力中の文")
    boxes = [office.page.root.xpath("string(//textarea[@name=$name])", name=name).strip() for name in WORDS]
    assert boxes == ["入力中の文", "封筒に別人の書類が混じる。"]


def test_a_letter_needs_its_parts_a_telephone_number_and_an_answer_on_secondary_damage(office):
    incident = accepted()
    at_account(office, incident, "?for=incident-notice").click(PRESS, status=422, **WORDS)
    for refusal in ("対象の情報を入力", "現在の状況を入力", "電話番号を入力", "二次被害の記載が必要"):
        assert refusal in office.text
    office.click(PRESS, data_items="氏名", state="回収しました。", contact=CONTACT, damage="none")
    incident.refresh_from_db()
    assert incident.secondary_damage == "none"
    assert explanation_status(incident).is_ready(StatementKind.NOTICE)


def test_a_name_inside_a_longer_word_can_be_confirmed_but_not_the_name_itself(office):
    user = person(Role.CLERK)
    user.store_as(SYSTEM, action="load_demo", name="例示 保")
    incident = accepted()
    at_account(office, incident).click(
        PRESS, status=422, summary="例示保育園で、連絡帳を別の保護者に渡しました。", cause="調査中"
    )
    assert "「例示保育園」は、氏名や" in office.text
    office.click(PRESS, status=422, checked="例示保育園", cause="担当の例示 保が取り違えました。")
    assert "職員の氏名があります：「原因」の「例示 保」" in office.text
    office.click(PRESS, cause="取り違えました。")
    assert "例示保育園" in public_page(published(incident))
    at_account(office, incident).click(PRESS, status=422, cause="例示保主任が取り違えました。")


@pytest.mark.parametrize(
    "change",
    [{"figures": "3名分"}, {"cause": "別の原因"}, {"recovery": "all"}, {"leakage": "no"}, {"data_items": "氏名、住所"}],
)
def test_a_changed_fact_makes_the_account_the_next_step_and_holds_up_the_publication(office, change):
    incident = accepted()
    confirmed(incident, **WORDS)
    incident = edited(incident, **{"figures": "2名分"} | change)
    assert office.visit(incident).present_step == "対外説明"
    with pytest.raises(AccountNotReady):
        published(incident)


def test_contacts_finished_measures_and_the_commissions_fields_are_no_facts():
    incident = accepted()
    measure = edit_measures(incident, values={"text": "2人で確認する"}, on=TODAY, actor=SYSTEM)
    confirmed(incident, **WORDS)
    called(incident, 2)
    edit_measure(measure, values={"done_on": TODAY}, on=TODAY, actor=SYSTEM)
    incident = edited(incident, "2名分", finder="区民", media="紙", remarks="参考")
    assert explanation_status(incident).is_ready()
    assert owed(incident) == []


def test_words_that_still_hold_take_one_tick_and_ask_nobody(office):
    incident = accepted()
    confirmed(incident, **WORDS)
    sent(incident, StatementKind.NOTICE, TODAY)
    incident = edited(published(incident), "2名分", cause="応援の職員の確認不足")
    assert owed(incident) == ["account"]
    assert "対外説明を見直す" in office.client.get(reverse("home")).text
    at_account(office, incident).click(PRESS, checked_cause=True)
    assert (incident.accounts.count(), owed(incident)) == (2, [])


def test_a_title_that_names_the_former_kind_is_asked_about(office):
    incident = accepted(kind=IncidentKindFactory(name="紛失"))
    confirmed(incident, title="個人情報に係る事故（紛失）", **WORDS)
    at_account(office, edited(incident, "2名分", kind=IncidentKindFactory(name="持出し"))).click(PRESS, status=422)
    assert "「紛失」は変更前の種別" in office.text
    office.click(PRESS, title="個人情報に係る事故（持出し）", **STILL_TRUE)


def test_a_review_after_a_departments_new_fact_counts_from_that_fact(monkeypatch):
    incident = accepted()
    confirmed(incident, course="発送しました。", **WORDS)
    sent(incident, StatementKind.NOTICE, TODAY)
    later = timezone.now() + timedelta(days=7)
    monkeypatch.setattr(timezone, "now", lambda: later)
    event(incident, str(TODAY), "持出しと判明", is_unread=True)
    (task,) = tasks(person(Role.OFFICE), "incident_updates")
    assert task.since == TODAY + timedelta(days=7)


def test_an_added_item_must_stand_in_the_account(office):
    incident = accepted(data_items="氏名")
    confirmed(incident, **WORDS)
    at_account(office, edited(incident, "2名分", data_items="氏名、口座番号")).click(PRESS, status=422)
    assert "追加された項目（口座番号）を記載" in office.text
    office.click(PRESS, status=422, data_items="氏名、住所")
    office.click(PRESS, data_items="氏名、口座番号", **STILL_TRUE)


def test_a_page_that_missed_a_change_is_refused(office):
    incident = accepted()
    at_account(office, incident)
    edit_measures(incident, values={"text": "2人で確認する"}, on=TODAY, actor=SYSTEM)
    office.click(PRESS, status=409, **WORDS)
    assert not incident.accounts.exists()
    office.click(PRESS)


def test_eighteen_feared_prove_to_be_seven_leaked_and_each_audience_is_asked_once(office):
    incident = accepted(figures="最大18名分", leakage="feared", recovery="none")
    confirmed(
        incident, summary="最大18通に別の方の書類を同封したおそれがあります。", cause="調査中", state="確認中です。"
    )
    for kind in (StatementKind.NOTICE, StatementKind.PRESS_RELEASE):
        sent(incident, kind, TODAY)
    incident = edited(published(incident), "7名分", leakage="yes", recovery="all")
    assert "最大18名分" in public_page(incident)
    assert office.visit(incident).present_step == "対外説明"

    at_account(office, incident).click(PRESS, status=422, state="7通とも回収しました。")
    assert "「何が起きたか」の18は変更前の数" in office.text
    assert all(words in office.text for words in ("連絡済みの本人（18名）", "対象から外れた方を含みます"))
    answers = {"tells_persons": "no", "tells_press": "yes", "tells_public": "yes"}
    office.click(PRESS, status=422, summary="別の方の書類を同封しました。", **answers)
    assert "改めて伝えない理由を入力" in office.text
    office.click(PRESS, reason_persons="全員に訪問して説明したため", **STILL_TRUE)
    assert owed(incident) == ["press", "public"]

    page = public_page(corrected(incident))
    assert "7名分" in page
    assert "おそれ" not in page
    assert table_rows()[0]["figures"] == ["7名分"]
    at_account(office, incident).click(PRESS, title="別の件名", tells_press="yes")
    assert owed(incident) == ["press"]


def test_progress_needs_no_reason_except_on_the_public_page(office):
    incident = accepted(recovery="none")
    confirmed(incident, state="回収できていません。", **WORDS)
    sent(incident, StatementKind.NOTICE, TODAY)
    incident = edited(published(incident), "2名分", recovery="all")
    at_account(office, incident).click(PRESS, status=422, state="回収しました。", tells_persons="no", tells_public="no")
    assert office.page.root.xpath("//*[contains(@class, 'is-error')]//textarea/@name") == ["reason_public"]
    office.click(PRESS, reason_public="年度別一覧に記載するため", **STILL_TRUE)
    assert owed(incident) == []
    assert "回収できていません。" in public_page(incident)


def test_whoever_was_called_before_any_version_is_asked_about_and_a_late_entry_raises_nothing(office):
    incident = accepted(TODAY - timedelta(days=3))
    confirmed(incident, **WORDS)
    called(incident, 2, TODAY - timedelta(days=1))
    assert owed(incident) == []
    at_account(office, incident).click(PRESS, status=422, state="回収しました。")
    office.click(PRESS, tells_persons="yes")
    assert owed(incident) == ["persons"]


def test_a_telephone_that_is_found_before_the_batch_is_not_published_as_lost(office):
    days = {"occurred_on": str(LONG_AGO), "noticed_on": str(LONG_AGO)}
    incident = plain("28名分", channel="medium", recovery="none", **days)
    called(incident, 28)
    incident = reopen_incident(settled(incident, "batch", "携帯電話を紛失しました。"), reason="発見", actor=SYSTEM)
    edited(incident, "28名分", recovery="all", leakage="no")
    with pytest.raises(NotReady):
        publish_yearly_table(fiscal_year.of(LONG_AGO), on=TODAY, actor=SYSTEM)

    end_transaction()
    office.page = office.open(reverse("publish_batch"))
    assert "件を公表" not in office.text
    office.click("対外説明をまとめて確定")
    assert "全部回収済" in words_of(office.page.root.find_class("since")[0])
    found = "施錠した車内で見つかりました。漏えいはありません。"
    office.click(
        "1件をこの内容で確定", **{f"{incident.pk}-state": found, f"{incident.pk}-tells_persons": "no"}, **STILL_TRUE
    )
    office.click("1件を公表")
    assert found in public_page(incident)
    assert found in table_rows(LONG_AGO)[0]["summary"]
    assert owed(incident) == []


def test_the_accounts_of_a_table_are_confirmed_together_or_not_at_all(office):
    imported = known(str(LONG_AGO), summary="表にあった内容", cause="表にあった原因")
    reported = known(str(LONG_AGO), **{name: PLAIN[name] for name in ("has_private_note", "summary", "cause")})
    withheld = known(str(LONG_AGO), publication="withheld", publication_ground="特定のおそれ")
    year = fiscal_year.of(LONG_AGO)
    assert [row["summary"] for row in table_rows(LONG_AGO)] == ["（対外説明が未確定）"] * 2 + ["（内容は公表しない）"]
    end_transaction()
    office.page = office.open(reverse("incident_year", query={"year": year}))
    office.click("1番、2番の対外説明").click("2件をこの内容で確定", status=422)
    assert not imported.accounts.exists()
    office.click("2件をこの内容で確定", **{f"{reported.pk}-{name}": text for name, text in WORDS.items()})
    office.click("本日付けで公表")
    printed = [row["summary"] for row in YearlyTable.objects.get().printed["rows"]]
    assert printed == ["表にあった内容", WORDS["summary"], "（内容は公表しない）"]
    assert not Incident.objects.get(pk=withheld.pk).accounts.exists()


@pytest.mark.parametrize("field", ["summary", "state", "cause", "actor_note", "label_0"])
def test_the_check_for_names_reads_every_part(office, field):
    person(Role.CLERK, name="練馬 花子")
    at_account(office, accepted(figures="児童3名分", actor="contractor", actor_note="病院"))
    assert "職員の氏名があります" in office.click(PRESS, status=422, **WORDS | {field: "練馬花子"}).text
    assert "「豊玉中学校」は、氏名や" in office.click(PRESS, status=422, **{field: "豊玉中学校"}).text


def test_a_department_that_is_called_like_a_person_is_asked_about(office):
    at_account(office, edited(accepted(), "2名分", departments="石神井保健相談所\n山田花子"))
    assert "「山田花子」は、氏名や" in office.click(PRESS, status=422, **WORDS).text


def test_a_my_number_that_is_ruled_out_is_pointed_out(office):
    incident = accepted(has_my_number=True, channel="post")
    at_account(office, incident).click("「何が起きたか」に写す（文案）").click(PRESS, cause="調査中")
    assert "（マイナンバー）を含む書類を、誤って別の方に郵送しました。" in explanation_status(incident).account.summary
    incident.refresh_from_db()
    at_account(office, edited(incident, "2名分", has_my_number=False)).click(PRESS, status=422)
    assert "個人番号は対象に含まれないが" in office.text


def test_a_strangers_name_before_a_title_and_an_internal_remark_are_asked_about(office):
    incident = accepted(department=DepartmentFactory(name="収納課"))
    cause = "見本太郎主事が誤りました（内部メモ）。収納課長と担当係長が確認しました。"
    at_account(office, incident).click(PRESS, status=422, **WORDS | {"cause": cause})
    assert office.page.root.xpath("//*[@name='checked']/@value") == ["見本太郎主事", "内部メモ"]


def test_the_offered_lines_of_one_day_stand_as_they_were_entered():
    incident = accepted()
    event(incident, str(TODAY), "紛失")
    called(incident, 2)
    event(incident, str(TODAY), "発見")
    lines = suggested_texts(source_of(incident), TODAY)["course"].splitlines()
    assert [line.partition("｜")[2][:2] for line in lines] == ["紛失", "対象", "発見"]


def offered_course(incident):
    return [line.partition("｜")[2] for line in suggested_texts(source_of(incident), TODAY)["course"].splitlines()]


def test_lines_that_the_office_worded_in_1_0_0_are_offered_in_its_words_until_they_are_edited():
    incident = accepted()
    event(incident, str(TODAY), "見本主事を注意", is_worded=True)
    line = event(incident, "", "見本主事が紛失", public_text="職員が紛失しました。", is_worded=True)
    for text in ("", "お詫びしました。"):
        called(incident, 1)
        contact = incident.tellings.last().store_as(SYSTEM, action="load_demo", public_text=text, is_worded=True)
    assert offered_course(incident) == ["職員が紛失しました。", "お詫びしました。"]
    edit_event(line, values={"text": "盗難"}, actor=SYSTEM)
    edit_telling(contact, values={"means": "visit"}, on=TODAY, actor=SYSTEM)
    assert offered_course(incident) == ["盗難", "対象の方（1名）を訪問して連絡しました。"]


def test_good_news_is_an_update_of_the_page_and_a_changed_figure_a_correction(office, client):
    incident = accepted(leakage="feared")
    confirmed(incident, **WORDS)
    confirmed(
        edited(published(incident), "2名分", leakage="no"), **WORDS | {"summary": "紛失しましたが、発見しました。"}
    )
    url = reverse("public_entry", args=["incidents", incident.token])
    assert "2名分（漏えいなし）" in public_page(corrected(incident))
    assert client.get(url).context["page"].events[0].what == "更新"
    incident.refresh_from_db()
    confirmed(edited(incident, "3名分"), **WORDS)
    corrected(incident)
    assert [row.what for row in client.get(url).context["page"].events] == ["訂正", "公表"]
