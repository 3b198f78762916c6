"""Saves a page of the interview through the editor's service."""

from collections.abc import Mapping, Sequence
from copy import copy
from uuid import UUID

from django.db import transaction
from django.db.models import TextField

from history.writing import Actor
from records.interview.script import Question, pages_of
from records.interview.steps import follows
from records.models import PaperSection, Proposal, RecordVersion
from records.planning.procedures import Plan
from records.planning.services.planning import start_proposal
from records.proposals.services import drafting
from records.proposals.services.locks import lock_proposal
from records.sheets.carrying import said_on

Answers = Mapping[Question, list[str]]


@transaction.atomic
def start_interview(plan: Plan, *, title: str, purpose: str, token: UUID, actor: Actor) -> Proposal:
    """The draft, with the answers of its first page. The same `token` again gives it back as it is."""
    proposal = start_proposal(plan, title=title, token=token, actor=actor)
    for first in [one for one in proposal.records()[:1] if not one.lock]:
        asked = pages_of(first)[0].questions
        answer_questions(first, questions=asked, values={"purpose": purpose}, answers={}, lock=0, actor=actor)
    return proposal


@transaction.atomic
def answer_questions(
    record: RecordVersion,
    *,
    questions: Sequence[Question],
    values: Mapping[str, object],
    answers: Answers,
    lock: int,
    actor: Actor,
) -> list[str]:
    """Save fields and choices, also on the later sheets that share a question. Raises what `edit_record` does.

    Returns the labels of the changed choices whose former sentence may remain: reworded by hand, or in a 資料.
    """
    records = lock_proposal(record.proposal).records()
    before = next((one for one in records if one == record), record)
    later = [one for one in records if one.position > before.position]
    sharing = [(one, [question for question in questions if follows(one, before, question)]) for one in later]
    saved = _save(before, values, answers, lock, actor)
    for other, shared in sharing:
        names = [name for one in shared for name in one.names(other)]
        if type(other) is type(before):  # a text that was equal stays equal when it is reworded
            texts = filter(None, (one.target(other) for one in shared))
            names += [name for name in texts if getattr(other, name) == getattr(before, name)]
        carried = {name: said_on(saved, other, name) for name in names}
        chosen = {one: answers[one] for one in shared if one in answers}
        _save(other, {name: value for name, value in carried.items() if value is not None}, chosen, other.lock, actor)
    return [one.label for one, answer in answers.items() if _leaves_sentence(before, one, answer)]


def _save(
    record: RecordVersion, values: Mapping[str, object], answers: Answers, lock: int, actor: Actor
) -> RecordVersion:
    values = dict(values)
    for question, answer in answers.items():
        if (name := question.target(record)) and answer != question.answer(record):
            text = str(values.get(name, getattr(record, name)))
            takes_lines = isinstance(record._meta.get_field(name), TextField)
            old, new = question.sentences(question.answer(record)), question.sentences(answer)
            values[name] = _rewritten(text, old, new) if takes_lines or not new else "、".join(new)
    saved = drafting.edit_record(copy(record), values=values, lock=lock, actor=actor)
    stored = saved.answers | {question.label: answer for question, answer in answers.items()}
    stored = {label: answer for label, answer in stored.items() if answer}
    if stored != saved.answers:
        saved.answers, saved.lock = stored, saved.lock + 1
        saved.save_as(actor, action="edit_record")
    return saved


def _rewritten(text: str, old: Sequence[str], new: Sequence[str]) -> str:
    """The new sentences in the place of the old, one a line; every other line stays."""
    lines = text.splitlines()
    at = next((number for number, line in enumerate(lines) if line in old), len(lines))
    kept = [line for line in lines if line in new or line not in old]
    return "\n".join([*kept[:at], *(one for one in new if one not in kept and one not in old), *kept[at:]])


def _leaves_sentence(record: RecordVersion, question: Question, answer: Sequence[str]) -> bool:
    dropped = {*question.sentences(question.answer(record))} - {*question.sentences(answer)}
    if not (dropped and (name := question.target(record))):
        return False
    sections = PaperSection.objects.filter(paper__in=record.proposal.papers.in_use())
    is_reworded = not dropped <= {*getattr(record, name).splitlines()}
    return is_reworded or any(sections.filter(text__contains=one).exists() for one in dropped)
