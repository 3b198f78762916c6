"""A report prints a department's own words, so the office has them in view until a report has printed them."""

from datetime import timedelta

import pytest

from incidents.models import Incident, Statement, StatementKind
from incidents.public_explanation.versions import PublicExplanation
from incidents.statements.personal_name_check import LooksLikeName
from tests.incidents.desk_user import DeskUser, officer_with_policy
from tests.incidents.factories import confirmed
from tests.incidents.test_case_page import TODAY, leak
from tests.incidents.test_statements import complete, drafted, event, issued, page, texts
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db

PROMPT = StatementKind.PROMPT
TYPED = ("cause", "data_items", "recovery_note", "secondary_damage_note", "finder", "media", "remarks", "actor_note")
_rows, officer = shared(officer_with_policy)


def in_view(user):
    fields = user.page.root.xpath("//main//form//*[self::textarea or self::input][not(ancestor::details)]")
    return {field.name for field in fields if field.get("type") != "hidden"}


def test_each_text_is_in_view_and_editable_until_it_has_been_reported(officer):
    incident = leak(actor="contractor", recovery="part", **{name: f"所管課の文{name}" for name in TYPED})
    event(incident, str(TODAY), "受信者から連絡 ※まだ言わないこと")
    user = DeskUser(officer).visit(incident)
    typed = {f"fact_{name}" for name in TYPED}
    assert {*typed, "fact_summary", "text_events"} <= in_view(user)
    assert "paper_day" not in user.page.fields(user.page.root.get_element_by_id("page-form"))
    user.click("保存して確認", number="第1号", text_events="受信者から連絡", fact_actor_note="見本印刷")
    said = texts(Statement.objects.get())
    assert (said["events"], said["contractor"]) == ("受信者から連絡", "あり：委託事業者（見本印刷）")
    issued(complete(Statement.objects.get()), TODAY, names_checked=True)
    confirmed(Incident.objects.get(), cause="確認が不十分でした。", course="")
    final = drafted(Incident.objects.get(), StatementKind.FINAL, "act", TODAY)
    user.page = user.open(page("complete_statement", final))
    assert ({*typed, "text_events"} & in_view(user), texts(final)["events"]) == (set(), "受信者から連絡")
    assert "対外説明の原因：確認が不十分でした。" in user.text


def test_a_name_in_a_report_is_pointed_out_and_must_be_confirmed_once(officer):
    incident = leak(cause="山田さんが確認しなかった。")
    assert "思われる語（山田さん）" in DeskUser(officer).visit(incident).text
    report = complete(drafted(incident, PROMPT, "act", TODAY))
    with refused(LooksLikeName, match="山田さん"):
        issued(report, TODAY)
    issued(report, TODAY, names_checked=True)
    assert issued(complete(drafted(Incident.objects.get(), StatementKind.FINAL, "act", TODAY)), TODAY).issued_on


def test_a_remark_for_colleagues_is_pointed_out_beside_the_name(officer):
    incident = leak(cause="山田さんが確認しなかった（内部メモ：契約の更新は見送る）。")
    assert "思われる語（山田さん、内部メモ）" in DeskUser(officer).visit(incident).text


@pytest.mark.parametrize(("kind", "law"), [(PROMPT, "act"), (StatementKind.PRESS_RELEASE, "")])
def test_a_past_date_that_the_issue_would_replace_is_refused(officer, kind, law):
    user = DeskUser(officer)
    user.page = user.open(page("complete_statement", drafted(leak(), kind, law, TODAY)))
    user.click("保存", status=422, paper_day=str(TODAY - timedelta(days=1)))
    assert "過去の日付にはできません" in user.text


def test_a_name_that_the_office_took_out_stays_out_of_each_later_report(officer):
    incident = leak()
    event(incident, str(TODAY), "山田さんが送信した")
    user = DeskUser(officer).visit(incident)
    line = user.page.root.get_element_by_id("id_text_events").value.strip()
    user.click("保存して確認", number="第1号", text_events=line.replace("山田さん", "職員"))
    issued(complete(Statement.objects.get()), TODAY)
    for kind, news in ((PROMPT, "削除を依頼した"), (StatementKind.FINAL, "削除を確認した")):
        event(incident, str(TODAY), news)
        report = issued(complete(drafted(Incident.objects.get(), kind, "act", TODAY)), TODAY)
        assert [words in texts(report)["events"] for words in ("山田", "職員が送信した", news)] == [False, True, True]


def test_the_one_editor_takes_a_fact_and_a_rewording_and_leaves_the_other_texts(officer):
    report = complete(drafted(leak(), PROMPT, "act", TODAY))
    before = texts(report)
    user = DeskUser(officer)
    user.page = user.open(page("complete_statement", report))
    user.click("保存して確認", title="件名の見本", text_lead="前文の見本です。", fact_summary="概要の見本")
    report = Statement.objects.get()
    changed = {key for key, text in texts(report).items() if text != before[key]}
    assert (report.title, changed, report.incident.summary) == ("件名の見本", {"lead", "overview"}, "概要の見本")


@pytest.mark.parametrize("name", ["高橋花子様", "高橋花子殿", "高橋花子宅"])
def test_a_residents_name_is_questioned_in_the_report_and_in_the_account(officer, name):
    incident = leak(cause=f"区民の{name}に誤って送付した。")
    report = complete(drafted(incident, PROMPT, "act", TODAY))
    with refused(LooksLikeName, match=name):
        issued(report, TODAY)
    assert (
        name in PublicExplanation.of(confirmed(incident, summary=incident.cause)).no_names
    )  # the factory ticks each question
