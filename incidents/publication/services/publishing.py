"""事故の公表: how a case is published, and the day on which it was; one at once, the others of a period together."""

from collections.abc import Collection, Mapping
from contextlib import suppress
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet

from incidents.audiences.accounts import owed_changes
from incidents.audiences.messages import logs_of
from incidents.models import Audience, Incident, Publication, Statement, StatementKind
from incidents.publication.corrections import differences, keep_published, present_facts, require_present_figures
from incidents.publication.postings import PAGE_CORRECTED
from incidents.publication.publishing import (
    PUBLISHING,
    Period,
    names_told,
    overtaken,
    policy_on,
    public_texts,
    public_words,
    suggestion,
    unjudged,
    waiting,
)
from incidents.publication.services.postings import take_down_outdated
from incidents.publication.wording import is_bare
from incidents.statements.choices import store_public_lines
from incidents.statements.joint_releases import incidents_of, statements_about
from incidents.statements.staff_names import require_no_staff_names
from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.writing import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import locked


class GroundRequired(DomainError):
    """理由の未記入: the way differs from what the criteria say, or the case is not published."""

    default_message = "公表基準と異なる方法とする場合や公表しない場合は、理由を入力してください。"


class NoDecisionByHead(DomainError):
    """区長の判断によらない: the criteria in force publish nothing at once but for their heads."""

    default_message = "現在の公表基準では、直ちに公表する号に該当しない事故は、直ちに公表できません。"


class LooksLikeName(DomainError):
    """名前と思われる語: the words for everybody may name a school or a person."""

    def __init__(self, names: Collection[str]) -> None:
        super().__init__(
            f"学校名・個人名と思われる語があります（{'、'.join(names)}）。"
            "名前でない場合は、確認欄にチェックを入れてください。"
        )


class AlreadyPublished(DomainError):
    """公表済み: what everybody has read is not taken back by another decision, nor published twice."""

    default_message = "既に公表した事故です。公表方法は変更できません。公表内容と公表日は、理由を入力して訂正できます。"


class PressReleaseIsOut(DomainError):
    """発表済み: what the press was told of is not kept back any more."""

    def __init__(self, issued_on: date) -> None:
        super().__init__(
            f"この事故は、{format_date(issued_on)}にプレスリリースで発表しています。「公表しない」にはできません。"
            "保留もできません。"
        )


class NotDecided(DomainError):
    """公表方法の未決定: published is only what was decided to be."""

    def __init__(self, way: Publication) -> None:
        super().__init__(f"公表方法が「{way.label}」に決まっていません。")


class FutureDay(DomainError):
    """先の日: what is written down has happened."""

    def __init__(self, on: date) -> None:
        super().__init__(f"公表日は、本日（{format_date(on)}）までの日にしてください。")


class CriteriaSayAtOnce(DomainError):
    """直ちに公表する事故: what became known since the decision puts it under a head that is published at once."""

    def __init__(self, incidents: Collection[Incident]) -> None:
        super().__init__(
            f"公表基準では、直ちに公表する事故があります（{'、'.join(map(str, incidents))}）。"
            "公表方法を変更するか、一括公表とする理由を入力してください。"
        )


class NotJudged(DomainError):
    """判断待ちの事故: by its facts a case falls under a head that is published at once, and nobody has judged it."""

    def __init__(self, incidents: Collection[Incident]) -> None:
        super().__init__(
            f"報告義務を判定していない事故があります（{'、'.join(map(str, incidents))}）。"
            "事故の内容では、直ちに公表する号に該当します。先に報告義務を判定してください。"
        )


class OtherCases(DomainError):
    """まとめて公表する事故の変更: the list is not the one that was shown."""

    default_message = "まとめて公表する事故が、この画面を開いた後に変わりました。一覧を確認して、再度公表してください。"


@transaction.atomic
def decide_publication(
    incident: Incident,
    *,
    publication: str,
    publication_ground: str,
    public_summary: str,
    names_checked: bool,
    reason: str,
    lock: int,
    on: date,
    actor: Actor,
    published_on: date | None = None,
    held_until: date | None = None,
) -> Incident:
    """公表方法の決定 under the criteria of the day `on`, with the words for everybody (empty: those of the case).

    Of a published case it publishes a correction, with a reason: the words, the day (`published_on`; None: as it is)
    and the present facts. Raises GroundRequired, NotJudged, PressReleaseIsOut, NoDecisionByHead, NamesStaff,
    LooksLikeName, AlreadyPublished, FutureDay, ReasonRequired, StaleEdit.

    With `held_until`, a withheld publication comes up again on that day. Any other decision ends such a hold.
    """
    incident = locked(incident, actor, "decide_publication")
    incident.check_lock(lock)
    was_public = is_published(incident) and (incident.published_facts or present_facts(incident), incident.published_on)
    if was_public:
        if publication != incident.publication:
            raise AlreadyPublished
        if not reason.strip():
            raise ReasonRequired("公表した内容の訂正")
    else:
        _check_way(incident, publication, publication_ground, on)
    incident.publication, incident.publication_ground = publication, publication_ground
    incident.public_summary = public_summary
    incident.held_until = held_until if publication == Publication.WITHHELD else None
    if incident.held_until:
        if incident.held_until <= on:
            raise ValidationError({"held_until": "保留を見直す日は、明日以降の日にしてください。"})
        incident.hold_reason = publication_ground
    if publication in PUBLISHING:
        require_public_words(incident, names_checked=names_checked)
        require_present_figures(incident, public_words(incident))
    if published_on is not None and is_published(incident):
        _set_day(incident, published_on, on)
    if was_public and (differences(was_public[0], present_facts(incident)) or was_public[1] != incident.published_on):
        incident.corrected_on = on
        take_down_outdated(outdated_papers(incident), reason=PAGE_CORRECTED, actor=actor)
    return incident.store_as(actor, action="decide_publication", reason=reason, published_facts=None)


def outdated_papers(incident: Incident) -> QuerySet[Statement]:
    """Return the papers that a correction of the public page takes down.

    A release that has told the corrected facts stays. If it is posted, so do the earlier ones, to which it refers.
    """
    papers = statements_about(incident)
    log = logs_of((incident.pk,))[incident.pk]
    last = log.last_to(Audience.PRESS)
    if last is None or last.paper is None or not incident.published_facts:
        return papers
    # An earlier release stored no page with a paper, so there the named facts decide alone.
    now = present_facts(incident)
    is_ahead = last.record.facts.get("page", now) == now
    if is_ahead and not owed_changes(last.account, log.present_account(incident), Audience.PRESS):
        return papers.none() if last.is_posted else papers.exclude(pk=last.paper.pk)
    return papers


@transaction.atomic
def word_incident(
    incident: Incident,
    *,
    public_title: str,
    public_summary: str,
    contact: str,
    lock: int,
    on: date,
    actor: Actor,
    names_checked: bool = False,
    lines: Mapping[int, str] | None = None,
    facts: Mapping[str, object] | None = None,
) -> Incident:
    """対外的な件名と概要, and by their keys the `lines` of the timeline; the public page stays as it is.

    `facts` are other columns of the same form.
    Raises NamesStaff, LooksLikeName, StaleEdit, and DomainError for a summary that does not say what happened.
    """
    incident = locked(incident, actor, "word_incident")
    incident.check_lock(lock)
    texts = [("「対外的な件名」", public_title), ("「対外的な概要」", public_summary)]
    texts += [("「経緯」", text) for text in (lines or {}).values()]
    texts.append(("「問合せ先の電話番号」", str((facts or {}).get("telephone", ""))))
    if is_bare(public_summary):
        raise DomainError("概要が定型文のままです。何が、どのように、どのような相手に渡ったかを入力してください。")
    require_no_staff_names([*texts, ("「問合せ先」", contact)])
    if not names_checked and (names := names_told(texts)):
        raise LooksLikeName(names)
    require_present_figures(incident, public_summary)
    store_public_lines(incident, lines or {}, {}, actor, "word_incident")
    before = present_facts(incident)
    incident.public_title, incident.public_summary, incident.contact = public_title, public_summary, contact
    if is_published(incident):
        keep_published(incident, before)
    return incident.store_as(actor, action="word_incident", has_private_note=True, **facts or {})


@transaction.atomic
def publish_incident(incident: Incident, *, published_on: date, lock: int, on: date, actor: Actor) -> Incident:
    """事故の公表 at once, on the day `published_on`. Raises NotDecided, AlreadyPublished, FutureDay, StaleEdit.

    Raises NamesStaff, ValidationError for a day before the case was known.
    """
    incident = locked(incident, actor, "publish_incident")
    incident.check_lock(lock)
    if is_published(incident):
        raise AlreadyPublished
    if incident.publication != Publication.AT_ONCE:
        raise NotDecided(Publication.AT_ONCE)
    return _publish(incident, published_on, on, actor, "publish_incident")


def published_with(release: Statement) -> list[Incident]:
    """Return the incidents whose public page only waits for this paper's announcement."""
    if release.kind != StatementKind.PRESS_RELEASE:
        return []
    decided = [incident for incident in incidents_of(release) if incident.publication == Publication.AT_ONCE]
    return [incident for incident in decided if not is_published(incident) and not is_bare(public_words(incident))]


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

    Raises OtherCases, NotJudged, CriteriaSayAtOnce, FutureDay, NamesStaff, ValidationError (a day before a case was
    known).
    """
    rules.require_action(actor, "publish_batch")
    rows = waiting(rules.permitted(Incident.objects.select_for_update(), actor, "publish_batch"), period)
    found = list(rows)
    if {row.pk for row in found} != set(incidents) or not found:
        raise OtherCases
    policy = policy_on(on)
    if waiting_for := [row for row in found if unjudged(row, policy)]:
        raise NotJudged(waiting_for)
    if at_once := [row for row in found if overtaken(row, policy)]:
        raise CriteriaSayAtOnce(at_once)
    for row in found:
        row.lock += 1
    return [_publish(row, published_on, on, actor, "publish_batch") for row in found]


def require_public_words(incident: Incident, *, names_checked: bool) -> None:
    """Raise NamesStaff for a name of staff in what everybody reads of a case, LooksLikeName for what may be another."""
    texts = public_texts(incident)
    require_no_staff_names(texts)
    if not names_checked and (names := names_told(texts)):
        raise LooksLikeName(names)


def is_published(incident: Incident) -> bool:
    """Whether everybody may have read of it: decided on, with a day."""
    return incident.publication in PUBLISHING and not incident.published_on.is_blank


def _check_way(incident: Incident, way: str, ground: str, on: date) -> None:
    releases = statements_about(incident).issued().filter(kind=StatementKind.PRESS_RELEASE)
    if way == Publication.WITHHELD and (release := releases.order_by("issued_on").first()):
        raise PressReleaseIsOut(release.issued_on)
    policy = policy_on(on)
    if way == Publication.BATCH and unjudged(incident, policy):
        raise NotJudged([incident])
    told = suggestion(incident, policy)
    is_told = told is not None and told.way == way
    if not is_told and not ground.strip():
        raise GroundRequired
    if way == Publication.AT_ONCE and not is_told and policy is not None and not policy.by_decision:
        raise NoDecisionByHead


def _publish(incident: Incident, day: date, on: date, actor: Actor, action: str) -> Incident:
    require_no_staff_names(public_texts(incident))
    require_present_figures(incident, public_words(incident))
    _set_day(incident, day, on)
    return incident.store_as(actor, action=action)


def _set_day(incident: Incident, day: date, on: date) -> None:
    if day > on:
        raise FutureDay(on)
    incident.published_on = PartialDate.of(day)
