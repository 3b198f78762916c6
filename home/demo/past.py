"""What the demo's users did to the sample 電算結合 in the last month, among it each kind of 要確認操作."""

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from common import fiscal_year
from common.tables.writing import csv_bytes
from exchange import registers, services
from exchange.exports import whole
from history.writing import SYSTEM
from home.demo.registers import categories
from home.demo.scenario import ACTION, Scenario, token
from organization.models import Role, Ward
from organization.paper_approvals import PaperApproval
from records.importing.services.completing import complete_record
from records.models import LinkageVersion
from records.proposals.services import drafting, settling, steps
from records.register.services.amending import correct_record, revise_record
from records.states import Status
from registry.demo import MARK
from registry.models import ActivityVersion


def load_past(scenario: Scenario) -> None:
    """Each case takes a record of its own, so that none depends on another."""
    rows = LinkageVersion.objects.filter(status=Status.MIGRATED, purpose__startswith=MARK).order_by("pk")
    untouched = rows.filter(valid_from__lt=fiscal_year.first_day(scenario.year), lock=0, replaced_by=None)
    for item in scenario.data["past"]:
        record = untouched.filter(proposal__department=scenario.departments[item["department"]])[0]
        values = {name: f"{MARK}{text}" for name, text in item["values"].items()}
        _WAYS[item["way"]](scenario, record, values, item)


def _change(scenario: Scenario, record: LinkageVersion, values: dict[str, str], item: Mapping[str, Any]) -> None:
    """By the clerk and the head, by the head alone, or by the only officer with a 決裁 on paper."""
    day, department, role = scenario.ago(item["days"]), record.proposal.department, Role(item["by"])
    _choose_one_officer(role == Role.OFFICE)
    with scenario.acting(role, day, None if role == Role.OFFICE else department) as actor:
        proposal = revise_record(
            record,
            title=f"{record.activity_name}に係る電算結合の変更について",
            reason=f"{MARK}{item['reason']}",
            token=token("past", record.pk),
            actor=actor,
            starts_on=scenario.ago(item["days"] + item.get("days_late", 0)),
        )
        (draft,) = proposal.records()
        answers = categories(ActivityVersion.objects.as_of(day).get(activity=record.activity_id))
        drafting.edit_record(draft, values={**values, **answers}, lock=draft.lock, actor=actor)
        approved_on = day - timedelta(days=item.get("days_on_paper", 0))
        actor.paper_approval = PaperApproval(approved_on, f"{MARK}総務部長")
        hand_on = steps.request_approval if role == Role.CLERK else steps.submit_proposal
        hand_on(proposal, actor=actor, late_reason=MARK + item["late_reason"] if "late_reason" in item else "")
    _choose_one_officer(False)
    if role == Role.CLERK:
        with scenario.acting(Role.HEAD, day, department, hour=14) as head:
            steps.approve_proposal(proposal, actor=head)
    with scenario.acting(Role.OFFICE, scenario.ago(item["days"] - 1), hour=16) as officer:
        settling.accept_proposal(proposal, actor=officer)


def _choose_one_officer(is_alone: bool) -> None:
    for ward in Ward.objects.exclude(has_one_officer=is_alone):
        ward.store_as(SYSTEM, action=ACTION, has_one_officer=is_alone)


def _import(scenario: Scenario, record: LinkageVersion, values: dict[str, str], item: Mapping[str, Any]) -> None:
    """Its exported row, with `values` under their headings."""
    register = registers.get("linkages")
    columns, (cells,) = whole(register.resource, register.resource().get_queryset().filter(pk=record.pk))
    row = [values.get(column, cell) for column, cell in zip(columns, cells, strict=True)]
    content = csv_bytes(columns, [row], "utf-8-sig").content
    with scenario.acting(Role.OFFICE, scenario.ago(item["days"])) as officer:
        run = services.begin_import(register, name=item["file"], content=content, actor=officer)
        services.confirm_import(services.look(run, actor=officer), actor=officer)


def _correct(scenario: Scenario, record: LinkageVersion, values: dict[str, str], item: Mapping[str, Any]) -> None:
    with scenario.acting(Role.OFFICE, scenario.ago(item["days"]), hour=item["hour"]) as officer:
        correct_record(record, values=values, reason=f"{MARK}{item['reason']}", lock=record.lock, actor=officer)


def _complete(scenario: Scenario, record: LinkageVersion, values: dict[str, str], item: Mapping[str, Any]) -> None:
    with scenario.acting(Role.CLERK, scenario.ago(item["days"]), record.proposal.department) as clerk:
        complete_record(record, values=values, lock=record.lock, actor=clerk)


_WAYS = {"change": _change, "import": _import, "correction": _correct, "completion": _complete}
