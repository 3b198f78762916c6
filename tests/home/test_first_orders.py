"""The questions, the chart, the users and a register give the same ward in each order."""

from io import StringIO
from itertools import permutations

import pytest
from django.core.management import call_command
from django.urls import reverse

from nerima_core.exchange.models import RunState
from nerima_core.organization.models import Assignment, Department, Role, User, Ward
from registry.activities.models import ActivityVersion
from tests.exchange.test_charts_and_rosters import review
from tests.exchange.test_import_register import confirm
from tests.exchange.test_review import QUESTIONS
from tests.home.test_first_steps import TOWN
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
ANSWERS = TOWN | {"name": "見本市", "kind": "市", "officers": "few", "duties": ["requests", "activities"]}
FILES = {
    "departments": (
        "実施機関,部,課\n市長,総務部,総務課\n市長,総務部,情報公開課\n市長,市民部,収納課\n市長,－,会計課\n"
        "教育委員会,教育部,総務課\n"
    ),
    "users": (
        "職員番号,氏名,所属,役割\n101,見本 一,総務部 総務課,情報公開課\n"
        "102,見本 二,収納課,課長\n103,見本 三,会計課,係長\n"
    ),
    "registry": "業務の名称,所管課,登録年月日\n市税の収納,収納課,R5.4.1\n出納,会計課,R5.4.1\n",
}


@pytest.fixture
def admin(client, monkeypatch):
    monkeypatch.setattr("getpass.getpass", lambda prompt: "mihon-no-nagai-aikotoba")
    call_command("create_admin", "kanri", "管理者", stdout=StringIO())
    client.force_login(User.objects.get())
    return client


def take(client, step):
    """A 課 that a file names before the chart has come is added; or chosen, where the questions have added it."""
    if step == "questions":
        assert client.post(reverse("answer_first_questions"), ANSWERS).status_code == 303
        return
    page = review(client, step, FILES[step])
    while page.run.status != RunState.READY:
        if page.tree.xpath(f"{QUESTIONS}//button[@value='section']"):
            assert page.press("課として追加", QUESTIONS) == 303
        else:
            assert page.press("確定", QUESTIONS, choice="総務課") == 303, page.texts(QUESTIONS)
    confirm(client, page.run)
    assert page.run.status == RunState.APPLIED


def path(department):
    return "/".join(unit.name for unit in reversed(department.lineage))


def ward():
    return {
        "municipality": Ward.objects.values_list("name", "office", "started_on", "modules_off", "number_format").get(),
        "chart": sorted((path(row), row.kind, row.head_title) for row in Department.objects.all()),
        "roles": sorted((row.user.username, path(row.department), row.role) for row in Assignment.objects.all()),
        "register": sorted((row.name, path(row.department)) for row in ActivityVersion.objects.all()),
    }


@pytest.mark.parametrize("first", ["questions", *FILES])
def test_each_order_gives_the_ward_of_the_usual_one(admin, first):
    usual = ("questions", *FILES)
    wards = {}
    for order in [usual, *(order for order in permutations(usual) if order[0] == first and order != usual)]:
        with rolled_back(order):
            for step in order:
                take(admin, step)
            wards[order] = ward()
    assert {order: found for order, found in wards.items() if found != wards[usual]} == {}
    assert {place for _, place, role in wards[usual]["roles"] if role == Role.OFFICE} == {"市長/総務部/総務課"}
    assert len(wards[usual]["chart"]) == 10
