"""業務登録の手続のページ: missing for who may not see the version, forbidden for who sees it but may not act."""

import pytest
from django.urls import reverse

from tests.registry.factories import activity_in
from tests.registry.small_ward import SmallWard
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
_rows, ward = shared(lambda: SmallWard(activity_in, "draft", "submitted", "registered"))


def test_answers_by_the_permission_table(ward):
    clients = {who: ward.client(who) for who in ward.people}
    for action, status, who, code in [
        ("submit_activity", "draft", "担当", 200),
        ("submit_activity", "draft", "課長", 200),
        ("submit_activity", "draft", "他課の担当", 404),
        ("submit_activity", "draft", "監査", 403),
        ("submit_activity", "registered", "他課の担当", 403),
        ("review_activity", "submitted", "担当", 403),
        ("register_activity", "submitted", "情報公開課", 200),
        ("register_activity", "registered", "情報公開課", 409),
        ("register_activity", "submitted", "課長", 403),
        ("revise_activity", "registered", "担当", 200),
        ("revise_activity", "registered", "他課の課長", 403),
        ("revise_activity", "registered", "管理者", 403),
        ("revise_activity", "submitted", "他課の課長", 404),
    ]:
        with rolled_back((action, status, who)):
            url = reverse(action, args=[ward.versions[status].pk])
            assert clients[who].get(url).status_code == code
            assert clients[who].post(f"{url}?cell=name").status_code in ({303, 422} if code < 400 else {code})


def test_is_missing_when_there_is_no_such_version(ward):
    roles = {"register_activity": "情報公開課"}
    for action in ["submit_activity", "register_activity", "revise_activity"]:
        client = ward.client(roles.get(action, "担当"))
        assert client.get(reverse(action, args=[10**9])).status_code == 404, action
