"""案件の歩みのお知らせ: a department learns what became of its file, and who is asked learns of it."""

from collections.abc import Iterable

from django.db.models import Model
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.write_context import Actor, SystemActor
from nerima_core.notices.mail_text import about, mailable, named
from nerima_core.notices.services import tell
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Department, Role
from registry.records.models import OutOfPurposeUseVersion, Proposal
from registry.records.states import Status


def tell_department(proposal: Proposal, words: str, *, actor: Actor, task: str = "") -> None:
    """「案件「…」が受理されました。」, to the clerks and heads of the file's department but the one who took the step.

    Nobody is told of old papers, which the system takes over.
    """
    _notify([Role.CLERK, Role.HEAD], proposal.owner, proposal, words, actor, [(task, proposal)])


def ask_head(proposal: Proposal, *, actor: Actor) -> None:
    """Notify the department's heads of a 承認依頼."""
    _notify(
        [Role.HEAD],
        proposal.department,
        proposal,
        mailable("の承認依頼があります。"),
        actor,
        [("to_approve", proposal)],
    )


def ask_provider(proposal: Proposal, department: Department, *, actor: Actor) -> None:
    """Notify a department that it has to confirm a 目的外利用 of its information."""
    words = mailable("の目的外利用について、提供課の確認を求められています。")
    uses = OutOfPurposeUseVersion.objects.filter(proposal=proposal, providing_department=department)
    _notify([Role.CLERK, Role.HEAD], department, proposal, words, actor, [("confirmations", one) for one in uses])


def notify_rejected_providers(proposal: Proposal, words: str, *, actor: Actor) -> None:
    """Notify the other departments that had agreed to a 目的外利用 that is now 不承認."""
    uses = OutOfPurposeUseVersion.objects.filter(proposal=proposal, status=Status.REJECTED)
    for department in Department.objects.filter(pk__in=uses.values("providing_department")):
        if department != proposal.owner:
            _notify([Role.CLERK, Role.HEAD], department, proposal, words, actor)


def tell_roles(proposal: Proposal, roles: list[Role], words: str, *, actor: Actor) -> None:
    """As `tell_department`, to whoever has one of `roles` in the ward."""
    _notify(roles, None, proposal, words, actor)


def _notify(
    roles: list[Role],
    department: Department | None,
    proposal: Proposal,
    words: str,
    actor: Actor,
    tasks: Iterable[tuple[str, Model]] = (),
) -> None:
    if isinstance(actor, SystemActor):
        return
    text = about(named("案件", proposal), words)
    for user in holders(roles, timezone.localdate(), department):
        if user.pk != actor.pk:
            tell(user, text, reverse("view_proposal", args=[proposal.pk]), tasks)
