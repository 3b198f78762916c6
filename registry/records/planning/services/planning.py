"""Creates a draft proposal from a department's answers to the procedure finder (必要な手続を調べる)."""

from typing import Any

from django.db import transaction
from django.utils import timezone

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from registry.activities.models import ActivityVersion
from registry.records.interview import stored_answers
from registry.records.interview.question_definitions import questions, questions_for
from registry.records.models import Proposal
from registry.records.models.grounds import NumberData
from registry.records.partners.names import partner_named
from registry.records.planning.procedures import UNKNOWN, Plan, further_procedures
from registry.records.proposals.services import drafting
from registry.records.sheets.contract_titles import contract_title
from registry.records.sheets.kinds import RecordKind
from registry.records.states import Status


def similar_drafts(plan: Plan) -> list[Proposal]:
    """Return the department's five newest draft proposals that may duplicate the one about to be created.

    They have a record of the first kind in `plan.kinds`, for the same activity name.
    """
    if not plan.kinds:
        return []
    sheets = plan.kinds[0].model.objects.filter(status=Status.DRAFT, activity_name=plan.activity_name)
    return list(
        Proposal.objects.filter(department=plan.department, pk__in=sheets.values("proposal")).order_by("-pk")[:5]
    )


_YES_NO: dict[bool | None, str] = {True: "yes", False: "no"}


@transaction.atomic
def start_proposal(plan: Plan, *, title: str, actor: Actor) -> Proposal:
    """Create a draft proposal from `plan`, a department's answers on which procedures it needs.

    It gets one record of each needed kind, prefilled from the answers and the registers. Raises DomainError if no
    record is needed.
    """
    if not plan.kinds:
        raise DomainError("記録票が必要な事項が選択されていないため、案件は作成しません。回答を修正してください。")
    proposal = drafting.create_proposal(title=title, department=plan.department, actor=actor)
    found = [one.code for one in further_procedures(plan, timezone.localdate()) if one.is_needed is not False]
    if codes := [code for code in found if code in Proposal.CODE_LISTS["further_procedures"]]:
        proposal.further_procedures = codes
        proposal.save_as(actor, action="create_proposal")
    known = _prefilled_values(plan) | {"subject": contract_title(title)}
    for kind in plan.kinds:
        values = _of_kind(kind, known) | {"answers": _answers(plan, kind)}
        drafting.begin_record(proposal, kind, plan.activity, actor, values)
    return proposal


def _of_kind(kind: RecordKind, values: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in values.items() if name in kind.editable}


def _answers(plan: Plan, kind: RecordKind) -> dict[str, list[str]]:
    """Return answers for a new record's questionnaire, taken from the department's earlier answers in `plan`."""
    given = {
        "cloud": _YES_NO.get(plan.uses_cloud),
        "connects": _YES_NO.get(plan.connects),
        "handover": plan.connects and "line",
        "persons": plan.persons != UNKNOWN and stored_answers.OTHER_TEXT_PREFIX + plan.persons.label,
    }
    asked = {one.key for one in questions_for(kind.code)}
    return {key: [code] for key, code in given.items() if code and key in asked}


def _prefilled_values(plan: Plan) -> dict[str, Any]:
    values: dict[str, Any] = {"activity_name": plan.activity_name, "partner_name": plan.partner_name}
    if plan.start:
        values |= {"linked_on": plan.start, "continues_from" if plan.start.is_open else "period_from": plan.start}
    if plan.uses_cloud:
        values["media"] = "クラウドサービス"  # The checks then ask what data stays in the cloud, and about recovery.
    if plan.connects:
        values["protection"] = "".join(questions()["handover"].sentences(["line"]))
    if plan.uses_numbers is not None:
        values["number_data"] = NumberData.SPECIFIC if plan.uses_numbers else NumberData.NONE
    if plan.persons != UNKNOWN:
        values["volume"] = plan.persons.label
    if (partner := partner_named(plan.partner_name)) is not None:
        values |= {"partner_name": partner.name, "partner_address": partner.address}
    return values | (provider_values(plan.providing_activity) if plan.providing_activity else {})


def provider_values(provider: ActivityVersion) -> dict[str, Any]:
    return {
        "providing_activity": provider.activity,
        "providing_number": provider.activity.number or "",
        "providing_activity_name": provider.name,
        "providing_department": provider.department,
        "providing_department_name": provider.department.sheet_name,
    }
