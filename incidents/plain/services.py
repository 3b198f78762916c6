"""Accepts, judges and closes a plain incident in one transaction."""

from datetime import date

from django.db import transaction

from incidents.cases.services.reporting import accept_incident, close_incident
from incidents.duties.services.duties import settle_duties
from incidents.duties.standing import duties_of
from incidents.models import Incident, IncidentStatus, Publication
from incidents.plain.conditions import is_plain
from incidents.publication.publishing import policy_on
from incidents.publication.services.publishing import decide_publication, require_public_words, word_incident
from nerima_core.history.errors import DomainError
from nerima_core.history.writing import Actor
from nerima_core.organization.locks import locked


class NotPlain(DomainError):
    """A head may apply, or something is still unknown."""

    default_message = (
        "この事故には、判定や確認が必要な事項があるため、まとめて終了できません。「対応の手順」に沿って進めてください。"
    )


class OtherPolicy(DomainError):
    """The way of publication is no longer the one that the page showed."""

    default_message = "画面を開いた後に、公表の基準が変わりました。画面を開き直して、公表方法を確認してください。"


def way_by_policy(on: date) -> str:
    """Return how an incident under no head is published; "" without a policy."""
    return Publication.BATCH if policy_on(on) else ""


@transaction.atomic
def settle_incident(
    incident: Incident,
    *,
    publication: str,
    public_summary: str,
    cause: str,
    lock: int,
    on: date,
    actor: Actor,
    names_checked: bool = False,
    measures: str = "",
    due_on: date | None = None,
    reason: str = "",
    done_on: date | None = None,
) -> Incident:
    """Take each step of the ordinary way, with every head answered 非該当.

    `publication` is the way that the user was shown, and `cause` a rewording of the department's.
    The last four arguments are those of `close_incident`.
    Raises NotPlain, OtherPolicy, StaleEdit, NamesStaff and LooksLikeName.
    """
    incident = locked(incident, actor, "settle_incident")
    if not is_plain(incident, duties_of(incident, on)):
        raise NotPlain
    if publication != way_by_policy(on):
        raise OtherPolicy
    incident = settle_duties(incident, facts={}, replies={}, lock=lock, on=on, actor=actor)
    if cause != incident.cause:
        incident = incident.store_as(actor, action="edit_incident", cause=cause)
    if incident.status == IncidentStatus.REPORTED:
        incident = accept_incident(incident, actor=actor)
    if publication:
        incident = decide_publication(
            incident,
            publication=publication,
            publication_ground="",
            public_summary=public_summary,
            names_checked=names_checked,
            reason="",
            lock=incident.lock,
            on=on,
            actor=actor,
        )
    else:  # the yearly table prints the words all the same
        incident = word_incident(
            incident,
            public_title=incident.public_title,
            public_summary=public_summary,
            contact=incident.contact,
            names_checked=names_checked,
            lock=incident.lock,
            on=on,
            actor=actor,
        )
        require_public_words(incident, names_checked=names_checked)
    return close_incident(
        incident, measures=measures, due_on=due_on, done_on=done_on, reason=reason, on=on, actor=actor
    )
