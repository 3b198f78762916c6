"""Recent actions of the demo's users on the sample linkages, including each kind of unusual change (要確認操作)."""

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from django.utils import timezone

from nerima_core.common.tables.writer import csv_bytes
from nerima_core.exchange import registers, services
from nerima_core.exchange.exports import whole
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, Ward
from nerima_core.organization.paper_approvals import PaperApproval
from nerima_privacy.home.demo.registers import IMPORTED_DAYS_AGO, data_category_values
from nerima_privacy.home.demo.scenario import ACTION, Scenario
from nerima_privacy.home.demo.timeline import Story, Turn
from registry.activities.demo import MARK
from registry.activities.models import ActivityVersion
from registry.records.importing.services.completion import complete_record
from registry.records.models import LinkageVersion
from registry.records.proposals.services import drafting, settling, steps
from registry.records.register.services.amending import correct_record, revise_record
from registry.records.states import Status


def past_stories(scenario: Scenario) -> list[Story]:
    return [_WAYS[item["way"]](scenario, item) for item in scenario.data["past"]]


def _record(scenario: Scenario, item: Mapping[str, Any]) -> LinkageVersion:
    """Return the sample record of a computer link (電算結合) that the demo action `item` changes.

    That is the record shown to the auditor if `item` has `is_audited`, and otherwise an unmodified one of the item's
    department.
    """
    if item.get("is_audited"):
        partner = scenario.data["audited_linkage"]["values"]["partner_name"]
        return LinkageVersion.objects.as_of(scenario.today).get(partner_name=partner)
    rows = LinkageVersion.objects.filter(status=Status.MIGRATED, purpose__startswith=MARK).order_by("pk")
    untouched = rows.filter(valid_from__lt=scenario.before(IMPORTED_DAYS_AGO), lock=0, replaced_by=None)
    return untouched.filter(proposal__department=scenario.departments[item["department"]])[0]


def _change(scenario: Scenario, item: Mapping[str, Any]) -> Story:
    """File a change to a sample linkage, and then have the office accept it.

    `item["by"]` selects who files it: the clerk with the head's approval, the head alone, or the only officer with an
    approval (決裁) on paper.
    """
    day = scenario.before(item["days"])
    department = scenario.departments[item["department"]]
    role = Role(item["by"])
    actor = yield Turn(role, day, None if role == Role.OFFICE else department)
    record = _record(scenario, item)
    _set_has_one_officer(role == Role.OFFICE)
    proposal = revise_record(
        record,
        title=item.get("title", f"{record.activity_name}に係る電算結合の変更について"),
        reason=item["reason"],
        actor=actor,
        starts_on=scenario.before(item["days"] + item.get("days_late", 0)),
    )
    (draft,) = proposal.records()
    answers = data_category_values(ActivityVersion.objects.as_of(day).get(activity=record.activity_id))
    drafting.edit_record(draft, values={**item["values"], **answers}, lock=draft.lock, actor=actor)
    late_reason = item.get("late_reason", "")
    if role == Role.CLERK:
        steps.request_approval(proposal, actor=actor, late_reason=late_reason)
    else:
        on_paper = PaperApproval(day - timedelta(days=item.get("days_on_paper", 0)), f"{MARK}総務部長")
        steps.submit_proposal(
            proposal, actor=actor, on=timezone.localdate(), late_reason=late_reason, on_paper=on_paper
        )
    _set_has_one_officer(False)
    if role == Role.CLERK:
        head = yield Turn(Role.HEAD, day, department, hour=14)
        steps.approve_proposal(proposal, actor=head, on=timezone.localdate())
    officer = yield Turn(Role.OFFICE, scenario.before(item["days"] - 1), hour=16)
    settling.accept_proposal(proposal, actor=officer)


def _set_has_one_officer(is_alone: bool) -> None:
    for ward in Ward.objects.exclude(has_one_officer=is_alone):
        ward.store_as(SYSTEM, action=ACTION, has_one_officer=is_alone)


def _import(scenario: Scenario, item: Mapping[str, Any]) -> Story:
    """Export a sample linkage's row, change the columns that `item` names, and import the row again."""
    officer = yield Turn(Role.OFFICE, scenario.ago(item["days"]))
    record = _record(scenario, item)
    register = registers.get("linkages")
    columns, (cells,) = whole(register.resource, register.resource().get_queryset().filter(pk=record.pk))
    row = [item["values"].get(column, cell) for column, cell in zip(columns, cells, strict=True)]
    content = csv_bytes(columns, [row], "utf-8-sig").content
    run = services.begin_import(register, name=item["file"], content=content, actor=officer)
    services.confirm_import(services.look(run, actor=officer), actor=officer)


def _correct(scenario: Scenario, item: Mapping[str, Any]) -> Story:
    officer = yield Turn(Role.OFFICE, scenario.before(item["days"]), hour=item["hour"])
    record = _record(scenario, item)
    correct_record(record, values=item["values"], reason=item["reason"], lock=record.lock, actor=officer)


def _complete(scenario: Scenario, item: Mapping[str, Any]) -> Story:
    clerk = yield Turn(Role.CLERK, scenario.ago(item["days"]), scenario.departments[item["department"]])
    record = _record(scenario, item)
    complete_record(record, values=item["values"], lock=record.lock, actor=clerk)


_WAYS = {"change": _change, "import": _import, "correction": _correct, "completion": _complete}
