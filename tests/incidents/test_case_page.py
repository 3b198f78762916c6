"""The incident's desk: a fact is typed once, outsiders read only what is meant for them, issuing sends nothing."""

from datetime import timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone
from lxml import html

from incidents.cases.services.measures import edit_measures
from incidents.duties.standing import duties_of
from incidents.models import Incident, PublicationPolicy, Statement, StatementKind, YearlyTable
from incidents.publication.sheets import as_it_stands
from nerima_core.files.services import content_of
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.client import Client
from tests.dispatches import desk as approval
from tests.ending import end_transaction
from tests.incidents.factories import answered, confirmed, edited, known
from tests.incidents.pages import boxes, signed_in
from tests.incidents.test_statements import complete, drafted, issued, page, texts
from tests.incidents.test_steps import CLEAR
from tests.public.factories import ward
from tests.seeds import seed_layouts
from tests.upgrade.finishing import values_of, words
from tests.wards import shared
from tests.writes import nothing_written

pytestmark = pytest.mark.django_db

TODAY = timezone.localdate()
MARK = "滞納者"
KNOWN = {"text_cause": "確認が不十分でした。", "secondary_damage": "none"}


def _people():
    seed_layouts(SYSTEM)
    ward()
    PublicationPolicy(basis="公表基準", at_once_heads="rule43-4").save_as(SYSTEM, action="load_demo")
    found, office, head = approval.office(), Client(), Client()
    office.force_login(found.clerk)
    head.force_login(found.head)
    return office, head


_rows, people = shared(_people)


def leak(figures="150名分", head="rule43_4", **values):
    note = {"title": f"{MARK}一覧の誤送信", "summary": f"{MARK}の一覧を送ってしまった。", "has_private_note": True}
    given = CLEAR | note | {"data_items": "氏名、住所", "channel": "mail"} | values
    return answered(known(str(TODAY - timedelta(days=4)), figures=figures, **given), TODAY, **{head: "yes"})


def opened(client, incident, query=""):
    with CaptureQueriesContext(connection) as queries:
        response = client.get(incident.get_absolute_url() + query)
    assert len(queries) <= 40, "\n".join(one["sql"].partition(" FROM ")[2][:150] for one in queries)
    return html.fromstring(response.text)


def send(client, shown, label, **typed):
    """Press the page's only primary button."""
    (button,) = shown.xpath("//main//button[contains(@class, 'btn-p')]")
    assert words(button) == label
    form = next(button.iterancestors("form"))
    return client.post(button.get("formaction") or form.action, values_of(form, button) | typed)


def press(client, incident, label, **typed):
    response = send(client, opened(client, incident), label, **typed)
    assert response.status_code == 303, html.fromstring(response.text).find_class("summary-errors")[0].text_content()


def send_off(people, incident, **typed):
    """The next paper: written, approved, issued and sent."""
    office, head = people
    press(office, incident, "保存して決裁依頼", number=f"第{Statement.objects.count() + 1}号", **typed)
    assert not opened(office, incident).find_class("btn-p")  # a further paper would void the approval
    press(head, incident, "決裁")
    if Statement.objects.latest("pk").kind == StatementKind.NOTICE:
        press(office, incident, "発出してPDFを作成")
        press(office, incident, "送付を登録", way="mail")
    else:
        press(office, incident, "発出して送付を登録", posts="False", means="mail")
    return Statement.objects.latest("pk")


@pytest.mark.quick
def test_each_fact_is_typed_once_and_the_note_reaches_nobody_outside(people, client):
    approval.choose()
    office, incident = people[0], leak(leakage="yes")
    event, deleted, measure = "受信者から連絡", "受信者による削除を確認しました。", "2人で宛先を確認します。"
    send_off(people, incident, text_events=f"{TODAY} {event}", text_finder="受信者")
    edit_measures(incident, values={"text": measure, "due_on": TODAY + timedelta(days=30)}, on=TODAY, actor=SYSTEM)
    edited(Incident.objects.get(), "150名分", cause=KNOWN["text_cause"], secondary_damage="none")
    summary = "一覧を、誤って別の方に送信しました。"
    confirmed(incident, summary=summary)
    notice = send_off(people, incident, addressee="対象となる皆様", text_other=deleted)
    press(office, incident, "「直ちに公表」に決定")
    release = send_off(people, incident)
    asked = opened(office, incident).xpath("//main//*[starts-with(@name, 'text_') or starts-with(@name, 'blank_')]")
    assert [one.name for one in asked if not one.value.strip()] == ["text_own_words"]
    final = texts(send_off(people, incident))
    assert (event in final["events"], final["other"]) == (True, "なし")
    assert final["measures"].startswith(f"（１）{measure}（期限：")
    released = "".join(texts(release).values())
    assert all(one in released for one in (event, KNOWN["text_cause"], "03-0000-0000"))
    assert (texts(notice)["other"], deleted in released) == (deleted, False)
    assert "プレスリリースを作成" not in words(opened(office, incident))
    incident.refresh_from_db()
    outside = [str([row.title, texts(row)]) for row in (notice, release, drafted(incident, day=TODAY))]
    outside.append(client.get(reverse("public_entry", args=["incidents", incident.token])).text)
    outside.append(str(as_it_stands(YearlyTable(fiscal_year=incident.receipt_year))))
    assert [(summary in one, MARK in one) for one in outside] == [(True, False)] * 5
    for reader, count in ((office, 4), (signed_in(Role.CLERK, incident.department), 0)):
        history = reader.get(incident.get_absolute_url(), {"tab": "history"})
        actions = [entry.action for entry in history.context["entries"]]
        assert (actions.count("submit_dispatch"), actions.count("approve_dispatch")) == (count, count)
        assert "ハッシュ値" not in history.text
        written = {(change.label, change.after) for entry in history.context["entries"] for change in entry.changes}
        assert {("判定", "該当"), ("相手の名称", "個人情報保護委員会"), ("措置", measure)} <= written


def test_a_letter_may_ask_its_reader_to_fill_something_in(people):
    request = "同封の用紙に、連絡先をご記入ください。"
    url = page("complete_statement", drafted(leak(), StatementKind.NOTICE, day=TODAY))
    people[0].post(
        url, boxes(people[0], url) | {"addressee": "対象となる皆様", "number": "第1号", "text_other": request}
    )
    assert texts(issued(Statement.objects.get(), TODAY))["other"] == request


def test_measures_that_are_typed_into_a_paper_need_a_day(people):
    incident = leak()
    shown, typed = opened(people[0], incident), {"number": "第1号", "text_measures": "2人で宛先を確認します。"}
    for day in ("", "R2.4.1"):
        response = send(people[0], shown, "保存して確認", measures_due_on=day, **typed)
        assert (response.status_code, "発生日以降" in response.text, incident.measures.count()) == (422, True, 0)
    press(people[0], incident, "保存して確認", measures_due_on=str(TODAY), **typed)
    assert incident.measures.get().due_on == TODAY


def test_a_measure_that_stays_with_a_report_is_named_there_and_at_closing_until_it_is_entered(people):
    office, incident, added = people[0], leak(), "研修を行う。"
    edit_measures(incident, values={"text": "宛先を確認する。"}, on=TODAY, actor=SYSTEM)
    report = drafted(incident, StatementKind.FINAL, "act", TODAY)
    url = page("complete_statement", report)

    def named():
        pages = (page("view_statement", report), reverse("close_incident", args=[incident.pk]))
        return [
            [words(one) for one in html.fromstring(office.get(at).text).xpath("//*[@id='unlisted']//li")]
            for at in pages
        ]

    assert named() == [[], []]
    typed = {"text_measures": f"宛先を見直します。\n・{added}"}
    assert office.post(url, boxes(office, url) | typed).status_code == 303
    assert named() == [["宛先を見直します。", added]] * 2
    edit_measures(incident, values={"text": added}, on=TODAY, actor=SYSTEM)
    assert named() == [["宛先を見直します。"]] * 2


def test_closing_names_a_paper_that_has_not_left(people):
    approval.choose()
    office, incident = people[0], answered(known(str(TODAY), cause="確認不足", **CLEAR), TODAY)
    incident.store_as(SYSTEM, action="decide_publication", publication="withheld", publication_ground="理由")
    report = complete(drafted(incident, day=TODAY))
    send(office, opened(office, incident, f"?paper={report.pk}"), "決裁依頼")
    assert "決裁待ちの書類を発出してから終了します。" in words(opened(office, incident))
    closing = html.fromstring(office.get(reverse("close_incident", args=[incident.pk])).text)
    assert f"{report.get_kind_display()}の発出（" in words(closing)


def test_a_second_paper_is_written_under_a_warning_and_the_head_is_led_from_one_to_the_next(people):
    approval.choose()
    office, head = people
    incident = leak(cause="確認不足", secondary_damage="none")
    press(office, incident, "保存して決裁依頼", number="第1号")
    prompt, notice = Statement.objects.get(), drafted(incident, StatementKind.NOTICE, day=TODAY)
    shown = opened(office, incident, f"?paper={notice.pk}")
    assert "決裁の取り直し" in words(shown)
    assert "「直ちに公表」です。決裁待ちの書類があります" in words(opened(office, incident))
    assert "その他参考となる事項" not in words(shown.get_element_by_id("paper"))
    assert send(office, shown, "保存して決裁依頼", number="第2号", addressee="対象となる皆様").status_code == 303
    shown = opened(head, incident, f"?paper={notice.pk}")
    following = html.fromstring(head.get(send(head, shown, "決裁")["Location"]).text)
    assert prompt.title in words(following.get_element_by_id("paper"))
    assert send(head, following, "決裁").status_code == 303


def test_a_recovery_after_the_prompt_report_is_in_the_notice_and_the_final_report(people):
    approval.choose()
    incident = leak("30名分", "rule43_1", has_special_care=True, recovery="none")
    prompt = send_off(people, incident)
    as_sent = texts(prompt), content_of(prompt.file)
    edited(Incident.objects.get(), "30名分", recovery="all", secondary_damage="feared")
    duties = duties_of(Incident.objects.get(), TODAY)
    assert ([one.kind for one in duties.running], duties.notice.is_open) == ([StatementKind.FINAL], True)
    assert "全て回収しました" in texts(drafted(Incident.objects.get(), StatementKind.NOTICE, day=TODAY))["state"]
    assert "全て回収済み" in texts(drafted(Incident.objects.get(), StatementKind.FINAL, "act", TODAY))["overview"]
    assert (texts(prompt), content_of(prompt.file)) == as_sent
    assert "回収できていません" in as_sent[0]["overview"]


def test_a_preview_and_a_refusal_write_nothing_and_keep_what_was_typed(people):
    approval.choose()
    office, incident = people[0], leak()
    shown = opened(office, incident)
    typed = {"fact_recovery": "part", "text_events": f"{TODAY} 受信者から連絡"}
    with nothing_written():
        response = send(office, shown, "保存して決裁依頼", preview="1", **typed)
    paper = html.fromstring(response.text).get_element_by_id("paper").text_content()
    assert (response.status_code, "一部を回収済み" in paper, "受信者から連絡" in paper) == (200, True, True)
    for wrong in ({"number": ""}, {"more_events": "", "text_cause": "同上"}, {"text_finder": "本人", "seal": "x"}):
        response = send(office, shown, "保存して決裁依頼", **typed | wrong)
        assert (response.status_code, "受信者から連絡</textarea>" in response.text) == (422, True)
    assert (Statement.objects.count(), incident.events.count(), Incident.objects.get().recovery) == (0, 0, "")
    edited(Incident.objects.get(), "150名分", cause="別の職員が入力した原因")
    response = send(office, shown, "保存して決裁依頼", **typed)
    assert (response.status_code, "受信者から連絡" in response.text, Statement.objects.count()) == (409, True, 0)


def test_issuing_registers_no_sending_unless_the_user_says_so(people):
    office, incident = people[0], leak()
    press(office, incident, "保存して確認", number="第1号")
    press(office, incident, "発出してPDFを作成")
    assert (incident.tellings.count(), len(duties_of(Incident.objects.get(), TODAY).running)) == (0, 2)
    press(office, incident, "送付を登録", way="form")
    assert (incident.tellings.count(), len(duties_of(Incident.objects.get(), TODAY).running)) == (1, 1)


def test_the_whole_editor_also_tells_the_case_what_it_lacks(people):
    incident = leak()
    url = page("complete_statement", drafted(incident, StatementKind.FINAL, "act", TODAY))
    typed = {"text_events": f"{TODAY} 受信者から連絡\n削除を依頼", "text_measures": "不明（理由：検討中のため）"}
    assert people[0].post(url, boxes(people[0], url) | typed).status_code == 303
    assert ([row.text for row in incident.events.all()], incident.measures.count()) == (
        ["受信者から連絡", "削除を依頼"],
        0,
    )


@pytest.mark.quick
def test_a_head_takes_no_step_of_the_office_through_the_desk(people):
    office, incident = people[0], leak()
    shown = opened(office, incident)
    others = {409: people[1], 404: signed_in(Role.HEAD)}
    end_transaction()
    for status, other in others.items():
        with nothing_written():
            assert send(other, shown, "保存して確認", **other.tokens_for("/")).status_code == status


def test_a_paper_with_gaps_is_refused_for_approval_before_anything_is_written(people):
    approval.choose()
    shown = opened(people[0], leak())
    with CaptureQueriesContext(connection) as queries:
        response = send(people[0], shown, "保存して決裁依頼", number="", text_finder="受信者")
    assert (response.status_code, "文書番号：未入力です" in response.text, "受信者" in response.text) == (
        422,
        True,
        True,
    )
    assert not [one for one in queries if one["sql"].startswith(('INSERT INTO "incidents', 'UPDATE "incidents'))]
