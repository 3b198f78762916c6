"""A complaint from its receipt to its erasure: no text of it is ever stored in clear."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from incidents.cases.services.reporting import cancel_incident
from nerima_core.history import chain
from nerima_core.history.casekeys import CaseKeyErased
from nerima_core.history.errors import DomainError
from nerima_core.history.links import Link
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from oversight.complaints import services
from oversight.complaints.models import Complaint, ComplaintLook
from registry.disposal.models import KindRetention
from registry.disposal.services.deciding import decide_disposal, seal_of
from registry.disposal.services.extending import extend_retention
from registry.records.proposals.services.documents import add_retention
from tests.complaints.factories import DAY, PERSON, complaint
from tests.disposal.lists import confirmed_list
from tests.ending import end_transaction
from tests.home.dashboards import days_left, tasks
from tests.incidents.factories import reported
from tests.organization.factories import DepartmentFactory, person
from tests.seeds import seed_layouts
from tests.writes import refused

pytestmark = [pytest.mark.django_db, pytest.mark.quick]


def post(client, route, *args, **data):
    return client.post(reverse(route, args=args), data)


@pytest.mark.both_engines
def test_the_office_receives_answers_and_reopens_and_nothing_typed_reaches_the_trail(client):
    client.force_login(person(Role.OFFICE))
    sent = {"received_on": "R7.6.2", "channel": "phone", "topic": "use", "text": "豊玉の件"}
    sent |= client.tokens_for(reverse("receive_complaint"))
    assert [post(client, "receive_complaint", **sent, **PERSON).status_code for _ in range(2)] == [303, 303]
    assert post(client, "receive_complaint", **sent | {"text": "別の件"}).status_code == 422
    row = Complaint.objects.get()
    assert (row.number, complaint().number) == ("令和7年度第1号", "令和7年度第2号")
    assert post(client, "add_complaint_note", row.pk, noted_on="R7.6.1", text="早い").status_code == 422
    post(client, "add_complaint_note", row.pk, noted_on="R7.6.3", text="豊玉様へ電話")
    post(client, "remove_complaint_note", row.pk, row.notes.get().pk, reason="豊玉様ではない")
    answer = {"closed_on": "R7.6.9", "result": "explained"}
    assert post(client, "answer_complaint", row.pk, **answer).status_code == 422
    post(client, "answer_complaint", row.pk, **answer, answer="豊玉様に説明")
    post(client, "reopen_complaint", row.pk, reason="豊玉様から再度の連絡")
    page = client.get(row.get_absolute_url())
    assert [words for _, words in page.context["notes"]] == [
        "再開前の回答（説明）：豊玉様に説明",
        "経過の取消し：豊玉様ではない",
        "対応の再開：豊玉様から再度の連絡",
    ]
    assert "no-store" in page["Cache-Control"]
    assert PERSON["phone"] not in page.text
    end_transaction()
    trail = "".join(Link.objects.values_list("content", flat=True))
    assert "対応の再開" in trail
    assert "豊玉" not in trail


def test_the_complainant_is_shown_for_a_purpose_which_an_auditor_reads_without_any_text(client):
    row, office = complaint(), person(Role.OFFICE)
    client.force_login(office)
    for _ in range(2):
        client.get(row.get_absolute_url())
    for purpose in ("", "豊玉さんへの連絡"):
        assert post(client, "look_at_complainant", row.pk, purpose=purpose).status_code == 422
    assert PERSON["address"] in post(client, "look_at_complainant", row.pk, purpose="回答の連絡").text
    assert [(one.user, one.what) for one in ComplaintLook.objects.all()] == [(office, "申出者"), (office, "苦情の内容")]
    assert post(client, "edit_complainant", row.pk, name="中村 花子", lock=0).status_code == 303
    stale = post(client, "edit_complainant", row.pk, name="桜台 花子", lock=0)
    assert (stale.status_code, "中村" in stale.text) == (422, False)
    client.force_login(person(Role.AUDITOR))
    page = client.get(row.get_absolute_url()).text
    assert ("回答の連絡" in page, "豊玉" in page) == (True, False)
    assert post(client, "look_at_complainant", row.pk, purpose="監査").status_code == 403


def test_the_disposal_erases_what_is_closed_and_keeps_number_and_days(client):
    seed_layouts(SYSTEM)
    office, on = DepartmentFactory(name="情報公開課"), date(2031, 5, 1)
    clerk, head = person(Role.OFFICE, office), person(Role.HEAD, office)
    rule = KindRetention(kind="complaint", period=add_retention(name="5年", years=5, actor=SYSTEM))
    rule.save_as(SYSTEM, action="edit_reference")
    closed, still_open = complaint(), complaint()
    services.look_at_complainant(closed, purpose="回答の連絡", actor=clerk)
    referral = services.refer_complaint(closed, department=office, text="照会の文", due_on=DAY, on=DAY, actor=clerk)
    services.answer_complaint(closed, closed_on=DAY, result="unanswered", answer="", on=DAY, actor=clerk)
    disposal = confirmed_list(on, clerk)
    item = disposal.items.get()
    with refused(ValidationError, "言い換えて"):
        extend_retention(item, years=1, reason="豊玉さんと係争中", actor=clerk)
    decide_disposal(disposal, seen=seal_of([item]), on=on, actor=head)
    with pytest.raises(CaseKeyErased):
        closed.history.earliest("history_id").instance.opened("name")
    assert (disposal.items.get().texts, Complaint.objects.get(pk=still_open.pk).opened("name")) == (6, PERSON["name"])
    client.force_login(clerk)
    assert "照会の文" not in client.get(referral.get_absolute_url()).text
    page = client.get(closed.get_absolute_url()).text
    assert [words in page for words in (closed.number, "消去しました", "豊玉", "回答の連絡")] == [
        True,
        True,
        False,
        False,
    ]
    assert client.get(reverse("reopen_complaint", args=[closed.pk])).status_code in (403, 409)


@pytest.mark.both_engines
def test_a_department_is_handed_the_complaint_without_the_name_and_owes_its_answer_also_after_the_closing(client):
    department, today = DepartmentFactory(), timezone.localdate()
    row, office, clerk = complaint(department=department), person(Role.OFFICE), person(Role.CLERK, department)
    assert (len(tasks(office, "complaints_to_refer")), tasks(office, "complaints")) == (1, [])
    services.answer_complaint(row, closed_on=DAY, result="corrected", answer="改めます。", on=DAY, actor=office)
    (task,) = tasks(office, "complaints_to_refer")
    client.force_login(office)
    sent = client.get(task.step_url).context["form"].initial | {"due_on": today + timedelta(days=7)}
    assert "言い換えて" in client.post(task.step_url, sent).text
    sent["text"] = "申出者宛に案内が届いた"
    assert "本日以降" in client.post(task.step_url, sent | {"due_on": DAY}).text
    assert [client.post(task.step_url, sent).status_code for _ in range(2)] == [303, 303]
    assert "照会中" in client.post(task.step_url, sent | {"text": "別の内容"}).text
    assert tasks(office, "complaints_to_refer") == []
    watched = [tasks(office, "complaint_referrals", today + timedelta(days=days))[0] for days in (0, 14)]
    assert [one.is_awaited for one in watched] == [True, False]

    (task,) = tasks(clerk, "complaint_referrals")
    assert days_left(task) == 7
    for stranger in (person(Role.HEAD), person(Role.AUDITOR)):
        client.force_login(stranger)
        assert {client.get(url).status_code for url in (task.url, task.step_url)} <= {403, 404}
    client.force_login(clerk)
    assert client.get(row.get_absolute_url()).status_code == 403
    for page in map(client.get, (task.url, task.step_url)):
        assert (sent["text"] in page.text, "豊玉" in page.text, "no-store" in page["Cache-Control"]) == (1, 0, 1)
    assert client.post(task.step_url, {"answer": "名簿を訂正した"}).status_code == 303
    assert tasks(clerk, "complaint_referrals") == tasks(office, "complaint_referrals") == []
    assert Notice.objects.filter(user=office).latest("pk").text == f"{row}の照会に、回答がありました。"
    client.force_login(office)
    assert "名簿を訂正した" in client.get(row.get_absolute_url()).text
    post(client, "cancel_complaint_referral", row.referrals.get().pk, reason="別の課でした")
    client.force_login(clerk)
    assert (sent["text"] in client.get(task.url).text, client.get(task.step_url).status_code) == (False, 404)
    end_transaction()
    trail = "".join(Link.objects.values_list("content", flat=True))
    assert [words for words in (sent["text"], "名簿を訂正した", "別の課でした") if words in trail] == []


@pytest.mark.both_engines
def test_an_answer_from_before_referrals_owes_nothing_until_the_complaint_is_reopened(monkeypatch):
    office, department = person(Role.OFFICE), DepartmentFactory()
    closing = {"closed_on": DAY, "result": "corrected", "answer": "改めます。", "on": DAY, "actor": office}
    early, recent = (complaint(department=department, topic="security") for _ in range(2))
    services.answer_complaint(recent, **closing)
    end_transaction()
    with monkeypatch.context() as release:  # 0.4.0 signed no such column
        signed = chain.content_of
        release.setattr(chain, "content_of", lambda *row: signed(*row).replace('"is_no_leak":false,', ""))
        services.answer_complaint(early, **closing)
        end_transaction()

    def owing():
        end_transaction()
        services.mark_early_closings(actor=SYSTEM)
        return [len(tasks(office, code)) for code in ("complaints_to_refer", "complaint_leaks")]

    assert owing() == [1, 1]
    services.reopen_complaint(early, reason="再度の申出", on=DAY, actor=office)
    services.answer_complaint(early, **closing)
    assert owing() == [2, 2]


def test_the_department_that_was_asked_hears_the_result(client):
    department, today = DepartmentFactory(), timezone.localdate()
    row, office, clerk = complaint(department=department), person(Role.OFFICE), person(Role.CLERK, department)
    stranger, by = person(Role.CLERK), {"on": today, "actor": office}
    for _ in range(2):
        referral = services.refer_complaint(row, department=department, text="案内が届いた", due_on=today, **by)
        services.answer_complaint_referral(referral, answer="訂正した", on=today, actor=clerk)
    services.answer_complaint(row, closed_on=today, result="corrected", answer="改めます。", **by)
    (notice,) = Notice.objects.filter(user__in=[clerk, stranger])
    assert (notice.user, notice.text) == (clerk, f"{row}の対応が終了しました。結果：取扱いを改善")
    client.force_login(clerk)
    assert "取扱いを改善" in client.get(notice.url).text


def test_a_complaint_of_a_leak_waits_for_the_office_until_it_is_reported_or_dismissed(client):
    row, office, like = complaint(topic="security"), person(Role.OFFICE), reported()
    complaint(topic="use")
    client.force_login(office)

    def waiting():
        return [task.url for task in tasks(office, "complaint_leaks")] == [row.get_absolute_url()]

    assert post(client, "dismiss_complaint_leak", row.pk, reason="").status_code == 422
    post(client, "dismiss_complaint_leak", row.pk, reason="本人宛だった")
    assert not waiting()
    row.refresh_from_db()
    facts = {name: getattr(row, name) for name in services.FACTS}
    services.edit_complaint(row, values=facts | {"text": "別人宛も届いた"}, lock=row.lock, on=DAY, actor=office)
    services.answer_complaint(row, closed_on=DAY, result="explained", answer="説明", on=DAY, actor=office)
    assert waiting()
    assert "豊玉" not in client.get(reverse("report_complaint_incident", args=[row.pk])).text
    values = {name: getattr(like, name) for name in ("title", "kind", "occurred_on", "summary", "actor")}
    report = {"department": like.department, "figures": [], "actor": office, "on": timezone.localdate()}
    with refused(ValidationError, "言い換えて"):
        services.report_complaint_incident(row, values=values | {"summary": "豊玉様"}, **report)
    incident = services.report_complaint_incident(row, values=values, **report)
    assert not waiting()
    assert incident.get_absolute_url() in client.get(row.get_absolute_url()).text
    with refused(DomainError, "報告済み"):
        services.report_complaint_incident(row, values=values, **report)
    cancel_incident(incident, reason="誤り", actor=office)
    assert waiting()


def test_the_answer_warns_where_another_department_was_asked_last(client):
    first, second = DepartmentFactory(), DepartmentFactory()
    row = complaint(department=first)
    client.force_login(person(Role.OFFICE))
    for one in (first, second):
        referral = services.refer_complaint(row, department=one, text="確認", due_on=DAY, on=DAY, actor=SYSTEM)
        services.answer_complaint_referral(referral, answer="確認済み", on=DAY, actor=SYSTEM)
        assert ("最後の照会先" in client.get(reverse("answer_complaint", args=[row.pk])).text) == (one == second)


def test_the_closing_names_the_way_to_end_a_referral(client):
    row = complaint(department=DepartmentFactory())
    services.refer_complaint(row, department=row.department, text="確認", due_on=DAY, on=DAY, actor=SYSTEM)
    client.force_login(person(Role.OFFICE))
    assert "「照会の取消し」" in client.get(reverse("answer_complaint", args=[row.pk])).text


def test_the_closing_says_how_to_note_a_written_answer(client):
    client.force_login(person(Role.OFFICE))
    assert "回答書" in client.get(reverse("answer_complaint", args=[complaint().pk])).text


def test_the_target_day_of_a_reopened_complaint_counts_from_the_reopening():
    row = complaint()
    later = DAY + timedelta(days=40)
    services.answer_complaint(row, closed_on=DAY, result="explained", answer="説明した。", on=DAY, actor=SYSTEM)
    services.reopen_complaint(row, reason="再度の申出", on=later, actor=SYSTEM)
    assert [task.since for task in tasks(person(Role.OFFICE), "complaints", later)] == [later]
