"""Services that record log reviews, and dismiss their anomalies or report them as incidents."""

from collections.abc import Mapping
from datetime import date
from typing import Any
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.db import transaction

from incidents.cases.services.relations import require_linkable
from incidents.cases.services.reporting import report_incident
from incidents.models import Incident, IncidentStatus
from nerima_core.common.municipality import localize
from nerima_core.common.text import name_key
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from oversight.safeguards.models import LoggedSystem, LogReview
from oversight.safeguards.services.rows import cancel, locked, require_past

FIELDS = ("first_day", "last_day", "reviewed_on", "reviewer", "method", "anomalies", "action_taken")
_NO_ANOMALY = {name_key(words) for words in ("なし", "無し", "無", "異常なし", "異常無し", "特になし", "問題なし", "-")}


@transaction.atomic
def record_log_review(system: LoggedSystem, *, values: Mapping[str, Any], actor: Actor, on: date) -> LogReview:
    """Record a review of the system's logs (ログの点検の記録)."""
    system = locked(system, actor, "record_log_review")
    return _write(LogReview(system=system, token=uuid4()), values, actor, "record_log_review", on)


@transaction.atomic
def edit_log_review(review: LogReview, *, values: Mapping[str, Any], lock: int, actor: Actor, on: date) -> LogReview:
    """Update a log review. Changing the anomaly's description clears its dismissal."""
    review = locked(review, actor, "edit_log_review")
    review.check_lock(lock)
    if (anomalies := values.get("anomalies", review.anomalies)) != review.anomalies:
        if not anomalies.strip():
            _require_office(review, actor)
        review.dismissal_reason = ""  # the dismissal was based on the old description
    return _write(review, values, actor, "edit_log_review", on)


@transaction.atomic
def cancel_log_review(review: LogReview, *, reason: str, actor: Actor) -> int:
    """Cancel a log review, so that it no longer counts for its period. A linked incident is not affected."""
    _require_office(locked(review, actor, "cancel_log_review"), actor)
    return cancel(review, False, actor, "cancel_log_review", reason)


def _require_office(review: LogReview, actor: Actor) -> None:
    """Raise DomainError if the review has an open anomaly and `actor` may not dismiss anomalies.

    A department must not remove an anomaly before the office has judged it.
    """
    if not rules.is_granted(actor, "dismiss_log_anomaly") and review.has_open_anomaly:
        raise DomainError(
            localize(
                "異常の記録は、情報公開課が確認するまで削除できません。誤りの場合は、情報公開課に連絡してください。"
            )
        )


@transaction.atomic
def dismiss_log_anomaly(review: LogReview, *, reason: str, actor: Actor) -> LogReview:
    """Record that the review's anomaly needs no incident report (報告不要). Raises DomainError, ReasonRequired."""
    review = locked(review, actor, "dismiss_log_anomaly")
    if not review.has_open_anomaly:
        raise DomainError("この点検には、確認待ちの異常がありません。点検の記録を確認してください。")
    return review.store_as(actor, action="dismiss_log_anomaly", reason=reason, dismissal_reason=reason)


@transaction.atomic
def undo_anomaly_dismissal(review: LogReview, *, reason: str, actor: Actor) -> LogReview:
    """Undo an anomaly's dismissal, so that it awaits the office's decision again.

    Raises DomainError, ReasonRequired.
    """
    review = locked(review, actor, "undo_anomaly_dismissal")
    if not review.dismissal_reason:
        raise DomainError("この異常は、報告不要とされていません。点検の記録を確認してください。")
    return review.store_as(actor, action="undo_anomaly_dismissal", reason=reason, dismissal_reason="")


def _write(review: LogReview, values: Mapping[str, Any], actor: Actor, action: str, on: date) -> LogReview:
    require_past("reviewed_on", values["reviewed_on"], on)
    # A text such as "none" would be counted as an anomaly.
    if name_key(values.get("anomalies", "")).rstrip("。") in _NO_ANOMALY:
        raise ValidationError({"anomalies": "異常がない場合は、空欄にしてください。"})
    return review.store_as(actor, action=action, **values)


def active_incident_of(review: LogReview) -> Incident | None:
    """Return the incident linked to the log review, or None if there is none or it was cancelled."""
    return review.incident if review.incident and review.incident.status != IncidentStatus.CANCELLED else None


@transaction.atomic
def report_log_incident(review: LogReview, *, actor: Actor, on: date, **report: Any) -> Incident:
    """Report a new incident (事故) from the review's anomaly and link the two.

    `report` is passed to `report_incident`.
    """
    review = locked(review, actor, "report_log_incident")
    if not review.anomalies:
        raise DomainError("この点検には、異常の記録がありません。先に点検の記録を編集してください。")
    if active_incident_of(review):
        raise DomainError("この異常は、事故として報告済みです。点検の記録から開いてください。")
    incident = report_incident(actor=actor, on=on, **report)
    review.store_as(actor, action="report_log_incident", incident=incident, dismissal_reason="")
    return incident


@transaction.atomic
def link_log_incident(review: LogReview, *, incident: Incident | None, lock: int, actor: Actor, on: date) -> LogReview:
    """Link the log review to an existing incident. None removes the link. Raises DomainError, ValidationError."""
    review = locked(review, actor, "link_log_incident")
    review.check_lock(lock)
    if not review.anomalies:
        raise DomainError("この点検には、異常の記録がありません。先に点検の記録を編集してください。")
    require_linkable(incident, actor, on)
    return review.store_as(actor, action="link_log_incident", incident=incident, dismissal_reason="")
