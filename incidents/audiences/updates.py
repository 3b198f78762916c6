"""Finds the audiences to whom something was printed that is no longer so. Each is owed a further word or a reason."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from django.db.models import Q, QuerySet

from incidents.audiences.accounts import (
    LABELS,
    POSTING,
    PUBLIC,
    Account,
    Change,
    compare,
    owed_changes,
    present_account,
)
from incidents.audiences.messages import AUDIENCE_OF, COMMISSION, Log, Message, logs_of
from incidents.duties.standing import Duties
from incidents.models import Audience, FactRecord, Incident, IncidentStatus, Statement, StatementKind
from incidents.models.statements import disposed_incidents
from incidents.publication import printed_lines, substitutes
from incidents.publication.corrections import is_summary_outdated, present_facts
from nerima_core.common.leaks import Law
from nerima_core.common.repeated_reads import read_once
from nerima_core.history.facts import ChangedFact
from nerima_core.printing.prose.filling import letters

_TITLES: dict[str, str] = {
    Audience.STATE: f"{COMMISSION}への続報",
    Audience.PERSONS: "本人への再通知",
    Audience.PRESS: "プレスリリースの訂正・続報",
    PUBLIC: "公表内容の訂正",
    POSTING: "公表ページのプレスリリースの更新",
}
_VERBS: dict[str, str] = {Audience.STATE: "報告", Audience.PERSONS: "通知", Audience.PRESS: "発表", PUBLIC: "公表"}


@dataclass(frozen=True)
class Update:
    """What one audience has not heard. The public page has no `last` message and no `kind` of paper.

    One that `is_duty` is among the incident's duties too, and has their task and their step.
    One that `is_posting` is about the release on the public page; `to_post` is a later one that is still true.
    One that `is_only_cause` makes no letter untrue: it asks whether to tell the persons a cause that is news to them.
    """

    incident: Incident
    audience: str
    changes: Sequence[Change]
    last: Message | None = None
    kind: str = ""
    law: str = ""
    is_duty: bool = False
    is_posting: bool = False
    to_post: Statement | None = None
    is_only_cause: bool = False

    @property
    def key(self) -> str:
        return POSTING if self.is_posting else self.law or str(self.audience)

    @property
    def is_cancellation(self) -> bool:
        return self.incident.status == IncidentStatus.CANCELLED

    @property
    def title(self) -> str:
        if self.is_cancellation:
            return f"{Audience(self.audience).label}への取消しの連絡"
        return f"{_TITLES[self.audience]}（{Law(self.law).label}）" if self.law else _TITLES[self.key]

    @property
    def note(self) -> str:
        labels = "、".join(change.label for change in self.changes)
        verb = _VERBS[self.audience]
        if self.is_cancellation:
            return f"{verb}した後に、事故を取り消しました。その旨を連絡し、記録してください。"
        if self.is_only_cause:
            return "通知した後に、原因が判明したか、変わりました。本人に知らせるかどうかを判断してください。"
        if self.is_posting and self.last is None:
            return (
                "掲載していたプレスリリースが、公表ページにありません。"
                "本人への通知に代わる措置として掲載していた場合は、改めて掲載してください。"
            )
        if self.is_posting:
            return f"公表ページに掲載しているプレスリリースの内容（{labels}）が、現在の事実と異なります。"
        return f"{verb}した後に、{verb}した内容（{labels}）が変わりました。"

    @property
    def values(self) -> list[list[str]]:
        return [[change.label, change.before, change.after] for change in self.changes]

    @property
    def waiver(self) -> str:
        """The office's reason for not telling holds only for the changes that it was given for."""
        waiver = (self.incident.waived_updates or {}).get(self.key)
        if not waiver:
            return ""
        waived = {(label, letters(after)) for label, _before, after in waiver["values"]}
        holds = all((change.label, letters(change.after)) in waived for change in self.changes)
        return waiver["reason"] if holds else ""

    @property
    def is_task(self) -> bool:
        return not (self.is_duty or self.waiver)


def watched(incidents: QuerySet[Incident]) -> QuerySet[Incident]:
    """Narrow to those that can owe a further word. One that an earlier release ended owes no paper."""
    ended = (IncidentStatus.CLOSED, IncidentStatus.CANCELLED)
    is_left = Q(status__in=ended, owes_updates=True) & ~Q(pk__in=disposed_incidents().values("document"))
    was_told = Q(status=IncidentStatus.OPEN, pk__in=FactRecord.objects.values("incident"))
    return incidents.filter(was_told | is_left | Q(published_facts__isnull=False))


def updates_of(incident: Incident, duties: Duties, log: Log | None = None) -> list[Update]:
    """Return those of all audiences, waived or not."""
    return [*paper_updates(incident, duties, log), *public_updates(incident)]


def paper_updates(incident: Incident, duties: Duties, log: Log | None = None) -> Iterator[Update]:
    if incident.status == IncidentStatus.CANCELLED and incident.owes_updates:
        yield from cancellation_updates(incident, log)
    is_left = incident.status == IncidentStatus.CLOSED and incident.owes_updates
    if incident.status != IncidentStatus.OPEN and not is_left:
        return
    log = log or logs_of((incident.pk,))[incident.pk]
    yield from _lost_posting(incident, log)
    if not any(message.paper or duties.notice.articles for message in log.messages):
        return
    now = log.present_account(incident)
    yield from _report_updates(incident, now, duties, log)
    yield from _notice_updates(incident, now, duties, log)
    if (release := log.last_to(Audience.PRESS)) and (changes := owed_changes(release.account, now, Audience.PRESS)):
        yield Update(incident, Audience.PRESS, changes, release, StatementKind.PRESS_RELEASE)
    yield from _posting_updates(incident, now, log)


def cancellation_updates(incident: Incident, log: Log | None = None) -> Iterator[Update]:
    """Yield the persons and the press while they hold a paper and have not heard of the cancellation."""
    log = log or logs_of((incident.pk,))[incident.pk]
    change = Change("事故の扱い", "事故として対応", f"取消し（{incident.cancel_reason}）")
    if letter := log.outdated_letter(log.present_account(incident)):
        yield Update(incident, Audience.PERSONS, [change], letter)
    # The press gets no paper about a cancelled incident, so here a call replaces its release.
    release = log.last_to(Audience.PRESS)
    if release and not log.to(Audience.PRESS)[-1].account.coverage.is_cancelled:
        yield Update(incident, Audience.PRESS, [change], release)


def _report_updates(incident: Incident, now: Account, duties: Duties, log: Log) -> Iterator[Update]:
    """A 確報 that is still to come will tell the changes, so it gets no second task."""
    for law in Law:
        last = log.last_to(Audience.STATE, law)
        follow_ups = [follow_up for follow_up in duties.follow_ups if follow_up.law == law]
        if last is None or last.paper is None or any(deadline.law == law for deadline in duties.running):
            continue
        if not all(follow_up.can_be_waived for follow_up in follow_ups):
            continue
        changes = [change for change in compare(last.account, now, Audience.STATE) if change.is_owed or follow_ups]
        if changes:
            yield Update(incident, Audience.STATE, changes, last, last.paper.kind, str(law), is_duty=bool(follow_ups))


def _notice_updates(incident: Incident, now: Account, duties: Duties, log: Log) -> Iterator[Update]:
    """The cause is an item of a notice that the law requires, so there it counts also if it was blank or spoken."""
    # Where everybody is owed the notice again, that duty is the task, and only an exemption ends it.
    if duties.notice.is_open and not duties.notice.groups.told:
        return
    letter = log.outdated_letter(now)
    changes = owed_changes(letter.account, now, Audience.PERSONS) if letter else []
    if duties.notice.groups.unaffected:  # those whom the added items do concern are the duty's to count
        changes = [change for change in changes if change.name != "items"]
        letter = letter if changes else None
    notice = log.notice_without_cause(now) if duties.notice.articles else None
    label = LABELS[Audience.PERSONS]["cause"]
    if notice and all(change.label != label for change in changes):
        changes.append(Change(label, notice.account.words("cause"), now.words("cause")))
    if changes:
        last = letter or notice
        yield Update(incident, Audience.PERSONS, changes, last, StatementKind.NOTICE, is_only_cause=letter is None)


def _posting_updates(incident: Incident, now: Account, log: Log) -> Iterator[Update]:
    """The newest posted release speaks for the page. Earlier releases never compared theirs, so those owe nothing."""
    posted = [message for message in log.messages if message.is_posted]
    if not posted or posted[-1].record.is_converted:
        return
    changes = owed_changes(posted[-1].account, now, POSTING)
    # A correction of the page takes an outdated release down, so it is one matter.
    if not changes or any(update.is_task for update in public_updates(incident)):
        return
    yield _posting_update(incident, changes, posted[-1], log)


def _lost_posting(incident: Incident, log: Log) -> Iterator[Update]:
    """Persons who got no notice may have been left to read the release that was taken down."""
    if not any(message.is_posted for message in log.messages) and substitutes.has_lost_posting(incident):
        change = Change(substitutes.LABEL, incident.substitute_measure, substitutes.TAKEN_DOWN)
        yield _posting_update(incident, [change], None, log)


def _posting_update(incident: Incident, changes: Sequence[Change], posted: Message | None, log: Log) -> Update:
    last = log.last_to(Audience.PRESS)
    to_post = last.paper if last and not owed_changes(last.account, log.present_account(incident), POSTING) else None
    kind = StatementKind.PRESS_RELEASE
    return Update(incident, Audience.PRESS, changes, posted, kind, is_posting=True, to_post=to_post)


def public_updates(incident: Incident) -> list[Update]:
    """The page keeps its own copy of what it tells, because residents go on reading that."""
    published = incident.published_facts
    if not published or incident.status == IncidentStatus.CANCELLED:
        return []
    now = read_once(present_facts)(incident)
    changes = owed_changes(Account(published), Account(now), PUBLIC)
    if is_summary_outdated(incident, now):
        changes.append(Change("概要の記載", published["content"], "現在の事実と異なる"))
    return [Update(incident, PUBLIC, changes)] if changes else []


def changes_since(paper: Statement, audience: str = "") -> list[ChangedFact]:
    """Return the facts that have changed since a paper was issued. A report to the council reads like a release."""
    audience = audience or AUDIENCE_OF.get(paper.kind, Audience.PRESS)
    found = []
    for record in paper.fact_records.select_related("incident__kind", "incident__partner"):
        lines = printed_lines.PresentLines(record.facts.get(printed_lines.FACT, ()))
        now = present_account(record.incident).with_lines(printed_lines.beside(record.incident, lines))
        changes = compare(Account.of_record(record), now, audience)
        found += [ChangedFact(change.label, change.before, change.after) for change in changes]
    return found
