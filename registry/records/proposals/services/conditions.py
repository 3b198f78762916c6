"""Services for the conditions (付された条件) that the council attaches to a decision or report, and for
meeting them.
"""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices.models import Notice
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Role
from registry.filing.timeline import timeline_of
from registry.records.models import Proposal, RecordVersion
from registry.records.proposals.services.steps import handed_in_on
from registry.records.proposals.services.telling import tell_department, tell_roles
from registry.records.states import Route

_FIELDS: dict[str, str] = {Route.CONSULTATION: "conditions", Route.REPORT: "report_conditions"}


def conditions_of(proposal: Proposal, route: str) -> str:
    """Return the conditions that the council attached to the proposal's consultation or report, as `route` says.

    Return "" if there are none, or for any other route.
    """
    return str(getattr(proposal, _FIELDS[route])) if route in _FIELDS else ""


def set_conditions(proposal: Proposal, route: Route, text: str) -> None:
    """Set the conditions that the council attached to the proposal's consultation or report, as `route` says.

    The caller, which records or undoes a result, saves the proposal. A new condition clears any earlier report that the
    conditions were met.
    """
    setattr(proposal, _FIELDS[route], text.strip())
    if text.strip() or not proposal.all_conditions:
        proposal.conditions_met_on, proposal.conditions_report = None, ""


def restore_fulfilment(proposal: Proposal) -> None:
    """Restore the department's report that it met the council's conditions, after a council result is undone.

    It is taken from the proposal's last history row with the conditions that now remain. Does not save.
    """
    if proposal.has_unmet_conditions:
        same = proposal.history.filter(conditions=proposal.conditions, report_conditions=proposal.report_conditions)
        if before := same.order_by("-history_id").first():
            proposal.conditions_met_on, proposal.conditions_report = before.conditions_met_on, before.conditions_report


def conditions_on(record: RecordVersion) -> list[tuple[Proposal, str]]:
    """Return (proposal, text) for the conditions that the council attached to this or an earlier record version.

    Earlier versions are queried only if this one changes an existing record (変更).
    """
    versions = [record]
    if record.is_change:
        same = timeline_of(record).versions(record).filter(pk__lte=record.pk)
        versions = list(same.select_related("proposal").order_by("pk"))
    return [(one.proposal, text) for one in versions if (text := conditions_of(one.proposal, one.route))]


@transaction.atomic
def fulfil_conditions(proposal: Proposal, *, met_on: date, report: str, actor: Actor) -> Proposal:
    """Record the department's report that the council's conditions were met (条件への対応の報告), and send
    notifications.

    Raises DomainError, ValidationError.
    """
    proposal = lock_and_authorize(proposal, actor, "fulfil_conditions")
    if not proposal.has_unmet_conditions:
        raise DomainError("この案件には、未対応の条件がありません。")
    if not report.strip():
        raise ValidationError({"report": "対応の内容を入力してください。"})
    if not handed_in_on(proposal) <= met_on <= timezone.localdate():
        raise ValidationError({"met_on": "対応した日は、案件の提出日から本日までの日にしてください。"})
    proposal.conditions_met_on, proposal.conditions_report = met_on, report
    return _save(proposal, "について、審議会の条件への対応が報告されました。", actor, "fulfil_conditions")


@transaction.atomic
def undo_fulfilment(proposal: Proposal, *, reason: str, actor: Actor) -> Proposal:
    """Undo the report that the council's conditions were met, so that they are open again. Raises DomainError."""
    proposal = lock_and_authorize(proposal, actor, "undo_fulfilment")
    if proposal.conditions_met_on is None:
        raise DomainError("この案件には、条件への対応の報告がありません。")
    proposal.conditions_met_on, proposal.conditions_report = None, ""
    words = Notice.quoting("について、審議会の条件への対応の報告が取り消されました。", f"理由：{reason}")
    return _save(proposal, words, actor, "undo_fulfilment", reason)


def _save(proposal: Proposal, words: str, actor: Actor, action: str, reason: str = "") -> Proposal:
    proposal.store_as(actor, action=action, reason=reason)
    tell_department(proposal, words, actor=actor)
    tell_roles(proposal, [Role.OFFICE, Role.SECRETARIAT], words, actor=actor)
    return proposal
