"""会議要録の取込み: an existing 要録 becomes a meeting with its roster, agenda, papers, outcomes and utterances."""

import re
from collections import defaultdict

from django.core.exceptions import ValidationError
from django.db import transaction

from councils.agenda.presenter_matching import PresenterMatcher
from councils.agenda.services import agenda
from councils.keeping import MINUTES
from councils.meetings.services.attendance import call_members, name_ward_side, record_presence, take_chair
from councils.meetings.services.meetings import create_meeting
from councils.meetings.services.outcomes import record_outcome, take_vote
from councils.members.services.members import appoint
from councils.minutes.importing import Plan, plan_of
from councils.minutes.importing.datatypes import Name, ParsedAgendaItem, Severity, fold
from councils.minutes.importing.line_roles import Answers
from councils.minutes.importing.review import group_by_question
from councils.models import (
    AgendaItem,
    Answer,
    Appointment,
    Meeting,
    MeetingPaper,
    MeetingStatus,
    Member,
    Minutes,
    Result,
    Subject,
    Utterance,
)
from councils.papers.services import add_paper
from nerima_core.files import services as files
from nerima_core.files.models import StoredFile
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules

_LABELS = {"title": "標題・議題・職名", "text": "発言・資料の本文", "number": "番号"}  # fields of several models
_ON_DESK = "机上配布された資料"


class UnknownMembers(DomainError):
    """名簿にない委員: they are added only when that was asked for."""

    def __init__(self, names: list[Name]) -> None:
        words = "、".join(map(str, names))
        super().__init__(f"名簿にない委員がいます（{words}）。名簿に追加して取り込むか、先に名簿を修正してください。")


def keep_file(name: str, content: bytes, *, actor: Actor) -> StoredFile:
    """ファイルの受付: stored until it is confirmed. Raises what `plan_of` and the store refuse."""
    rules.require_action(actor, "import_minutes")
    plan_of(content)
    return files.store(name, content, actor=actor, purpose=MINUTES)


@transaction.atomic
def import_minutes(
    stored: StoredFile,
    *,
    actor: Actor,
    add_members: bool = False,
    source_note: str = "",
    answers: Answers | None = None,
    strict: bool = False,
) -> Minutes:
    """要録の取込み: all of it or nothing; the 要録 stands as 案 afterwards, its meeting as 終了.

    A file that the council decided on that day under that number is linked, and not decided again. The same file a
    second time gives the first 要録 back. A question that `answers` leaves open refuses it if its guess could store a
    wrong value, and with `strict` always. Raises DomainError, UnknownMembers and what `plan_of` raises.
    """
    rules.require_action(actor, "import_minutes")
    content = files.content_of(stored)
    if (there := Minutes.objects.filter(imported_from__digest=stored.digest).first()) is not None:
        return there
    plan = plan_of(content, answers)
    if refusals := plan.refusals + _unanswered(plan, strict=strict):
        raise DomainError("".join(refusals))
    return _write(plan, stored, actor=actor, add_members=add_members, source_note=source_note)


def refusals_of(plan: Plan, *, actor: Actor, add_members: bool = False, strict: bool = False) -> list[str]:
    """Why the import would be refused; empty if it would not. Nothing stays written.

    The import itself is run and rolled back, so that no rule of a meeting has to be repeated here.
    """
    return obstacles_of(plan, actor=actor, add_members=add_members) + _unanswered(plan, strict=strict)


def _unanswered(plan: Plan, *, strict: bool) -> list[str]:
    found = []
    for group in group_by_question(plan.questions(Severity.OPEN if strict else Severity.RISKY)):
        first, *more = group.doubts
        place = f"{first.line}行目" if first.line else first.column
        found.append(f"{place}{f'ほか{len(more)}件' if more else ''}：{first.question}")
    return found


def obstacles_of(plan: Plan, *, actor: Actor, add_members: bool = False) -> list[str]:
    """The refusals apart from the questions."""
    rules.require_action(actor, "import_minutes")
    if plan.refusals or plan.questions(Severity.MISSING):
        return plan.refusals
    found = [str(UnknownMembers(plan.unknown))] if plan.unknown and not add_members else []
    try:
        with transaction.atomic():
            _write(plan, None, actor=actor, add_members=True, source_note="")
            transaction.set_rollback(True)
    except DomainError as refusal:
        found.append(str(refusal))
    return found


def _write(plan: Plan, stored: StoredFile | None, *, actor: Actor, add_members: bool, source_note: str) -> Minutes:
    """`stored`: None in a dry run."""
    if plan.unknown and not add_members:
        raise UnknownMembers(plan.unknown)
    note = source_note or f"会議要録の取込み：{stored.name if stored else ''}"
    try:
        return _write_meeting(plan, stored, note, actor)
    except ValidationError as error:
        raise DomainError("".join(_in_words(error))) from error


def _in_words(error: ValidationError) -> list[str]:
    """There is no form whose fields would say what a message is about."""
    if not hasattr(error, "error_dict"):
        return error.messages
    models = (Member, MeetingPaper, AgendaItem, Utterance, Minutes, Meeting)
    labels = {field.name: field.verbose_name for model in models for field in model._meta.fields} | _LABELS
    return [
        f"{labels[name]}：{message}" if name in labels else message
        for name, messages in error.message_dict.items()
        for message in messages
    ]


def _write_meeting(plan: Plan, stored: StoredFile | None, note: str, actor: Actor) -> Minutes:
    text = plan.text
    reason = stored.name if stored else ""
    if corrections := plan.answers.corrections:
        reason += f"（取込み時に修正：{corrections}）"
    meeting = create_meeting(
        body=plan.body,
        term=plan.term,
        held_on=text.held_on,
        number=text.session,
        starts_at=text.starts_at,
        place=text.place,
        is_public=not text.closed_ground,
        closed_ground=text.closed_ground,
        actor=actor,
        source_note=note,
    )
    items = _write_agenda(plan, meeting, actor)
    _write_roster(plan, meeting, items, actor)
    meeting.status, meeting.ends_at = MeetingStatus.CLOSED, text.ends_at
    meeting.observers = _count(text.observers)
    meeting.store_as(actor, action="import_minutes", reason=reason)
    _write_outcomes(plan, meeting, items, actor)
    return _write_minutes(plan, meeting, items, stored, note, reason, actor)


def _write_agenda(plan: Plan, meeting: Meeting, actor: Actor) -> dict[int, AgendaItem]:
    """Blocks, items, 諮問 and papers; answers the items by their lines in the file."""
    said = fold("".join(said.text for said in plan.text.said))
    texts = {paper.item.line: paper for paper in plan.text.papers}
    items: dict[int, AgendaItem] = {}
    matcher = PresenterMatcher()
    for block in plan.text.blocks:
        row = agenda.add_block(meeting, kind=block.kind, heading=block.heading, actor=actor)
        for item in block.items:
            proposal = plan.proposals.get(item.consultation or 0)
            entry = agenda.add_item(
                row,
                title=item.title,
                subject=Subject.PROPOSAL if proposal else _subject_of(item),
                presenter=item.presenter,
                presenters=matcher.match(item.presenter, meeting.held_on, is_closed=False),
                proposal=proposal,
                actor=actor,
            )
            if item.consultation:
                agenda.give_number(entry, number=item.consultation, actor=actor)
            items[item.line] = entry
    numbered = [(one, item) for item in plan.text.items for one in item.papers]
    for (number, branch), item in sorted(numbered, key=lambda pair: pair[0]):
        is_first = (number, branch) == item.papers[0]
        paper, printed = (plan.papers.get(number), texts.get(item.line)) if is_first else (None, None)
        add_paper(
            items[item.line],
            number=number,
            branch=branch,
            title=item.title,
            paper=paper,
            text="" if paper or printed is None else printed.text,
            dated="" if paper or printed is None else printed.dated,
            senders="" if paper or printed is None else "\n".join(printed.senders),
            on_desk=f"{fold(_ON_DESK)}{number}" in said,
            is_ready=True,
            actor=actor,
        )
    return items


def _subject_of(item: ParsedAgendaItem) -> str:
    """What a report is about, by the words of its title."""
    words = {"監査": Subject.AUDIT, "紛失": Subject.INCIDENT, "漏えい": Subject.INCIDENT, "不適切": Subject.INCIDENT}
    words |= {"条例の一部": Subject.AMENDMENT, "保護評価": Subject.ASSESSMENT}
    return next((subject for word, subject in words.items() if word in item.title), Subject.FREE)


def _write_roster(plan: Plan, meeting: Meeting, items: dict[int, AgendaItem], actor: Actor) -> None:
    present = [seat or _seat(name, plan, actor) for name, seat in plan.present]
    absent = [seat or _seat(name, plan, actor) for name, seat in plan.absent]
    call_members(meeting, actor=actor)
    rows = {row.appointment_id: row for row in meeting.attendances.all()}
    for place, seat in enumerate([*present, *absent]):
        row = rows[seat.pk]
        row.position = place
        if seat in absent:
            row.answer = Answer.ABSENT
        record_presence(row, came=seat not in absent, actor=actor)
    for office, item in plan.findings.chairs:
        take_chair(meeting, office=office, from_item=items[item.line] if item else None, actor=actor)
    name_ward_side(meeting, list(dict.fromkeys(plan.text.ward_side)), actor=actor)


def _seat(name: Name, plan: Plan, actor: Actor) -> Appointment:
    """Without a term only the day itself is known; an open-ended seat would count in the quorum of every meeting."""
    day = None if plan.term else plan.text.held_on
    return appoint(
        plan.term,
        body=plan.body,
        surname=name.surname,
        given_name=name.given_name,
        distinction=name.distinction,
        starts_on=day,
        ends_on=day,
        actor=actor,
    )


def _write_outcomes(plan: Plan, meeting: Meeting, items: dict[int, AgendaItem], actor: Actor) -> None:
    for settled in plan.findings.settled:
        vote = None
        if settled.result != Result.REPORTED:
            vote = take_vote(
                meeting,
                method=settled.method,
                extent=settled.extent,
                in_favour=settled.in_favour,
                against=settled.against,
                actor=actor,
            )
        for item in settled.items:
            given = {"result": settled.result, "phrase": settled.phrase, "vote": vote}
            record_outcome(items[item.line], **given, settled_before=True, actor=actor)


def _write_minutes(
    plan: Plan,
    meeting: Meeting,
    items: dict[int, AgendaItem],
    stored: StoredFile | None,
    note: str,
    reason: str,
    actor: Actor,
) -> Minutes:
    text = plan.text
    minutes = Minutes(
        meeting=meeting,
        title=text.title,
        when=text.when,
        place=text.place,
        members=text.attendees,
        ward_side="、".join(text.ward_side),
        observers=text.observers,
        imported_from=stored,
        source_note=note,
    )
    minutes.store_as(actor, action="import_minutes", reason=reason)
    doubts: dict[int, list[str]] = defaultdict(list)
    for doubt in plan.doubts:
        doubts[doubt.line].append(f"{doubt.words[:80]}：{doubt.question}")
    for position, said in enumerate(text.said):
        subject = plan.findings.subjects.get(said.line)
        remarks = [remark for line in range(said.line, said.last_line + 1) for remark in doubts.get(line, ())]
        row = Utterance(
            minutes=minutes,
            position=position,
            speaker=said.speaker,
            text=said.text,
            item=items[subject.line] if subject else None,
            remark="".join(remarks)[:300],
        )
        if stored is None:  # the review page asks after every answer, and long minutes have thousands
            row.clean_fields(exclude=["minutes", "item"])
        else:
            row.store_as(actor, action="import_minutes", reason=reason)
    return minutes


def _count(words: str) -> int | None:
    """「1名」 → 1, 「なし」 → 0; None where no single number stands."""
    if fold(words) in ("なし", "無", "無し"):
        return 0
    found = re.fullmatch(r"([0-9]{1,4})[名人]?", fold(words))
    return int(found[1]) if found else None
