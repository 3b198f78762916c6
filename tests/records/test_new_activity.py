"""A business that is registered after its proposal was written reaches the proposal's sheets."""

import pytest
from django.contrib.auth import get_user
from django.urls import reverse
from django.utils import timezone

from nerima_core.history import changes
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.web.steps import current_step
from registry.activities import services
from registry.activities.consistency.queries import of_departments
from registry.activities.models import ActivityVersion
from registry.filing.procedure import transitions
from registry.records.filings.links import question_url
from registry.records.proposals.forms.proposals import AddRecordsForm
from registry.records.proposals.services import drafting
from registry.records.proposals.services.settling import accept_proposal
from registry.records.register.services.amending import correct_record
from registry.records.review.comparing import between
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from tests.ending import end_transaction
from tests.file_register.factories import registered_file
from tests.file_register.test_interview import PURPOSE, send
from tests.home.dashboards import groups
from tests.organization.factories import person
from tests.records.cells import send_cell, served
from tests.records.factories import (
    LINKAGE_VALUES,
    USE_VALUES,
    add_sheet,
    draft,
    edited,
    proposal_in,
    submitted,
    the_record,
)
from tests.records.test_comments import signed_in
from tests.registry.factories import STARTS, VALUES, activity_draft, form_data, registered_activity
from tests.writes import refused

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("layouts")]
NAME, NUMBER = LINKAGE_VALUES["activity_name"], "9003-77"


def button(client, proposal):
    step = current_step(client.get(proposal.get_absolute_url()).context["steps"])
    return step and step.button


def start(client, url, proposal, name):
    typed = form_data(name=name, department=proposal.department_id)
    assert client.post(url, served(client.get(url)) | typed | {"then": "pause"}).status_code == 303
    version = ActivityVersion.objects.latest("pk")
    with_later_pages = VALUES | {"name": name}
    return services.edit_activity(version, values=with_later_pages, lock=version.lock, actor=get_user(client))


def register(version, number=NUMBER):
    transitions.submit(version, actor=SYSTEM)
    return services.register_activity(version, on=STARTS, number=number, actor=person(Role.OFFICE))


def at_home(user):
    return [group.code for group in groups(user)]


def test_a_registration_started_from_the_proposal_is_its_step_and_reaches_the_sheet_in_force():
    proposal = proposal_in("notified", OUT_OF_PURPOSE, period_to="令和30年3月31日")
    user = person(Role.CLERK, proposal.department)
    clerk, office, name = signed_in(user), signed_in(person(Role.OFFICE)), USE_VALUES["activity_name"]
    assert "手続は完了しています" not in clerk.get(proposal.get_absolute_url()).text
    assert (at_home(user), button(office, proposal)) == (["unregistered"], None)
    url = button(clerk, proposal).url
    assert clerk.get(url).context["form"]["name"].value() == name
    transitions.withdraw(start(clerk, url, proposal, name), reason="誤り", actor=SYSTEM)
    assert at_home(user) == ["unregistered"]
    version = start(clerk, button(clerk, proposal).url, proposal, name)
    assert (at_home(user), button(clerk, proposal).label) == (["activity_drafts"], "業務登録を提出")
    transitions.submit(version, actor=SYSTEM)
    assert (button(clerk, proposal), button(office, proposal).label) == (None, "業務登録を審査")
    office.post(button(office, proposal).url, {"number": NUMBER, "on": "R3.4.1"})
    record = the_record(proposal)
    assert (record.activity, record.activity_number) == (version.activity, NUMBER)
    assert record.history.latest().action == "correct_record"
    assert "手続は完了しています" in clerk.get(proposal.get_absolute_url()).text
    assert at_home(user) == []


@pytest.mark.both_engines
def test_only_the_sheets_of_that_name_are_linked_and_an_open_editor_cannot_undo_it():
    proposal = draft()
    record, clerk = the_record(proposal), signed_in(person(Role.CLERK, proposal.department))
    other = add_sheet(proposal, LINKAGE, activity_name="別の業務")
    editor = question_url(record, field="activity_name")
    end_transaction()
    typed = served(clerk.get(editor))
    version = register(start(clerk, reverse("start_registration", args=[proposal.pk]), proposal, NAME))
    end_transaction()
    assert clerk.post(editor, typed).status_code == 303  # its untouched fields take the saved values
    assert [(one.activity, one.activity_number) for one in proposal.records()] == [
        (version.activity, NUMBER),
        (None, other.activity_number),
    ]


@pytest.mark.parametrize("case", ["same name", "renamed", "number typed ahead", "numbered later"])
def test_anything_less_certain_is_linked_by_one_click(case):
    proposal = draft(activity_number=NUMBER if case == "number typed ahead" else "")
    head, url = signed_in(person(Role.HEAD, proposal.department)), reverse("link_activity", args=[proposal.pk])
    if case == "renamed":
        version = register(start(head, reverse("start_registration", args=[proposal.pk]), proposal, "別の名称"))
    elif case == "numbered later":
        version, record = registered_activity(proposal.department), the_record(proposal)
        drafting.edit_record(record, values={"activity": version.activity}, lock=record.lock, actor=SYSTEM)
        version.activity.number = NUMBER
        version.activity.save_as(SYSTEM, action="register_activity")
    else:
        name = NAME if case == "same name" else "別の名称"
        version = registered_activity(proposal.department, name=name, number_as_printed=NUMBER)
    before, click = the_record(proposal).lock, button(head, proposal)
    for wrong in ("", "x", registered_activity(name=NAME).activity_id):
        answer = head.post(url, {**click.fields, "activity": wrong})
        assert "関連付けできません" in head.get(answer["Location"]).text
    assert signed_in(person(Role.CLERK)).post(url, click.fields).status_code in (403, 404)
    assert the_record(proposal).lock == before
    head.post(click.url, click.fields)
    assert (the_record(proposal).activity, the_record(proposal).activity_number) == (version.activity, NUMBER)
    assert button(head, proposal) is None


def test_a_sheet_in_force_is_linked_to_a_namesake_by_the_office_alone():
    proposal = proposal_in("decided")
    version = registered_activity(proposal.department, name=NAME)
    clerk, office = signed_in(person(Role.CLERK, proposal.department)), signed_in(person(Role.OFFICE))
    click = button(office, proposal)
    assert button(clerk, proposal).label == "照会で依頼"
    clerk.post(click.url, click.fields)
    assert the_record(proposal).activity is None
    office.post(click.url, click.fields)
    assert the_record(proposal).activity == version.activity


def test_names_left_empty_come_from_the_choice_and_the_numbers_and_typed_ones_stay():
    proposal = draft(OUT_OF_PURPOSE)
    clerk = signed_in(person(Role.CLERK, proposal.department))
    own = registered_activity(proposal.department, name="利用する業務", number_as_printed="9003-01")
    other = registered_activity(name="保有する業務", number_as_printed="9004-01")

    def saved(**typed):
        assert send_cell(clerk, the_record(proposal), next(iter(typed)), **typed).status_code == 303
        return the_record(proposal)

    empty = dict.fromkeys(("activity_name", "providing_activity_name", "providing_department_name"), "")
    saved(activity_name="", activity=own.activity_id)
    record = saved(providing_department=other.department_id, providing_number="9004-01", **empty)
    assert [getattr(record, name) for name in empty] == [
        own.name,
        other.name,
        other.department.full_name.replace(" ", "　"),
    ]
    assert saved(providing_department=own.department_id).providing_department_name.endswith(own.department.name)
    assert saved(providing_department_name="区立中学校").providing_department_name == "区立中学校"


def test_a_sheet_names_an_activity_on_its_way_and_is_accepted_only_after_its_registration():
    version = activity_draft(name=NAME)
    proposal = submitted(department=version.department, activity=version.activity, activity_number="")
    assert version in AddRecordsForm(department=version.department).fields["activities"].queryset
    with refused(DomainError, match="先に業務を登録"):
        accept_proposal(proposal, actor=SYSTEM)
    register(version)
    assert the_record(accept_proposal(proposal, actor=person(Role.OFFICE))).activity_number == NUMBER


def misfit_codes():
    return [misfit.rule.code for misfit in of_departments(None, timezone.localdate(), SYSTEM)]


def test_a_registration_is_owed_from_the_request_for_approval_and_starts_from_the_sheets():
    proposal = proposal_in("awaiting_head", volume="約5,000人", sensitive_data="yes")
    sheet = the_record(proposal)
    user = person(Role.CLERK, proposal.department)
    assert "unregistered" in at_home(user)
    clerk = signed_in(user)
    send(clerk, clerk.get(reverse("start_registration", args=[proposal.pk])), purpose=PURPOSE["purpose"], then="pause")
    version = ActivityVersion.objects.get()
    assert (version.name, version.responsible, version.persons) == (NAME, sheet.responsible, "約5,000人")
    assert version.has_sensitive
    assert sheet.provided_items in version.items
    review = signed_in(person(Role.HEAD, proposal.department)).get(reverse("approve_proposal", args=[proposal.pk]))
    assert "手続中です（下書き）" in review.text
    assert reverse("view_activity", args=[version.activity_id]) in review.text


@pytest.mark.both_engines
def test_a_planned_file_is_owed_until_it_is_there():
    version = registered_activity(name=NAME, number_as_printed=NUMBER)
    registered_file(version.department, name="前からの台帳", activities=[version.activity])
    proposal = proposal_in("awaiting_head", department=version.department, activity_number=NUMBER, volume="5,000人")
    proposal.store_as(SYSTEM, action="edit_proposal", further_procedures=["file"])
    assert "planned-file" in misfit_codes()
    registered_file(version.department, name="新しい台帳", activities=[version.activity])
    assert "planned-file" not in misfit_codes()
    review = signed_in(person(Role.HEAD, proposal.department)).get(reverse("approve_proposal", args=[proposal.pk]))
    assert "新しい台帳</a>（登録済）" in review.text


def test_a_providing_activity_is_found_by_its_name_in_its_department():
    provider = registered_activity(name="課税に関する業務", number_as_printed=NUMBER)
    proposal = draft(OUT_OF_PURPOSE)
    before = edited(the_record(proposal), providing_activity_name=provider.name)
    assert before.providing_activity is None
    after = edited(the_record(proposal), providing_department=provider.department)
    assert (after.providing_activity, after.providing_number) == (provider.activity, NUMBER)
    assert provider.name in between(before, after)["providing_activity"].after


def test_a_use_in_force_without_its_providing_activity_is_listed_until_it_is_corrected():
    use = the_record(proposal_in("notified", OUT_OF_PURPOSE, period_to="令和30年3月31日"))
    provider = registered_activity(use.providing_department, name="別の名称の業務", number_as_printed=NUMBER)
    assert "unlinked-provider" in misfit_codes()
    use = correct_record(
        use, values={"providing_number": NUMBER}, reason="記入漏れ", lock=use.lock, actor=person(Role.OFFICE)
    )
    assert use.providing_activity == provider.activity
    assert "unlinked-provider" not in misfit_codes()


@pytest.mark.parametrize("kind", [OUTSOURCING, PROVISION, OUT_OF_PURPOSE], ids=lambda kind: kind.code)
def test_the_history_names_a_period_as_the_editor_does(kind):
    record = edited(
        the_record(draft(kind)), period_from="令和3年11月1日", period_to="令和5年1月31日", continues_from=""
    )
    labels = {change.label for change in changes.entries([record])[0].changes}
    assert {kind.label_of("period_from"), kind.label_of("period_to")} <= labels & kind.box_labels
