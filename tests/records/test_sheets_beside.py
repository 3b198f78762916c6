"""Saving one sheet changes no other unasked, and names those that it changes."""

import pytest
from django.contrib.messages import get_messages
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.filings.links import question_url
from registry.records.interview.cells import question_of
from registry.records.interview.question_definitions import page_url
from registry.records.interview.services import answer_questions
from registry.records.interview.steps import questions_left
from registry.records.proposals.services import steps
from registry.records.register.services.amending import revise_record
from registry.records.register.services.errata import columns_of
from registry.records.sheets.fields import Owner
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, OUTSOURCING
from tests.organization.factories import person
from tests.records.factories import (
    UNDER_THE_ACT,
    add_sheet,
    decided,
    draft,
    edited,
    section,
    the_record,
)
from tests.registry.factories import registered_activity
from tests.writes import trail_breaks

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
OTHER_ACTIVITY = "見本の別の業務"
CATEGORIES = {"sensitive_data": "no", "number_data": "none"}
PAUSED = "下書きを保存しました。要対応の一覧から再開できます。"
CHANGED = "保存に伴い、つぎの内容も変更しました："


def sign_in(client, record):
    client.force_login(person(Role.CLERK, record.proposal.department))


def send(client, url, **typed):
    """Send the page as it opens, with `typed`; returns the messages of the next one."""
    form = client.get(url).context["form"]
    opened = {one.name: one.value() for one in form if one.value() not in (None, False) or one.name == "lock"}
    response = client.post(url, opened | typed)
    assert response.status_code == 303, response.context["form"].errors
    return "".join(map(str, get_messages(response.wsgi_request)))


def stored(record):
    return type(record).objects.get(pk=record.pk)


def two_uses():
    """A 目的外利用 with a second sheet that is still a copy of the first."""
    values = UNDER_THE_ACT[OUT_OF_PURPOSE.code] | {
        "providing_number": "1303-02",
        "providing_department": section("戸籍住民課"),
    }
    proposal = draft(OUT_OF_PURPOSE, **values)
    return the_record(proposal), add_sheet(proposal, OUT_OF_PURPOSE, **values)


def provider_cell(record):
    return question_url(record, field="providing_department")


def kinds_cell(record):
    return question_url(record, field="kinds")


def name_second_provider(client, record):
    provider = {"providing_number": "1309-14", "providing_activity_name": "見本の課税業務"}
    said = send(client, provider_cell(record), providing_department=section("税務課").pk, **provider)
    return said + send(client, kinds_cell(record), kinds=["other"], kinds_other="所得、滞納の有無", **CATEGORIES)


def test_a_second_providing_department_leaves_the_first_sheet_alone(client):
    first, second = two_uses()
    sign_in(client, first)
    said = name_second_provider(client, second)
    assert (columns_of(stored(first)), stored(first).lock) == (columns_of(first), first.lock)
    assert (stored(second).providing_department.name, CHANGED in said) == ("税務課", False)


@pytest.mark.parametrize("is_registered", [True, False])
def test_a_second_provider_replaces_the_copied_link_to_an_activity_without_a_number(client, is_registered):
    one = registered_activity(section("戸籍住民課"), name="戸籍に関する業務", number_as_printed="")
    tax = section("税務課")
    other = registered_activity(tax, name="見本の課税業務", number_as_printed="").activity if is_registered else None
    provider = {"providing_department": one.department, "providing_activity_name": one.name}
    values = UNDER_THE_ACT[OUT_OF_PURPOSE.code] | provider | {"providing_activity": one.activity}
    second = add_sheet(draft(OUT_OF_PURPOSE, **values), OUT_OF_PURPOSE, **values)
    sign_in(client, second)
    send(client, provider_cell(second), providing_activity_name="戸籍の業務")
    assert stored(second).providing_activity == one.activity  # other words for the same activity
    send(client, provider_cell(second), providing_department=tax.pk, providing_activity_name="見本の課税業務")
    assert [use.providing_activity for use in second.proposal.records()] == [one.activity, other]
    steps.request_approval(second.proposal, actor=SYSTEM)


def test_an_item_that_one_of_two_providers_declines_is_dropped_from_its_sheet_alone(client):
    first, second = two_uses()
    sign_in(client, first)
    name_second_provider(client, second)
    steps.approve_proposal(steps.request_approval(first.proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate())
    steps.confirm_provision(first, actor=SYSTEM)
    provider = person(Role.HEAD, stored(second).providing_department)
    steps.object_to_provision(second, reason="滞納の有無は提供できません。", actor=provider)
    steps.return_proposal(first.proposal, reason="項目を減らしてください。", actor=person(Role.OFFICE))
    send(client, kinds_cell(second), kinds_other="所得", **CATEGORIES)
    assert [(one.kinds, one.kinds_other) for one in first.proposal.records()] == [
        (["family_register"], ""),
        (["other"], "所得"),
    ]


@pytest.mark.parametrize("code", KINDS)
def test_a_counterpart_is_never_replaced_nor_what_belongs_to_it(code):
    kind = KINDS[code]
    assert {*kind.counterpart} <= {*kind.owned_by(Owner.COUNTERPART)} <= {*kind.shared_fields}
    first = the_record(draft(kind))
    second = add_sheet(first.proposal, kind, activity_name=OTHER_ACTIVITY)
    values = {kind.counterpart[-1]: "見本の別の相手", "sensitive_data": "yes"}
    asked = [question_of(first, name) for name in values]
    answer_questions(first, questions=asked, values=values, answers={}, lock=first.lock, actor=SYSTEM)
    assert columns_of(stored(second)) == columns_of(second)


def test_the_interview_asks_a_second_sheet_of_one_activity_for_itself(client):
    first, second = two_uses()
    sign_in(client, first)
    asked = [one.key for one in questions_left(second, [first, second])]
    assert {"provider", "use_kinds", "use_grounds"} <= {*asked}
    send(client, page_url(first), providing_department=section("税務課").pk, activity_name="見本", then="pause")
    send(client, page_url(first), kinds=["other"], kinds_other="所得", then="pause")
    assert stored(second).lock == second.lock


def test_the_interview_names_the_sheets_that_follow_and_can_leave_them_alone(client):
    first = the_record(draft())
    second = add_sheet(first.proposal, LINKAGE, activity_name=OTHER_ACTIVITY)
    sign_in(client, first)
    url, name = page_url(first), f"2枚目の電算結合記録票「{OTHER_ACTIVITY}（{second.partner_name}）」"
    assert f"{name}にも反映します" in client.get(url).text
    assert send(client, url, purpose="共通の目的", then="pause") == PAUSED
    assert CHANGED not in send(client, url, purpose="1枚目の目的", alone="purpose", then="pause")
    assert (stored(second).purpose, stored(second).activity_name) == ("共通の目的", OTHER_ACTIVITY)
    other = {"partner_name": "見本の別の会社", "partner_change": "another", "linked_on": "令和4年7月"}
    send(client, page_url(first), **other, then="pause")
    assert (stored(second).partner_name, stored(second).linked_on) == (second.partner_name, second.linked_on)


def test_a_choice_does_not_replace_what_was_typed_on_another_sheet(client):
    first = the_record(draft(OUTSOURCING))
    second = edited(add_sheet(first.proposal, OUTSOURCING, activity_name=OTHER_ACTIVITY), contract_method="見本の方法")
    sign_in(client, first)
    choices = client.get(page_url(first)).context["form"].fields["method"].choices
    send(client, page_url(first), method=choices[0][0], then="pause")
    assert stored(first).contract_method
    assert stored(second).contract_method == "見本の方法"


def test_a_correction_names_the_change_under_way_that_it_is_carried_into(client):
    record = the_record(decided())
    revise_record(record, title="見本の変更", reason="見本", actor=SYSTEM, starts_on=None)
    client.force_login(person(Role.OFFICE))
    url = reverse("correct_record", args=[LINKAGE, record.pk])
    said = send(client, url, partner_address="見本市1-2-3", reason="誤記のため")
    assert f"{CHANGED}手続中の案件「見本の変更」の電算結合記録票" in said


def test_a_shared_answer_is_saved_on_all_sheets_or_none():
    first = the_record(draft())
    add_sheet(first.proposal, LINKAGE, activity_name=OTHER_ACTIVITY)
    page = {"questions": [question_of(first, "purpose")], "values": {"purpose": "同じ"}, "answers": {}}
    with trail_breaks(after=1):
        answer_questions(first, **page, lock=first.lock, actor=SYSTEM)
