"""事故の公表: how a case is published, and the day on which it was; one at once, the others of a period together."""

from collections.abc import Collection
from contextlib import suppress
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet

from incidents.follow_up_notices.sent_notices import logs_of
from incidents.follow_up_notices.updates import is_still_true
from incidents.models import Audience, Incident, Publication, Statement, StatementKind
from incidents.public_explanation.audience_texts import PUBLIC, differences
from incidents.public_explanation.services import put_on_page
from incidents.public_explanation.status import explanation_status, require_explanation
from incidents.public_explanation.versions import PublicExplanation
from incidents.publication.publishing import (
    CORRECTED,
    UPDATED,
    Period,
    is_published,
    overtaken,
    policy_on,
    suggestion,
    unjudged,
    waiting,
)
from incidents.publication.services.corrections import is_update
from incidents.publication.services.postings import take_down_outdated
from incidents.statements.joint_releases import incidents_of, statements_about
from incidents.timeline.chronicle import is_same_day
from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.fact_snapshots import ChangedFact
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize


class GroundRequired(DomainError):
    """理由の未記入: the way differs from what the criteria say, or the case is not published."""

    default_message = "公表基準と異なる方法とする場合や公表しない場合は、理由を入力してください。"


class AlreadyPublished(DomainError):
    """公表済み: what everybody has read is not taken back by another decision, nor published twice."""

    default_message = "既に公表した事故です。公表方法は変更できません。公表内容と公表日は、理由を入力して訂正できます。"


class NotJudged(DomainError):
    """判断待ちの事故: by its facts a case falls under a head that is published at once, and nobody has judged it."""

    def __init__(self, incidents: Collection[Incident]) -> None:
        super().__init__(
            f"報告義務を判定していない事故があります（{'、'.join(map(str, incidents))}）。"
            "事故の内容では、直ちに公表する号に該当します。先に報告義務を判定してください。"
        )


@transaction.atomic
def decide_publication(
    incident: Incident,
    *,
    publication: str,
    publication_ground: str,
    lock: int,
    on: date,
    actor: Actor,
    reason: str = "",
    published_on: date | None = None,
    held_until: date | None = None,
) -> Incident:
    """公表方法の決定 under the criteria of the day `on`.

    Of a published case it publishes a correction, with a reason: the present account, and the day (`published_on`;
    None: as it is). Raises GroundRequired, NotJudged, DomainError, AccountNotReady,
    AlreadyPublished, ReasonRequired, StaleEdit.

    With `held_until`, a withheld publication comes up again on that day. Any other decision ends such a hold.
    """
    incident = lock_and_authorize(incident, actor, "decide_publication")
    incident.check_lock(lock)
    action = "decide_publication"
    if not is_published(incident):
        _check_way(incident, publication, publication_ground, on)
    elif publication != incident.publication:
        raise AlreadyPublished
    elif not reason.strip():
        raise ReasonRequired("公表した内容の訂正")
    else:
        action = _correct(incident, published_on, on, actor)
    incident.publication, incident.publication_ground = publication, publication_ground
    incident.held_until = held_until if publication == Publication.WITHHELD else None
    if incident.held_until:
        if incident.held_until <= on:
            raise ValidationError({"held_until": "保留を見直す日は、明日以降の日にしてください。"})
        incident.hold_reason = publication_ground
    return incident.store_as(actor, action=action, reason=reason)


def _correct(incident: Incident, published_on: date | None, on: date, actor: Actor) -> str:
    """Return the action, by which the public page tells a 訂正 from an update that makes nothing false."""
    version = require_explanation(incident)
    former_day = incident.published_on
    if published_on is not None:
        _set_day(incident, published_on, on)
    keeps_day = is_same_day(former_day, incident.published_on)
    if not page_changes(incident) and keeps_day:
        return CORRECTED
    page = explanation_status(incident).page
    action = UPDATED if page is not None and keeps_day and is_update(page, version) else CORRECTED
    incident.corrected_on = on
    take_down_outdated(outdated_papers(incident), reason="事故の公表内容の訂正", actor=actor)
    put_on_page(version, actor=actor, action=action)
    return action


def page_changes(incident: Incident) -> list[ChangedFact]:
    """Return what a correction would change on the public page."""
    standing = explanation_status(incident)
    if standing.page is None or standing.account is None:
        return []
    return differences(PublicExplanation.of(standing.page), standing.account, PUBLIC)


def outdated_papers(incident: Incident) -> QuerySet[Statement]:
    """Return the papers that a correction of the public page takes down.

    A release that has told the corrected account stays. If it is posted, so do the earlier ones, to which it refers.
    """
    papers = statements_about(incident)
    last = logs_of((incident.pk,))[incident.pk].last_to(Audience.PRESS)
    standing = explanation_status(incident)
    if not (last and last.paper and standing.account and page_changes(incident) and is_still_true(last, standing)):
        return papers
    if differences(standing.held(last.version), standing.account, PUBLIC):
        return papers
    return papers.none() if last.is_posted else papers.exclude(pk=last.paper.pk)


@transaction.atomic
def publish_incident(incident: Incident, *, published_on: date, lock: int, on: date, actor: Actor) -> Incident:
    """事故の公表 at once, on the day `published_on`. Raises DomainError, AlreadyPublished, StaleEdit.

    Raises AccountNotReady, ValidationError for a day before the case was known.
    """
    incident = lock_and_authorize(incident, actor, "publish_incident")
    incident.check_lock(lock)
    if is_published(incident):
        raise AlreadyPublished
    if incident.publication != Publication.AT_ONCE:
        raise DomainError(f"公表方法が「{Publication.AT_ONCE.label}」に決まっていません。")
    return _publish(incident, published_on, on, actor, "publish_incident")


def published_with(release: Statement) -> list[Incident]:
    """Return the incidents whose public page only waits for this paper's announcement."""
    if release.kind != StatementKind.PRESS_RELEASE:
        return []
    decided = [incident for incident in incidents_of(release) if incident.publication == Publication.AT_ONCE]
    return [incident for incident in decided if not is_published(incident)]


def publish_announced(release: Statement, *, announced_on: date, on: date, actor: Actor) -> None:
    """Publish the incidents of a press release on the day of its announcement."""
    for incident in published_with(release):
        if not rules.may_on(actor, "publish_incident", incident):
            continue
        # The announcement has happened in any case. A refused page keeps its step and its task, which say why.
        with suppress(DomainError, ValidationError):
            publish_incident(incident, published_on=announced_on, lock=incident.lock, on=on, actor=actor)


def require_not_held(paper: Statement) -> None:
    if paper.kind == StatementKind.PRESS_RELEASE and paper.incident.held_until:
        raise DomainError("この事故は、公表を保留しています。発表する場合は、先に公表方法を決定してください。")


@transaction.atomic
def publish_batch(
    period: Period, *, incidents: Collection[int], published_on: date, on: date, actor: Actor
) -> list[Incident]:
    """一括公表 of all cases that wait at the end of the period: exactly `incidents`, all or none.

    Raises DomainError, NotJudged, AccountNotReady, ValidationError (a day before a
    case was known).
    """
    rules.require_action(actor, "publish_batch")
    rows = waiting(rules.permitted(Incident.objects.select_for_update(), actor, "publish_batch"), period)
    found = list(rows)
    if {row.pk for row in found} != set(incidents) or not found:
        raise DomainError(
            "まとめて公表する事故が、この画面を開いた後に変わりました。一覧を確認して、再度公表してください。"
        )
    policy = policy_on(on)
    if waiting_for := [row for row in found if unjudged(row, policy)]:
        raise NotJudged(waiting_for)
    if at_once := [row for row in found if overtaken(row, policy)]:
        raise DomainError(
            f"公表基準では、直ちに公表する事故があります（{'、'.join(map(str, at_once))}）。"
            "公表方法を変更するか、一括公表とする理由を入力してください。"
        )
    for row in found:
        row.lock += 1
    return [_publish(row, published_on, on, actor, "publish_batch") for row in found]


def _check_way(incident: Incident, way: str, ground: str, on: date) -> None:
    releases = statements_about(incident).issued().filter(kind=StatementKind.PRESS_RELEASE)
    if way == Publication.WITHHELD and (release := releases.order_by("issued_on").first()):
        raise DomainError(
            f"この事故は、{format_date(release.issued_on)}にプレスリリースで発表しています。"
            "「公表しない」にはできません。保留もできません。"
        )
    policy = policy_on(on)
    if way == Publication.BATCH and unjudged(incident, policy):
        raise NotJudged([incident])
    told = suggestion(incident, policy)
    is_told = told is not None and told.way == way
    if not is_told and not ground.strip():
        raise GroundRequired
    if way == Publication.AT_ONCE and not is_told and policy is not None and not policy.by_decision:
        raise DomainError("現在の公表基準では、直ちに公表する号に該当しない事故は、直ちに公表できません。")


def _publish(incident: Incident, day: date, on: date, actor: Actor, action: str) -> Incident:
    put_on_page(require_explanation(incident), actor=actor, action=action)
    _set_day(incident, day, on)
    return incident.store_as(actor, action=action)


def _set_day(incident: Incident, day: date, on: date) -> None:
    if day > on:
        raise DomainError(f"公表日は、本日（{format_date(on)}）までの日にしてください。")
    incident.published_on = PartialDate.of(day)
