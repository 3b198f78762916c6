"""Whoever changes the items says whether one was added."""

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from incidents.models import Incident, StatementKind
from tests.incidents.desk_user import DeskUser, officer_with_policy
from tests.incidents.factories import IncidentKindFactory, answered, edited, known
from tests.incidents.test_statements import drafted, page
from tests.wards import shared

pytestmark = pytest.mark.django_db

QUESTION = "項目を追加しましたか。"

_officer, officer = shared(officer_with_policy)


def changes():
    return Incident.objects.values_list("item_additions", "item_removals").get()


def editing(officer, incident):
    desk = DeskUser(officer)
    desk.page = desk.open(reverse("edit_incident", args=[incident.pk]))
    return desk


@pytest.mark.parametrize(("answer", "counted"), [("added", (1, 0)), ("removed", (0, 1)), ("reworded", (0, 0))])
def test_the_edit_page_asks_once_the_items_differ_and_only_the_answer_counts(officer, answer, counted):
    desk = editing(officer, known(data_items="氏名、口座番号"))
    assert desk.page.root.xpath("//*[@hidden]//input[@name='item_change']")
    desk.click("保存", status=422, data_items="氏名、口座番号と暗証番号")
    assert (QUESTION in desk.text, "誤りがあります" in desk.text) == (True, False)
    assert not desk.page.root.xpath("//*[@hidden]//input[@name='item_change']")
    assert not desk.page.root.xpath("//input[@name='item_change'][@checked]")
    desk.click("保存", item_change=answer)
    assert (Incident.objects.get().data_items, changes()) == ("氏名、口座番号と暗証番号", counted)


def test_the_first_items_and_other_edits_ask_nothing_and_items_cannot_be_emptied(officer):
    incident = known()
    editing(officer, incident).click("保存", data_items="氏名\r\n住所")
    editing(officer, incident).click("保存", cause="確認不足", data_items="氏名 住所")
    assert changes() == (0, 0)
    assert "空欄にできません" in editing(officer, incident).click("保存", status=422, data_items="").text


def test_a_draft_asks_too(officer):
    today = timezone.localdate()
    incident = answered(known(figures="150名分", data_items="氏名"), today, rule43_4="yes")
    desk = DeskUser(officer)
    desk.page = desk.open(page("complete_statement", drafted(incident, StatementKind.PROMPT, "act", today)))
    assert QUESTION in desk.click("保存", status=422, fact_data_items="お名前").text
    desk.click("保存", item_change="reworded")
    assert (Incident.objects.get().data_items, changes()) == ("お名前", (0, 0))


def test_the_service_changes_no_items_without_an_answer():
    incident = known(data_items="氏名")
    with pytest.raises(ValidationError, match="項目の変更の内容"):
        edited(incident, data_items="お名前", item_change="")


def test_an_import_adds_an_item(run):
    IncidentKindFactory(name="誤送付")
    table = (
        "番号,種別,内容,原因,所管,個人情報の項目\n1,誤送付,【3年5月】 通知を送付（2名分）,確認不足,生活衛生課,氏名\n"
    )
    run(table)
    run(table.replace("確認不足", "確認漏れ"))
    assert changes() == (0, 0)
    run(table.replace("氏名", "氏名と住所"))
    assert changes() == (1, 0)
