"""Record or revoke the return (返戻) of posted copies that were not delivered.

As with a returned letter, the posting stays on record and the copies must be delivered again.
"""

from datetime import date

from django.db import transaction

from disclosures.cases.services.closing import close_as_before, resume_for_return
from disclosures.cases.services.rows import locked_row
from disclosures.models import Execution, Method
from nerima_core.dispatches.services.after_issue import require_return_day
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor

_RETURN = "record_request_return"


def is_posted(execution: Execution) -> bool:
    return execution.method == Method.SENDING and execution.returned_on is None


@transaction.atomic
def record_copy_return(execution: Execution, *, returned_on: date, on: date, actor: Actor) -> Execution:
    """Record that posted copies came back undelivered, and reopen the request if it was closed."""
    execution = locked_row(execution, actor, _RETURN)
    if not is_posted(execution):
        raise DomainError("送付済みの写しではないため、返戻は登録できません。")
    require_return_day(execution.executed_on, returned_on, on)
    resume_for_return(execution.case, actor, _RETURN)
    return execution.store_as(actor, action=_RETURN, returned_on=returned_on)


@transaction.atomic
def revoke_copy_return(execution: Execution, *, reason: str, actor: Actor) -> Execution:
    action = "revoke_copy_return"
    execution = locked_row(execution, actor, action)
    if execution.returned_on is None:
        raise DomainError("この写しの返戻は、登録されていません。")
    later = execution.case.executions.standing().filter(pk__gt=execution.pk, executed_on__gte=execution.returned_on)
    if later.filter(outcome=execution.outcome_id).exists():
        raise DomainError("返戻の後に、改めて実施しています。先にその実施を取り消してください。")
    execution.store_as(actor, action=action, reason=reason, returned_on=None)
    close_as_before(execution.case, actor, action, reason, resumed_by=_RETURN)
    return execution
