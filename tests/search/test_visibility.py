"""見えるもの: nobody finds, in the page, the lists or the public search, a text that the permission table hides."""

import pytest
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.search import documents, queries
from nerima_core.search.places import Audience
from registry.activities.models import ActivityVersion
from tests.ending import written_documents
from tests.file_register.factories import change_of as file_change_of
from tests.file_register.factories import file_in, registered_file
from tests.records.cast import NOBODY
from tests.registry.factories import activity_in, change_of, registered_activity, submitted_change_of
from tests.registry.small_ward import SmallWard
from tests.wards import shared

pytestmark = pytest.mark.django_db
SECRET = "未公開語句"
SEES = {
    "担当": True,
    "課長": True,
    "情報公開課": True,
    "監査": True,
    "他課の担当": False,
    "情報政策課": False,
    "管理者": False,
}
_rows, ward = shared(SmallWard)


def found(user, text=SECRET, **wanted):
    return [(hit.kind, hit.identity, hit.version) for hit in queries.find(text, actor=user, **wanted).hits]


@pytest.mark.both_engines
@pytest.mark.parametrize("status", ["draft", "submitted"])
def test_an_undecided_version_is_found_by_those_who_may_see_it(status, ward):
    activity = activity_in(status, ward.department, name=f"{SECRET}の業務", purpose=SECRET, items=SECRET)
    file = file_in(status, ward.department, name=f"{SECRET}ファイル")
    for who, sees in SEES.items():
        expected = [("activity", activity.activity_id, activity.pk), ("file", file.file_id, file.pk)] if sees else []
        assert found(ward.people[who]) == expected, who
        assert queries.find(SECRET, actor=ward.people[who]).total == len(expected), who


@pytest.mark.both_engines
def test_a_change_under_way_is_not_found_through_its_business_or_file(ward):
    activity = registered_activity(ward.department, name="登録した業務")
    change = submitted_change_of(activity, purpose=SECRET)
    file_change = file_change_of(registered_file(ward.department, name="登録したファイル"), items=SECRET)
    for who, sees in SEES.items():
        user = ward.people[who]
        assert {version for _, _, version in found(user)} == ({change.pk, file_change.pk} if sees else set()), who
        assert len(found(user, "登録した")) == (4 if sees else 2), who


@pytest.mark.both_engines
def test_what_is_registered_is_found_by_all_staff(ward):
    activity = registered_activity(ward.department, name=f"{SECRET}の業務")
    for who in SEES:
        assert found(ward.people[who]) == [("activity", activity.activity_id, None)], who


@pytest.mark.both_engines
def test_somebody_without_a_role_and_everybody_else_find_nothing(ward):
    registered_activity(ward.department, name=SECRET)
    change_of(registered_activity(ward.department), purpose=SECRET)
    assert found(ward.people[NOBODY]) == found(None) == []


def test_a_draft_of_another_department_is_not_found_in_the_lists(client, ward):
    change_of(registered_activity(ward.department), purpose=SECRET)
    activity_in("draft", ward.department, name=SECRET)
    file_in("draft", ward.department, name=SECRET)
    client.force_login(ward.people["他課の担当"])
    for page in ("activity_list", "personal_file_list", "search"):
        for state in ("in_force", "draft", "submitted", "coming"):
            answer = client.get(reverse(page), {"q": SECRET, "state": state})
            assert not answer.context.get("rows")
            assert not answer.context.get("results")
            # What was typed stands in the box, and among the conditions for paper.
            text = answer.content.decode().replace(f'value="{SECRET}"', "").replace(f"検索語：「{SECRET}」", "")
            assert text.count(SECRET) <= (page == "search") * 2


def test_documents_for_all_staff_hold_no_undecided_text(ward):
    submitted_change_of(registered_activity(ward.department), name=SECRET, purpose=SECRET, items=SECRET)
    row = written_documents().get(audience=Audience.STAFF, kind="activity")
    assert SECRET not in str(row.passages) + row.title + row.all_key


def test_a_withdrawn_text_is_gone_from_the_draft_when_it_is_registered(ward):
    draft = change_of(registered_activity(ward.department), purpose=SECRET)
    assert ActivityVersion.objects.count() == 2
    assert [row.version for row in written_documents().filter(audience=Audience.DRAFT)] == [draft.pk]


@pytest.mark.both_engines
def test_the_public_finds_exactly_what_was_registered_for_it(samples):
    shown = documents.Document(Audience.PUBLIC, 1, "公表した名称")
    hidden = documents.Document(Audience.STAFF, 1, f"公表した名称{SECRET}")
    samples.stored[1] = [hidden]
    documents.register_public("sample", lambda identities: [shown], {})
    samples.put(hidden)
    assert found(None, "公表した") == [("sample", 1, None)]
    assert found(None) == []
    assert len(found(SYSTEM, "公表した")) == 1
