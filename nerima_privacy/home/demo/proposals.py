"""Sample proposals, one at each stage, and invented steps that complete the proposals from the real documents."""

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from nerima_core.common.wareki import PartialDate
from nerima_core.history.write_context import SYSTEM, Actor
from nerima_core.organization.demo import SAMPLE
from nerima_core.organization.models import Role, User
from nerima_privacy.home.demo.registers import GROUND_REASON, data_category_values
from nerima_privacy.home.demo.scenario import ACTION, Scenario
from nerima_privacy.home.demo.timeline import Story, Turn
from registry.activities import services as registry
from registry.activities.demo import ALL_FIELDS_NOTE, MARK
from registry.filing.procedure import transitions
from registry.filing.sheets.comment_base import SEE_COMMENTS
from registry.records.contracts.inspections import INSPECTION, overdue_inspections
from registry.records.contracts.services import supervision
from registry.records.interview.question_definitions import questions
from registry.records.interview.services import answer_questions
from registry.records.models import ActGround, OutsourcingVersion, Proposal
from registry.records.proposals.services import drafting, settling, steps
from registry.records.review.commenting import places_of
from registry.records.review.services.comments import comment_on_proposal
from registry.records.sheets.kinds import KINDS, LINKAGE, OUTSOURCING
from registry.records.states import Route, Status

# A day under the Act, which allows reporting a proposal to the council where consulting it is not possible.
OLD_ONES_REPORTED_ON = date(2023, 5, 22)


def settle_old_proposals(scenario: Scenario) -> None:
    """Mark the accepted proposals from the real documents as reported to the council, and add overdue inspections.

    The inspections are of outsourcings in force. Neither step changes a printed sheet.
    """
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
        supervision.add_supervision(record, values=values, actor=SYSTEM)


def fill_in_first_activity(scenario: Scenario) -> None:
    """Give realistic text to the sample activity that is listed first for the collection section (収納課)."""
    item = scenario.data["first_activity"]
    scenario.activity(item["business"]).store_as(SYSTEM, action=ACTION, **item["values"])


def stories(scenario: Scenario) -> list[Story]:
    return [_proposal_story(scenario, item) for item in scenario.data["proposals"]]


def scheduled_proposals(scenario: Scenario) -> list[Proposal]:
    """Return the sample proposals that belong on the agenda of the upcoming council meeting."""
    titles = [f"{MARK}{item['title']}" for item in scenario.data["proposals"] if item["stage"] == "scheduled"]
    return list(Proposal.objects.filter(title__in=titles).order_by("pk"))


def _proposal_story(scenario: Scenario, item: Mapping[str, Any]) -> Story:
    """Create a sample proposal and advance it to the stage in `item`, acting as clerk, head and office in turn."""
    stage = item["stage"]
    day = scenario.ago(item["days"])
    department = scenario.activity(item["business"]).department
    clerk = yield Turn(Role.CLERK, day, department)
    proposal = _draft(scenario, item, clerk)
    if stage == "draft":
        return
    steps.request_approval(proposal, actor=clerk)
    if stage == "awaiting_head":
        return
    head = yield Turn(Role.HEAD, day, department, hour=14)
    steps.approve_proposal(proposal, actor=head, on=day)
    if stage == "submitted":
        return
    officer = yield Turn(Role.OFFICE, scenario.ago(item["days"] - 1), hour=16)
    if stage == "returned":
        _return(proposal, item["comments"], officer)
    else:
        settling.accept_proposal(proposal, actor=officer, routes=dict.fromkeys(proposal.records(), Route.REPORT))


def _return(proposal: Proposal, comments: Mapping[str, str], officer: User) -> None:
    (record,) = proposal.records()
    places = [place for place in places_of(record) if place.name in comments]
    comment_on_proposal(proposal, part=record, places=places, texts=comments, actor=officer)
    steps.return_proposal(proposal, reason=SEE_COMMENTS, actor=officer)


def _draft(scenario: Scenario, item: Mapping[str, Any], clerk: Actor) -> Proposal:
    activity = scenario.activity(item["business"])
    proposal = drafting.create_proposal(
        title=f"{MARK}{item['title']}",
        department=activity.department,
        actor=clerk,
        source_note=ALL_FIELDS_NOTE,
    )
    (record,) = drafting.add_records(proposal, kind=KINDS[item["kind"]], activities=[activity], actor=clerk)
    values = item["values"] | data_category_values(activity) | _values_of_kind(scenario, item)
    chosen = {}
    if item["stage"] != "draft":
        chosen = scenario.data["answers"][item["kind"]] | item.get("answers", {})
    answers = {questions()[name]: codes for name, codes in chosen.items()}
    answer_questions(record, questions=[], values=values, answers=answers, lock=record.lock, actor=clerk)
    return proposal


def _values_of_kind(scenario: Scenario, item: Mapping[str, Any]) -> dict[str, Any]:
    first_day = scenario.ahead(75).replace(day=1)
    start = PartialDate.of(first_day)
    if "months" in item:
        after = (first_day + timedelta(days=31 * item["months"])).replace(day=1)
        return {"period_from": start, "period_to": PartialDate.of(after - timedelta(days=1))}
    if item["kind"] == LINKAGE.code:
        return {"linked_on": start}
    if item["kind"] == OUTSOURCING.code:
        return {"continues_from": start}
    provider = scenario.activity(item["from"])
    return {
        "continues_from": start,
        "providing_number": provider.activity.number,
        "providing_department": provider.department,
        "providing_department_name": provider.department.sheet_name,
        "providing_activity_name": provider.name,
        "kinds": ["family_register"],
        "grounds": [ActGround.INTERNAL.value],
        "ground_reason": GROUND_REASON.removeprefix(MARK),
    }


def load_activity(scenario: Scenario) -> None:
    """Create a sample activity registration (業務登録) and submit it for the office's review."""
    item = scenario.data["activity"]
    department = scenario.departments[item["department"]]
    values: dict[str, Any] = {name: f"{MARK}{item[name]}" for name in ("name", "purpose", "subjects")}
    values |= {"items": item["items"], "responsible": department.head_title, "item_kinds": ["social_status"]}
    version = registry.create_activity(department=department, values=values, actor=SYSTEM, source_note=ALL_FIELDS_NOTE)
    transitions.submit(version, actor=SYSTEM)
