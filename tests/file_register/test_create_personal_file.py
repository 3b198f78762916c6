"""個人情報ファイルの起案: a department starts a file with its first draft."""

import pytest
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, Ward
from nerima_core.organization.rules import NotPermitted
from registry.file_register.models import PersonalFile
from registry.file_register.services.drafting import create_personal_file
from tests.file_register.factories import VALUES, policy
from tests.organization.factories import DepartmentFactory, person
from tests.records.cast import all_but
from tests.registry.factories import registered_activity
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = [pytest.mark.django_db, pytest.mark.quick]
URL = "/personal-files/new/"
SHORT = {name: VALUES[name] for name in ("name", "purpose", "items", "scope")}
_rows, ward = shared(lambda: SmallWard(with_layouts=True))


def call(department, actor, **more):
    return create_personal_file(department=department, values=SHORT, actor=actor, **more)


def sent(department, **changed):
    asked = {"name": VALUES["name"], "keeping": "computer", "persons": "1,234人", "activities": ""}
    return asked | {"department": department.pk, "then": "pause"} | changed


def test_makes_a_draft_with_its_businesses_and_one_history_row_each(ward):
    business = registered_activity(ward.department).activity
    version = call(ward.department, ward.people["担当"], activities=[business])
    assert (version.status, version.department, version.activities) == ("draft", ward.department, [business])
    assert [row.action for row in version.history.all()] == ["create_personal_file"]


@pytest.mark.parametrize(("organ", "expected"), [("区長", "練馬区長"), ("教育委員会", "練馬区教育委員会")])
def test_starts_with_what_the_organisation_and_the_wards_policy_say(organ, expected):
    Ward(name="練馬区").save_as(SYSTEM, action="edit_organization", reason="試験")
    department = DepartmentFactory(name="収納課", parent__name="区民部", parent__parent__name=organ)
    policy(publishes_small=False, request_office="総務部情報公開課", proposal_office="なし")
    version = call(department, person(Role.CLERK, department))
    assert (version.organ_name, version.section_name) == (expected, "区民部 収納課")
    assert (version.request_office, version.proposal_office) == ("総務部情報公開課", "なし")


def test_is_denied_to_everybody_else(ward):
    for who in all_but("担当", "課長", "情報公開課"):
        with rolled_back(who), refused(NotPermitted):
            call(ward.department, ward.people[who])


def test_changes_nothing_when_the_history_cannot_be_written(ward):
    clerk, business = ward.people["担当"], registered_activity(ward.department).activity
    for after in [1, 2, 3]:
        with rolled_back(after), trail_breaks(after=after):
            call(ward.department, clerk, activities=[business])


def test_page_left_half_done_makes_a_draft_with_its_activities(ward):
    registered_activity(ward.department, number_as_printed="1309-14")
    client = ward.client("担当")
    answer = client.post(URL, sent(ward.department, activities="１３０９－１４"))
    version = PersonalFile.objects.get().versions.get()
    assert answer["Location"] == reverse("home")
    assert [row.number for row in version.activities] == ["1309-14"]


def test_page_sent_twice_makes_one_file(ward):
    client, data = ward.client("担当"), sent(ward.department)
    data |= client.tokens_for(URL)
    assert client.post(URL, data)["Location"] == client.post(URL, data)["Location"]
    assert PersonalFile.objects.count() == 1


def test_page_keeps_wrong_input_and_says_what_is_wrong_beside_the_field(ward):
    client = ward.client("担当")
    for field, typed, message in [
        ("name", "", "個人情報ファイルの名称を入力してください。"),
        ("activities", "9999-99\nない業務", "「9999-99」という業務は登録されていません。"),
        ("name", "業" * 201, "200文字以内で入力してください（現在201文字です）。"),
    ]:
        with rolled_back((field, typed)):
            answer = client.post(URL, sent(ward.department, then="", **{field: typed}))
            assert answer.status_code == 422
            assert message in " ".join(answer.context["form"].errors[field])
            assert "1,234人" in answer.content.decode()
            assert not PersonalFile.objects.exists()


def test_page_refuses_the_department_of_others(ward):
    other = DepartmentFactory(name="収納課")
    answer = ward.client("担当").post(URL, sent(other))
    assert answer.context["form"].errors["department"] == ["所管課は、選択肢の中から選択してください。"]
