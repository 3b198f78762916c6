"""Record the requester's application (申出) for a method or date of disclosure (法第87条第3項)."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction

from disclosures.cases.services.entries import write
from disclosures.cases.services.rows import locked_row, require_day
from disclosures.execution.handover_plans import HandoverPlan
from disclosures.execution.services.executing import LateApplication, earliest
from disclosures.models import AT_THE_COUNTER, Application, Method, Outcome
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor


@transaction.atomic
def record_application(
    outcome: Outcome,
    *,
    method: str,
    applied_on: date,
    on: date,
    actor: Actor,
    wished_on: date | None = None,
    postage: int | None = None,
    copy_cost: int | None = None,
    is_late_excused: bool = False,
) -> Application:
    """Record the requester's application (申出) for a method or date of disclosure, superseding earlier ones.

    Values that the chosen method does not need are discarded.
    """
    outcome = locked_row(outcome, actor, "record_application")
    plan = HandoverPlan(outcome, on)
    if not plan.is_offered:
        raise DomainError("申出は、開示する決定を通知した後に、現在効力のある決定について登録してください。")
    require_day(outcome.case, "申出のあった日", applied_on, on)
    wished_on = wished_on if method in AT_THE_COUNTER else None
    _check_days(plan, applied_on, wished_on)
    is_first = not (plan.application or plan.returned or plan.is_begun)
    if is_first and plan.apply_by and applied_on > plan.apply_by and not is_late_excused:
        raise LateApplication(plan.apply_by)
    if method == Method.SENDING and postage is None:
        raise ValidationError({"postage": "送付に要する費用を入力してください。求めないときは0にします。"})
    values = {
        "outcome": outcome,
        "appeal": plan.decision.appeal,
        "applied_on": applied_on,
        "method": method,
        "wished_on": wished_on,
        "postage": postage if method == Method.SENDING else 0,
        "copy_cost": None if method == Method.READING else copy_cost,
    }
    latest = plan.application if plan.has_unmet_application else None
    if latest and all(getattr(latest, name) == value for name, value in values.items()):  # a repeated submission
        return latest
    application: Application = write(Application(case=outcome.case), actor, "record_application", values, {})
    return application


def _check_days(plan: HandoverPlan, applied_on: date, wished_on: date | None) -> None:
    if applied_on < plan.told_on:
        message = f"申出のあった日が、決定を通知した日（{format_date(plan.told_on)}）より前です。"
        raise ValidationError({"applied_on": message})
    if later := plan.outcome.applications.standing().filter(applied_on__gt=applied_on).last():
        message = f"{format_date(later.applied_on)}の申出が登録されています。誤りのときは、先に取り消してください。"
        raise ValidationError({"applied_on": message})
    if wished_on is None:
        return
    if wished_on < applied_on:
        raise ValidationError({"wished_on": "来庁を希望する日が、申出のあった日より前です。"})
    if (first := earliest(plan.outcome)) and wished_on < first:
        raise ValidationError({"wished_on": f"第三者が反対しているため、実施は{format_date(first)}からです。"})
