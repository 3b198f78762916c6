"""Accepts, judges and closes a simple incident in one transaction."""

from dataclasses import replace
from datetime import date

from django.db import transaction

from incidents.cases.services.reporting import accept_incident, close_incident
from incidents.duties.services.duties import settle_duties
from incidents.duties.standing import duties_of
from incidents.models import Audience, Incident, IncidentStatus, Publication
from incidents.public_explanation.services import Answer, ExplanationInput, confirm_account
from incidents.publication.publishing import policy_on
from incidents.publication.services.publishing import decide_publication
from incidents.simple_cases.conditions import is_plain
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization.locks import lock_and_authorize

_NOT_AGAIN = Answer(tells=False, is_by_rule=True)


class NotPlain(DomainError):
    """Raised when an incident cannot be closed in one step: it may have to be reported, or something is unknown."""

    default_message = (
        "この事故には、判定や確認が必要な事項があるため、まとめて終了できません。「対応の手順」に沿って進めてください。"
    )


def default_publication(on: date) -> str:
    """Return how an incident that meets no reporting criterion is published: in a batch, or "" if there
    is no policy.
    """
    return Publication.BATCH if policy_on(on) else ""


@transaction.atomic
def settle_incident(
    incident: Incident,
    *,
    publication: str,
    wording: ExplanationInput,
    lock: int,
    on: date,
    actor: Actor,
    measures: str = "",
    due_on: date | None = None,
    reason: str = "",
    done_on: date | None = None,
) -> Incident:
    """Judge, accept and close a simple incident in one step, answering every reporting criterion "no" (非該当).

    This also confirms its public explanation and, if there is a publication policy, decides its publication.
    `publication` is the method that the user was shown. Persons who were already contacted are not notified again. The
    last four arguments are passed to `close_incident`. Raises NotPlain, DomainError, StaleEdit, and ValidationError for
    the public explanation.
    """
    incident = lock_and_authorize(incident, actor, "settle_incident")
    if not is_plain(incident, duties_of(incident, on)):
        raise NotPlain
    if publication != default_publication(on):
        raise DomainError("画面を開いた後に、公表の基準が変わりました。画面を開き直して、公表方法を確認してください。")
    incident = settle_duties(incident, facts={}, replies={}, lock=lock, on=on, actor=actor)
    if incident.status == IncidentStatus.REPORTED:
        incident = accept_incident(incident, actor=actor)
    if publication:
        incident = decide_publication(
            incident, publication=publication, publication_ground="", lock=incident.lock, on=on, actor=actor
        )
    incident = close_incident(
        incident, measures=measures, due_on=due_on, done_on=done_on, reason=reason, on=on, actor=actor
    )
    # Confirm the explanation last, so that its stored facts include the measures added by closing.
    confirm_account(incident, wording=replace(wording, answers={Audience.PERSONS: _NOT_AGAIN}), on=on, actor=actor)
    incident.refresh_from_db()
    return incident
