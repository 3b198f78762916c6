"""A publication waits with a reason and a day, and the announcement of its release publishes it."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from incidents.models import StatementKind
from nerima_core.history.errors import DomainError
from tests.dispatches.desk import dispatch_of
from tests.home.dashboards import tasks
from tests.incidents.desk_user import DeskUser, officer_with_policy
from tests.incidents.factories import answered, confirmed, known, sent, spread
from tests.incidents.test_statements import complete, drafted, issued, texts
from tests.incidents.test_steps import CLEAR
from tests.organization.factories import DepartmentFactory
from tests.wards import shared

pytestmark = pytest.mark.django_db

TODAY = timezone.localdate()


_rows, officer = shared(officer_with_policy)


REASON = "本人が転居するまで、安全を確保するため"


def reported_and_notified():
    facts = CLEAR | {"has_special_care": True, "cause": "確認不足", "data_items": "住所"}
    incident = known(str(TODAY), summary="見本花子の住所を夫に送付", has_private_note=True, **facts)
    incident = answered(incident, TODAY, rule43_1="yes")
    confirmed(incident, summary="通知を誤って郵送しました。")
    sent(incident, StatementKind.FINAL, TODAY, law="act")
    sent(incident, StatementKind.NOTICE, TODAY)
    return incident


def is_public(client, incident):
    return client.get(reverse("public_entry", args=["incidents", incident.token])).status_code == 200


def test_a_publication_held_for_a_persons_safety_comes_up_again_after_the_closing(officer, client, monkeypatch):
    incident = reported_and_notified()
    review_on = TODAY + timedelta(days=60)
    desk = DeskUser(officer).visit(incident).click("公表を保留")
    desk.click("決定", status=422, publication_ground=REASON)
    desk.click("決定", status=422, held_until=str(TODAY))
    desk.click("決定", held_until=str(review_on))
    desk.click("対応を終了", measures="2人で確認する。", due_on=str(review_on))
    confirmed(incident, summary="通知を誤って郵送しました。", measures="")
    desk.visit(incident)
    assert desk.present_step == "公表を保留しています"
    assert [task.is_awaited for task in tasks(officer, "held_publications")] == [True]
    assert not tasks(officer, "publications")
    assert not is_public(client, incident)

    desk.let_days_pass(monkeypatch, 60)
    assert [task.is_awaited for task in tasks(officer, "held_publications")] == [False]
    desk.visit(incident).click("決定", status=422).click("決定", publication="at_once")
    desk.click("対応中に戻してプレスリリースを作成").click("保存して確認")
    assert not is_public(client, incident)
    desk.click("発出してPDFを作成", posts="False").click("送付を登録", way="web")

    incident.refresh_from_db()
    assert (incident.published_on.start, is_public(client, incident)) == (review_on, True)
    release = str(texts(incident.statements.get(kind=StatementKind.PRESS_RELEASE)))
    assert ("誤って郵送" in release, "花子" in release, "転居" in release) == (True, False, False)
    assert (desk.present_step, tasks(officer, "held_publications")) == ("終了", [])
    assert REASON in desk.click("報告義務・公表").text


def test_during_a_hold_no_release_goes_out_and_the_commission_reads_that_it_is_held(officer):
    incident = reported_and_notified()
    desk = DeskUser(officer).visit(incident).click("公表を保留")
    desk.click("決定", publication_ground=REASON, held_until=str(TODAY + timedelta(days=7)))
    desk.click("保留の期間を変更").click("決定", held_until=str(TODAY + timedelta(days=9)))
    incident.refresh_from_db()
    assert (incident.held_until, incident.hold_reason) == (TODAY + timedelta(days=9), REASON)
    assert texts(drafted(incident, StatementKind.FINAL, "act", TODAY))["publication"] == "公表を保留"
    with pytest.raises(DomainError, match="保留しています"):
        issued(complete(drafted(incident, StatementKind.PRESS_RELEASE, day=TODAY)), TODAY)


def test_a_release_that_is_announced_later_publishes_the_incident_then(officer, client):
    incident = reported_and_notified()
    desk = DeskUser(officer).visit(incident).click("「直ちに公表」に決定").click("保存して確認")
    desk.click("発出してPDFを作成", posts="True")
    assert not is_public(client, incident)
    assert "公表ページにも掲載" in desk.text
    dispatch = dispatch_of(incident.statements.latest("pk"))
    assert "掲載は取り消せません" in desk.client.get(reverse("record_sending", args=[dispatch.pk])).text
    desk.click("送付を登録", way="web")
    assert is_public(client, incident)
    for route in ("revoke_sending", "cancel_dispatch"):
        assert "掲載は、そのまま残ります" in desk.client.get(reverse(route, args=[dispatch.pk])).text


def test_the_next_batch_and_the_answers_of_other_departments_are_waits(officer):
    incident = answered(known(str(TODAY), **CLEAR), TODAY)
    DepartmentFactory(name="税務課")
    inquiry = spread(incident)
    desk = DeskUser(officer).visit(incident).click("決定", publication="batch")
    steps = desk.page.response.context["steps"]
    batch, answers = [step.wait.until for step in steps if step.wait]
    assert (batch.month, batch.day) in [(3, 31), (9, 30)]
    assert 0 <= (batch - TODAY).days < 184
    assert answers == inquiry.due_on
