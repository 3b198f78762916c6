"""Finds the audiences that were given information about an incident that is no longer true.

Each needs a follow-up notice, or a recorded reason for not sending one.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from django.db.models import Q, QuerySet

from incidents.duties.standing import Duties
from incidents.follow_up_notices.sent_notices import COMMISSION, Message, MessageLog, logs_of
from incidents.follow_up_notices.snapshots import Change, Snapshot, compare, current_snapshot
from incidents.models import AccountVersion, Audience, FactRecord, Incident, IncidentStatus, Statement, StatementKind
from incidents.models.statements import disposed_incidents
from incidents.public_explanation.audience_texts import ITEMS, POSTING, PUBLIC, differences, only_adds
from incidents.public_explanation.facts import CAUSE, PRESUMED
from incidents.public_explanation.open_investigations import left_open
from incidents.public_explanation.status import ExplanationStatus, explanation_status
from incidents.public_explanation.versions import LABELS, UNDER_INVESTIGATION, PublicExplanation
from incidents.publication import substitute_notices
from nerima_core.common.breach_rules import Law
from nerima_core.history.fact_snapshots import ChangedFact
from nerima_core.printing.prose.placeholders import alphanumerics

REVIEW = "account"  # a pseudo-audience: the explanation needs review (要見直し) and someone was informed
CAUSE_OWED = "cause"  # in a first version's `asked`: the calls before it did not give the cause
_TITLES: dict[str, str] = {
    REVIEW: "対外説明の見直し",
    Audience.STATE: f"{COMMISSION}への続報",
    Audience.PERSONS: "本人への再通知",
    Audience.PRESS: "プレスリリースの訂正・続報",
    PUBLIC: "公表内容の訂正",
    POSTING: "公表ページのプレスリリースの更新",
}
_VERBS: dict[str, str] = {Audience.STATE: "報告", Audience.PERSONS: "通知", Audience.PRESS: "発表", PUBLIC: "公表"}


@dataclass(frozen=True)
class Update:
    """The changes to an incident that one audience has not been informed of.

    An update for the public page has no `last` message and no `kind` of document.
    `is_duty`: it is also one of the incident's legal duties, and uses that duty's task and step.
    `is_posting`: it concerns the press release on the public page. `to_post` is a later release that is still true.
    `persons`: how many persons received an outdated notice, if they were counted.
    `is_left_open`: nothing changed, but the closed incident's explanation still says 調査中 (under investigation).
    """

    incident: Incident
    audience: str
    changes: Sequence[Change | ChangedFact]
    last: Message | None = None
    kind: str = ""
    law: str = ""
    is_duty: bool = False
    is_posting: bool = False
    to_post: Statement | None = None
    persons: int = 0
    is_left_open: bool = False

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
        if self.is_left_open:
            return f"終了した事故の対外説明（{labels}）が、「{UNDER_INVESTIGATION}」のままです。"
        if self.audience == REVIEW:
            return f"伝えた後に、事実（{labels}）が変わりました。対外説明を見直してください。"
        verb = _VERBS[self.audience]
        if self.is_cancellation:
            return f"{verb}した後に、事故を取り消しました。その旨を連絡し、記録してください。"
        if self.is_posting and self.last is None:
            return (
                "掲載していたプレスリリースが、公表ページにありません。"
                "本人への通知に代わる措置として掲載していた場合は、改めて掲載してください。"
            )
        if self.is_posting:
            return f"公表ページに掲載しているプレスリリースの内容（{labels}）が、現在の対外説明と異なります。"
        return f"{verb}した後に、{verb}した内容（{labels}）が変わりました。"

    @property
    def values(self) -> list[list[str]]:
        return [[change.label, change.before, change.after] for change in self.changes]

    @property
    def is_waived(self) -> bool:
        """Whether the office has decided not to send this update, with all of its current changes."""
        waiver = (self.incident.waived_updates or {}).get(self.key)
        if not waiver:
            return False
        waived = {(label, alphanumerics(after)) for label, _before, after in waiver["values"]}
        return all((change.label, alphanumerics(change.after)) in waived for change in self.changes)

    @property
    def waiver(self) -> str:
        """The office's reason for not sending this update, or "" if it is not waived or no reason was given."""
        return (self.incident.waived_updates or {})[self.key]["reason"] if self.is_waived else ""

    @property
    def is_task(self) -> bool:
        return not (self.is_duty or self.is_waived)


def possibly_needing_updates(incidents: QuerySet[Incident]) -> QuerySet[Incident]:
    """Filter to the incidents that may need a follow-up notice or a correction of the public page.

    A closed or cancelled incident counts only if it has `owes_updates`, which earlier software versions did not set, or
    is on the public page.
    """
    ended = (IncidentStatus.CLOSED, IncidentStatus.CANCELLED)
    is_left = Q(status__in=ended, owes_updates=True) & ~Q(pk__in=disposed_incidents().values("document"))
    was_told = Q(status=IncidentStatus.OPEN, pk__in=FactRecord.objects.values("incident"))
    is_on_page = Q(pk__in=AccountVersion.objects.filter(is_on_page=True).values("incident"))
    return incidents.filter(was_told | is_left | is_on_page)


def may_owe_update(incident: Incident, standing: ExplanationStatus) -> bool:
    """Return whether the incident may need a follow-up notice, as a cheap check after `possibly_needing_updates`.

    Most published incidents are closed, and their public page already shows the current explanation.
    """
    is_over = incident.status == IncidentStatus.CLOSED and not incident.owes_updates
    return not is_over or standing.may_be_untrue or standing.page != standing.version


def updates_of(
    incident: Incident, duties: Duties, log: MessageLog | None = None, standing: ExplanationStatus | None = None
) -> list[Update]:
    """Return the changes to the incident that each audience, such as the press, has not yet been told of.

    Those that the office decided not to send are included. Only the public page is checked if the incident is not yet
    accepted, or is closed without `owes_updates`; a cancelled one without it has none. Pass `log` and `standing` if
    they were already loaded for a list of incidents.
    """
    if incident.status == IncidentStatus.CANCELLED:
        return list(cancellation_updates(incident, log)) if incident.owes_updates else []
    standing = standing or explanation_status(incident)
    if incident.status == IncidentStatus.OPEN or (incident.status == IncidentStatus.CLOSED and incident.owes_updates):
        log = log or logs_of((incident.pk,))[incident.pk]
    else:  # only the public page can still need an update
        log = MessageLog()
    updates = [*_review(incident, duties, log, standing), *_report_updates(incident, duties, log)]
    if standing.version:
        updates += explanation_updates(
            incident, duties, log, standing, PublicExplanation.of(standing.version), standing.version.asked
        )
    return [*updates, *_lost_posting(incident, log, standing)]


def paper_updates(incident: Incident, duties: Duties) -> list[Update]:
    return [update for update in updates_of(incident, duties) if update.audience != PUBLIC]


def cancellation_updates(incident: Incident, log: MessageLog | None = None) -> Iterator[Update]:
    """Yield a needed follow-up for the affected persons and for the press, if not yet told that the incident was
    cancelled.

    Only an audience that got a document counts.
    """
    log = log or logs_of((incident.pk,))[incident.pk]
    change = ChangedFact("事故の扱い", "事故として対応", f"取消し（{incident.cancel_reason}）")
    if letter := log.letter_before_cancellation():
        yield Update(incident, Audience.PERSONS, [change], letter)
    # No press release is issued about a cancelled incident, so a phone call counts as the retraction.
    release = log.last_to(Audience.PRESS)
    if release and not log.to(Audience.PRESS)[-1].snapshot.coverage.is_cancelled:
        yield Update(incident, Audience.PRESS, [change], release)


def _report_updates(incident: Incident, duties: Duties, log: MessageLog) -> Iterator[Update]:
    """Yield a needed follow-up for each law under which an incident's report to the regulator is no longer true.

    The regulator is the Personal Information Protection Commission. A law under which a report is still due, such as
    the final report (確報), is skipped unless that report can be waived, because it will cover the changes.
    """
    for law in Law:
        last = log.last_to(Audience.STATE, law)
        follow_ups = [follow_up for follow_up in duties.follow_ups if follow_up.law == law]
        if last is None or last.paper is None or any(deadline.law == law for deadline in duties.running):
            continue
        if not all(follow_up.can_be_waived for follow_up in follow_ups):
            continue
        changed = compare(last.snapshot, log.present_snapshot(incident))
        changes = [change for change in changed if change.is_owed or follow_ups]
        if changes:
            yield Update(incident, Audience.STATE, changes, last, last.paper.kind, str(law), is_duty=bool(follow_ups))


def _review(incident: Incident, duties: Duties, log: MessageLog, standing: ExplanationStatus) -> Iterator[Update]:
    """Yield a prompt to review the incident's public explanation if its facts changed after outsiders were informed.

    A phone call counts only if the law required the notice. The cause is a required item of that notice (規則第45条),
    so a changed cause counts even if no explanation exists yet.
    """
    called = [notice for notice, _ in log.last_notices() if duties.notice.articles and (notice.paper or notice.reach)]
    has_paper = any(message.paper and message.audience != Audience.STATE for message in log.messages)
    if standing.may_be_untrue and (standing.page or has_paper or called):
        yield Update(incident, REVIEW, standing.changes)
    elif called and not standing.rows and lacks_cause(called[0], incident.cause):
        yield Update(incident, REVIEW, [ChangedFact(CAUSE, called[0].record.facts["cause"], incident.cause)])
    elif parts := left_open(incident, standing):
        texts = [ChangedFact(LABELS[name], getattr(standing.version, name), "") for name in parts]
        yield Update(incident, REVIEW, texts, is_left_open=True)


def lacks_cause(notice: Message, cause: str) -> bool:
    """Return whether `cause` is known and was not the incident's cause when the notice was recorded."""
    return alphanumerics(cause) not in ("", alphanumerics(notice.record.facts["cause"]))


def explanation_given(incident: Incident, message: Message, standing: ExplanationStatus) -> PublicExplanation | None:
    """Return the public explanation that the message's audience has, which is empty if that is unknown.

    Persons who were called or visited before the first version count as having it. Return None for them until it is
    confirmed.
    """
    if message.version or message.paper:
        return standing.held(message.version)
    if (first := standing.first) is None:
        return None
    account = PublicExplanation.of(first)
    if CAUSE_OWED in first.asked:
        is_untold = lacks_cause(message, first.facts[CAUSE].removesuffix(PRESUMED))
        return replace(account, cause="") if is_untold else account
    # They do not have a first version that the office decided to tell them of, or one that the upgrade made.
    if Audience.PERSONS in first.asked or (incident.predates_accounts and first == standing.rows[0]):
        return PublicExplanation()
    return account


def explanation_updates(
    incident: Incident,
    duties: Duties,
    log: MessageLog,
    standing: ExplanationStatus,
    account: PublicExplanation,
    asked: Collection[str],
) -> list[Update]:
    """Return the follow-ups needed for audiences whose last public explanation of the incident differs from `account`.

    An audience whose last message is not tied to a version of the explanation counts only if it is in `asked`, so that
    neither a software upgrade nor a call entered late creates a task. Changes that the legal duty to notify already
    covers are left out, and so are mere additions to a posted press release.
    """

    def news(message: Message | None, key: str) -> list[ChangedFact]:
        if message is None or not (message.version or key in asked):
            return []
        return differences(explanation_given(incident, message, standing) or account, account, key)

    updates = []
    # If everybody must be notified again, that legal duty is already a task, and only an exemption ends it.
    if duties.notice.groups.told or not duties.notice.is_open:
        behind = []
        for notice, size in log.last_notices():
            # The legal duty already counts the persons whom the added items concern.
            limited = [ITEMS] if duties.notice.groups.unaffected else []
            if changes := [change for change in news(notice, Audience.PERSONS) if change.label not in limited]:
                behind.append(Update(incident, Audience.PERSONS, changes, notice, StatementKind.NOTICE, persons=size))
        updates += [replace(first, persons=sum(update.persons for update in behind)) for first in behind[:1]]
    release = log.last_to(Audience.PRESS)
    if changes := news(release, Audience.PRESS):
        updates.append(Update(incident, Audience.PRESS, changes, release, StatementKind.PRESS_RELEASE))
    if standing.page and (changes := differences(PublicExplanation.of(standing.page), account, PUBLIC)):
        return [*updates, Update(incident, PUBLIC, changes)]  # correcting the page takes down an outdated release
    posted = next((message for message in reversed(log.messages) if message.is_posted), None)
    changes = [change for change in news(posted, POSTING) if not (posted and posted.version and only_adds(change))]
    if changes:
        updates.append(_posting_update(incident, changes, posted, log, standing))
    return updates


def _lost_posting(incident: Incident, log: MessageLog, standing: ExplanationStatus) -> Iterator[Update]:
    """Yield an `Update` if the incident's press releases were all taken off the public page but may still be needed.

    This applies if a substitute measure replaced notifying the affected persons, who may have been expected to read the
    release.
    """
    if (
        log.messages
        and not any(message.is_posted for message in log.messages)
        and substitute_notices.has_lost_posting(incident)
    ):
        change = ChangedFact(substitute_notices.LABEL, incident.substitute_measure, substitute_notices.TAKEN_DOWN)
        yield _posting_update(incident, [change], None, log, standing)


def _posting_update(
    incident: Incident,
    changes: Sequence[ChangedFact],
    posted: Message | None,
    log: MessageLog,
    standing: ExplanationStatus,
) -> Update:
    last = log.last_to(Audience.PRESS)
    to_post = last.paper if last and not last.is_posted and is_still_true(last, standing) else None
    kind = StatementKind.PRESS_RELEASE
    return Update(incident, Audience.PRESS, changes, posted, kind, is_posting=True, to_post=to_post)


def is_still_true(release: Message, standing: ExplanationStatus) -> bool:
    """Return whether the press release is still accurate, because the public explanation has only gained lines since.

    A release made without a version counts as accurate while the explanation has only one version. Return False if
    there is no explanation, or if changed facts may have made it untrue.
    """
    if standing.account is None or standing.may_be_untrue:
        return False
    if not release.version:
        return len(standing.rows) == 1
    return all(map(only_adds, differences(standing.held(release.version), standing.account, POSTING)))


def changes_since(report: Statement) -> list[ChangedFact]:
    """Return the facts that have changed since a report to the Commission was issued."""
    records = report.fact_records.select_related("incident__kind", "incident__partner")
    found = [
        row for record in records for row in compare(Snapshot.of_record(record), current_snapshot(record.incident))
    ]
    return [ChangedFact(change.label, change.before, change.after) for change in found]
