"""Sample proposals, one at each stage, and the sample steps that settle those of the real papers."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from common.wareki import PartialDate
from history.writing import SYSTEM, Actor
from home.demo.registers import GROUND_REASON, PROTECTION, categories
from home.demo.scenario import ACTION, Scenario, token
from organization.charge_holders import holders
from organization.demo import SAMPLE
from organization.models import Role
from records.contracts.inspections import INSPECTION, overdue_inspections
from records.contracts.services import supervision
from records.models import ActGround, OutsourcingVersion, Proposal
from records.proposals.services import drafting, settling, steps
from records.sheets.kinds import KINDS, LINKAGE, OUTSOURCING
from records.states import Route, Status
from registry import services as registry
from registry.demo import ALL_FIELDS_NOTE, MARK

# Under the Act, which lets the council be told of a proposal that it can no longer be asked about.
OLD_ONES_REPORTED_ON = date(2023, 5, 22)


def settle_old_proposals(scenario: Scenario) -> None:
    """Report what the papers leave accepted, and inspect what they leave in force. Neither changes a sheet."""
    for proposal in Proposal.objects.filter(status=Status.ACCEPTED).order_by("pk"):
        proposal.source_note += f"。{SAMPLE}：審議会への報告とその日付"
        proposal.save_as(SYSTEM, action=ACTION)
        if any(record.route == Route.CONSULTATION for record in proposal.records()):
            settling.report_instead(proposal, actor=SYSTEM)
        settling.report_proposal(proposal, on=OLD_ONES_REPORTED_ON, actor=SYSTEM)
    for due in overdue_inspections(OutsourcingVersion.objects.all(), scenario.today):
        text = f"{MARK}作業場所と書類の保管状況を確認した。"
        values = {"kind": INSPECTION, "on": scenario.ago(45), "by_whom": f"{MARK}所管課の職員", "text": text}
        record = OutsourcingVersion.objects.get(pk=due.record)
        supervision.add_supervision(record, values=values, token=token("inspection", due.record), actor=SYSTEM)


def load_proposals(scenario: Scenario) -> list[Proposal]:
    """The proposals of the fixture; returns those that are to go on the coming meeting's agenda."""
    made = [(item["stage"], _load(scenario, item)) for item in scenario.data["proposals"]]
    return [proposal for stage, proposal in made if stage == "scheduled"]


def _load(scenario: Scenario, item: Mapping[str, Any]) -> Proposal:
    stage = item["stage"]
    if stage == "submitted":
        return _submit(scenario, item)
    proposal = _draft(scenario, item)
    if stage != "draft":
        steps.request_approval(proposal, actor=SYSTEM)
    if stage not in {"draft", "awaiting_head"}:
        steps.approve_proposal(proposal, actor=SYSTEM, on=scenario.ago(item["days"]))
    if stage == "returned":
        officer = next(iter(holders([Role.OFFICE], scenario.today)))  # only a person may return a proposal
        steps.return_proposal(proposal, reason=f"{MARK}{item['reason']}", actor=officer)
    if stage in {"accepted", "scheduled"}:
        settling.accept_proposal(proposal, actor=SYSTEM, routes=dict.fromkeys(proposal.records(), Route.REPORT))
    return proposal


def _submit(scenario: Scenario, item: Mapping[str, Any]) -> Proposal:
    """A visitor reviews these first, and the page names who submitted and who approved them."""
    activity = scenario.activity(item["business"])
    day = scenario.ago(item["days"])
    with scenario.acting(Role.CLERK, day, activity.department) as clerk:
        proposal = _draft(scenario, item, clerk)
        (record,) = proposal.records()
        drafting.edit_record(record, values=categories(activity), lock=record.lock, actor=clerk)
        steps.request_approval(proposal, actor=clerk)
    with scenario.acting(Role.HEAD, day, activity.department, hour=14) as head:
        return steps.approve_proposal(proposal, actor=head, on=day)


def _draft(scenario: Scenario, item: Mapping[str, Any], writer: Actor = SYSTEM) -> Proposal:
    activity, key = scenario.activity(item["business"]), token("proposal", item["title"])
    proposal = drafting.create_proposal(
        title=f"{MARK}{item['title']}",
        department=activity.department,
        token=key,
        actor=writer,
        source_note=ALL_FIELDS_NOTE,
    )
    (record,) = drafting.add_records(proposal, kind=KINDS[item["kind"]], activities=[activity], token=key, actor=SYSTEM)
    values = {name: f"{MARK}{text}" for name, text in item["values"].items()} | _values_of_kind(scenario, item)
    drafting.edit_record(record, values=values, lock=record.lock, actor=SYSTEM)
    return proposal


def _values_of_kind(scenario: Scenario, item: Mapping[str, Any]) -> dict[str, Any]:
    start = PartialDate.of(scenario.ahead(75).replace(day=1))
    if item["kind"] == LINKAGE.code:
        return {"linked_on": start}
    if item["kind"] == OUTSOURCING.code:
        return {"continues_from": start, "protection": PROTECTION}
    provider = scenario.activity(item["from"])
    return {
        "continues_from": start,
        "providing_number": provider.activity.number,
        "providing_department": provider.department,
        "providing_department_name": provider.department.sheet_name,
        "providing_activity_name": provider.name,
        "kinds": ["family_register"],
        "grounds": [ActGround.INTERNAL.value],
        "ground_reason": GROUND_REASON,
    }


def load_activity(scenario: Scenario) -> None:
    """A 業務登録 that waits for the office."""
    item = scenario.data["activity"]
    department = scenario.departments[item["department"]]
    values: dict[str, Any] = {name: f"{MARK}{item[name]}" for name in ("name", "purpose", "subjects")}
    values |= {"items": item["items"], "responsible": department.head_title, "item_kinds": ["social_status"]}
    version = registry.create_activity(
        department=department, values=values, token=token("activity"), actor=SYSTEM, source_note=ALL_FIELDS_NOTE
    )
    registry.submit_activity(version, actor=SYSTEM)
