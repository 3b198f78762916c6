"""個人情報ファイルの取下げ: a draft or a submitted change ends without effect, and the file is free for a new one."""

from datetime import date

import pytest
from django.urls import reverse

from nerima_core.history.errors import ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.reorganizing import reorganize
from nerima_core.organization.rules import NotPermitted
from registry.file_register.models import PersonalFileVersion
from registry.file_register.services.steps import abolish_personal_file, register_personal_file, revise_personal_file
from registry.filing.procedure import transitions
from tests.file_register.factories import STARTS, change_of, file_draft, registered_file, withdrawn_file
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db
REASON = "事業の中止のため"
_rows, ward = shared(lambda: SmallWard(with_layouts=True))


def call(version, actor=SYSTEM, reason=REASON):
    return transitions.withdraw(version, reason=reason, actor=actor)


@pytest.mark.parametrize("who", ["担当", "課長"])
def test_of_a_draft_is_open_to_its_department_and_keeps_the_reason(who, ward):
    version = call(file_draft(ward.department), ward.people[who])
    assert (version.status, version.valid_from) == ("withdrawn", None)
    assert version.history.latest().history_change_reason == REASON


def test_of_a_draft_is_not_open_to_the_office(ward):
    version, office = file_draft(ward.department), ward.people["情報公開課"]
    with refused(NotPermitted):
        call(version, office)


def test_without_a_reason_is_refused(ward):
    version = file_draft(ward.department)
    with refused(ReasonRequired):
        call(version, reason="　")


def test_of_a_change_leaves_what_is_in_force_and_frees_it_for_a_new_change(ward):
    version = registered_file(ward.department)
    call(change_of(version, name="新しい名称"))
    again = revise_personal_file(version, reason="あらためて", actor=ward.people["担当"])
    changed = register_personal_file(transitions.submit(again, actor=SYSTEM), on=date(2024, 4, 1), actor=SYSTEM)
    assert list(PersonalFileVersion.objects.as_of(STARTS)) == [version]
    assert list(PersonalFileVersion.objects.as_of(date(2024, 4, 1))) == [changed]


def test_of_a_change_frees_the_file_for_its_abolition(ward):
    version = registered_file(ward.department)
    call(change_of(version))
    abolish_personal_file(version, on=date(2024, 4, 1), reason=REASON, actor=ward.people["情報公開課"])
    listed = ward.client("情報公開課").get(reverse("personal_file_list"), {"state": "abolished"}).context["rows"]
    assert [row.version for row in listed] == [version]


def test_of_a_first_draft_leaves_nothing_that_a_department_must_hand_over(ward):
    withdrawn_file(ward.department)
    reorganize([ward.department], [], on=date(2024, 4, 1), actor=SYSTEM, reason=REASON)


def test_of_a_first_draft_is_hidden_from_the_list_except_by_its_filter(ward):
    withdrawn_file(ward.department, name="やめたファイル")
    client = ward.client("担当")
    assert client.get(reverse("personal_file_list")).context["rows"] == []
    (row,) = client.get(reverse("personal_file_list"), {"state": "withdrawn"}).context["rows"]
    assert (row.version.name, row.state) == ("やめたファイル", ("withdrawn", "取下げ"))
    assert row.duty is None


def test_of_a_first_draft_can_be_read_by_those_who_saw_it(ward):
    version = withdrawn_file(ward.department)
    url = reverse("view_personalfile", args=[version.file_id])
    for who, code in [("担当", 200), ("情報公開課", 200), ("他課の担当", 404), ("管理者", 404)]:
        answer = ward.client(who).get(url)
        assert answer.status_code == code
        if code == 200:
            assert "登録されないまま取り下げられました" in answer.content.decode()
            assert answer.context["page"].buttons == []
