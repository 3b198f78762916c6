"""A notice that asks for something is read once that is done, and one act sends one notice."""

import re
from contextlib import suppress

import pytest
from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM, request_id
from nerima_core.notices.models import Notice
from nerima_core.notices.services import tell
from nerima_core.organization.models import Role, User
from nerima_core.organization.permissions.notified_actions import OUTCOMES
from nerima_core.web.tasks import reminders
from nerima_core.web.tasks.notices import mark_done_notices_read
from nerima_core.web.tasks.registry import sources_for
from registry.filing.procedure import transitions
from registry.records.proposals.services.steps import request_approval
from tests.layers import source_folders
from tests.organization.factories import DepartmentFactory, person
from tests.records.factories import draft
from tests.registry.factories import activity_draft
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db


def unread(user):
    return list(Notice.objects.filter(user=user, read_at=None).order_by("pk").values_list("text", flat=True))


@pytest.mark.parametrize("step", ["approve_proposal", "review_proposal", "withdraw_proposal"])
def test_a_request_for_approval_is_read_for_every_head_once_anybody_has_settled_it(client, step):
    seed_layouts(SYSTEM)
    section = DepartmentFactory()
    clerk, head, other_head = (person(role, section) for role in (Role.CLERK, Role.HEAD, Role.HEAD))
    settled, waiting = (request_approval(draft(department=section), actor=clerk) for _ in range(2))
    tell(head, "ほかのお知らせ", settled.get_absolute_url())
    client.force_login(clerk if step == "withdraw_proposal" else head)
    url = reverse(step, args=[settled.pk])
    typed = {"reason": "見直しのため"}
    if step == "review_proposal":
        typed = client.tokens_for(reverse("approve_proposal", args=[settled.pk]))
        typed |= {"do": "return", "return_reason": "見直しのため"}
    assert client.post(url, typed).status_code == 303
    left = Notice.objects.filter(user__in=[head, other_head], read_at=None, text__contains="承認依頼")
    assert [one.url for one in left] == [waiting.get_absolute_url()] * 2
    assert "ほかのお知らせ" in unread(head)


def test_a_return_is_read_once_it_is_handed_in_again_and_so_is_a_reminder_of_several():
    today, section = timezone.localdate(), DepartmentFactory()
    clerk, officer = person(Role.CLERK, section), person(Role.OFFICE)
    first, second = (transitions.submit(activity_draft(section), actor=clerk) for _ in range(2))
    reminders.send_all(today)
    transitions.send_back(first, reason="不備", actor=officer)
    assert (mark_done_notices_read(today), len(unread(clerk)), len(unread(officer))) == (0, 1, 1)
    transitions.send_back(second, reason="不備", actor=officer)
    assert (mark_done_notices_read(today), len(unread(clerk)), unread(officer)) == (1, 2, [])
    transitions.submit(first, actor=clerk)
    reminders.send_hourly(today)
    assert [text for text in unread(clerk) if "差し戻" in text] == [f"業務「{second.name}」が差し戻されました。"]


def test_every_task_that_a_notice_names_has_a_source():
    pattern = r'task="\w+"|(, |tasks = )\[\("\w+", [\w.]+\)(\]| for)'
    own = source_folders()
    texts = [text for app in own for path in app.rglob("*.py") if "tell" in (text := path.read_text())]
    named = {found[0].split('"')[1] for text in texts for found in re.finditer(pattern, text)}
    named |= {one.task for one in OUTCOMES.values() if one.task}
    assert len(named) > 15
    assert named - {one.code for one in sources_for(User(), timezone.localdate()) if one.has_rows} == set()


def test_what_one_act_tells_a_user_is_one_notice_without_what_was_rolled_back():
    user, version = person(Role.CLERK), activity_draft()
    with request_id("a"):
        with suppress(ValueError), transaction.atomic():
            tell(user, "取り消された")
            raise ValueError
        for text in ("受理されました。", "届出済みになりました。", "受理されました。"):
            tell(user, text, "/first/" if "受理" in text else "/second/", [("to_register", version)] * ("受理" in text))
    with request_id("b"):
        tell(user, "つぎの操作")
    assert mark_done_notices_read(timezone.localdate()) == 0
    assert unread(user) == ["受理されました。\n届出済みになりました。", "つぎの操作"]
