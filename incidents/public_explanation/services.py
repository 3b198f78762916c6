"""Services that confirm a new version of a public explanation, and record whether earlier audiences are
informed again.
"""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import NamedTuple

from django.core.exceptions import ValidationError
from django.db import transaction

from incidents.follow_up_notices.questions import Question, questions_about, still_owed
from incidents.models import AccountVersion, Incident, IncidentStatus, SecondaryDamage, StatementKind
from incidents.occurrence import format_month
from incidents.public_explanation.checks import TextWarning, explanation_warnings, omitted_items, texts_of
from incidents.public_explanation.facts import IncidentRows, entered_count_labels, facts_in, public_facts, source_of
from incidents.public_explanation.status import ExplanationStatus, explanation_status, stamp_of
from incidents.public_explanation.versions import (
    INVESTIGATED,
    LABELS,
    PARTS,
    UNDER_INVESTIGATION,
    PublicExplanation,
    required_parts,
)
from incidents.statements.staff_names import NamesStaff, staff_names
from nerima_core.history.errors import StalePage
from nerima_core.history.write_context import Actor
from nerima_core.organization.locks import lock_and_authorize

ACTION = "confirm_account"
_REACHABLE = re.compile(r"(?:\d[-‐−－ー()（） ]{0,2}){10}|電話\D{0,4}\d")


class Answer(NamedTuple):
    """The office's decision whether to tell an earlier audience that an incident's public explanation has changed.

    `reason` says why not. `is_by_rule` marks a "no" that the page states as its rule, and that needs no reason.
    """

    tells: bool
    reason: str = ""
    is_by_rule: bool = False


@dataclass(frozen=True)
class ExplanationInput:
    """The privacy office's input for a new version of an incident's public explanation.

    parts     the texts, by name; one that is missing stays unchanged
    damage    whether the leak caused further harm: a SecondaryDamage or INVESTIGATED, used if the incident has no value
    purposes  the kinds of document whose texts are required
    checked   the keys of the warnings that the office has confirmed
    answers   whether to tell each earlier audience of the change, by audience key
    seen      the `stamp_of` value that the page showed, if the input came from a page
    """

    parts: Mapping[str, str]
    count_labels: Mapping[str, str] = field(default_factory=dict)
    damage: str = ""
    purposes: Sequence[str] = ()
    checked: Collection[str] = ()
    answers: Mapping[str, Answer] = field(default_factory=dict)
    seen: str = ""


def version_from(wording: ExplanationInput, source: IncidentRows, standing: ExplanationStatus) -> AccountVersion:
    """Build the unsaved version of the public explanation that confirming `wording` would store."""
    last = standing.last or AccountVersion()
    labels = {**last.count_labels, **wording.count_labels}
    labels = {word: labels[word] for word in entered_count_labels(source.counts) if labels.get(word)}
    shown = public_facts(source, labels)
    incident = source.incident
    if incident.is_all_clear:
        shown["is_harmless"] = True
    shown["damage"] = shown["damage"] or wording.damage or (INVESTIGATED if is_investigated(incident, last) else "")
    parts = {name: wording.parts.get(name, getattr(last, name)) for name in PARTS}
    return AccountVersion(incident=source.incident, count_labels=labels, facts=facts_in(source), shown=shown, **parts)


def is_investigated(incident: Incident, last: AccountVersion | None) -> bool:
    """Return whether further harm from the incident (二次被害) counts as "under investigation" (調査中) without asking.

    The user is asked again if the finding that nothing leaked was made or withdrawn since the `last` explanation.
    """
    if last and last.shown.get("damage") == INVESTIGATED:
        return bool(last.shown.get("is_harmless")) == incident.is_all_clear
    return incident.is_investigated("secondary_damage") and not incident.is_all_clear


@transaction.atomic
def confirm_account(incident: Incident, *, wording: ExplanationInput, on: date, actor: Actor) -> AccountVersion:
    """Save and return a new version of the incident's public explanation.

    If no text or fact has changed and no outdated text was confirmed, return the last version instead. Raises
    StalePage, and ValidationError keyed by form field name.
    """
    incident = lock_and_authorize(incident, actor, ACTION)
    source = source_of(incident)
    standing = explanation_status(incident)
    if wording.seen and wording.seen != stamp_of(source, standing):
        raise StalePage
    if wording.damage in SecondaryDamage.values and not incident.secondary_damage:
        incident.secondary_damage = wording.damage
    version = version_from(wording, source, standing)
    account = PublicExplanation.of(version)
    doubts = explanation_warnings(account, source, standing)
    questions = questions_about(incident, account, standing, on)
    faults = _part_errors(account, wording, standing) | _answer_errors(questions, wording.answers)
    faults |= _warning_errors([doubt for doubt in doubts if doubt.key not in wording.checked])
    if faults:
        raise ValidationError(faults)

    last = standing.version or AccountVersion()
    month = last.shown.get("state_month") if version.state == last.state else format_month(on)
    if version.state and month:
        version.shown["state_month"] = month
    version.ticked_parts = [doubt.part for doubt in doubts if doubt.part]
    is_same = all(getattr(version, name) == getattr(last, name) for name in (*PARTS, "facts", "shown"))
    if is_same and not version.ticked_parts:
        return last
    version.no_names = [*last.no_names, *(doubt.key for doubt in doubts if doubt.is_name)]
    asked = [question.update.key for question in questions]
    version.asked = sorted({*last.asked, *asked, *still_owed(incident, standing, on)})
    version.number = 1 + sum(row.number is not None for row in standing.rows)
    version.store_as(actor, action=ACTION, confirmed_on=on)
    _store_answers(incident, questions, wording.answers, actor)
    return version


@transaction.atomic
def confirm_accounts(
    wordings: Mapping[Incident, ExplanationInput], *, on: date, actor: Actor
) -> dict[Incident, ValidationError]:
    """Confirm the public explanations of all the incidents or none, and return the errors by incident.

    Raises StalePage.
    """
    refusals = {}
    for incident in sorted(wordings, key=lambda incident: incident.pk):
        try:
            confirm_account(incident, wording=wordings[incident], on=on, actor=actor)
        except ValidationError as refusal:
            refusals[incident] = refusal
    if refusals:
        transaction.set_rollback(True)
    return refusals


def put_on_page(version: AccountVersion, *, actor: Actor, action: str) -> None:
    """Make `version` the public explanation that the public page shows, as part of a publication or correction."""
    for shown in AccountVersion.objects.filter(incident=version.incident_id, is_on_page=True).exclude(pk=version.pk):
        shown.store_as(actor, action=action, is_on_page=False)
    if not version.is_on_page:
        version.store_as(actor, action=action, is_on_page=True)


def _part_errors(account: PublicExplanation, wording: ExplanationInput, standing: ExplanationStatus) -> dict[str, str]:
    faults = {name: f"{LABELS[name]}を入力してください。" for name in account.empty_parts(*wording.purposes)}
    if StatementKind.NOTICE in wording.purposes and not account.damage:
        faults["damage"] = "本人への通知には、二次被害の記載が必要です。分からない場合は「調査中」を選択してください。"
    if "contact" in required_parts(wording.purposes, "") and not _REACHABLE.search(account.contact):
        faults["contact"] = "問合せ先に、電話番号を入力してください。"
    if omitted := omitted_items(account, standing):
        faults["data_items"] = f"追加された項目（{'、'.join(omitted)}）を記載してください。"
    places = {f"「{label}」": name for name, label in LABELS.items()}
    named = [found for found in staff_names(texts_of(account)) if not found.word]
    for place in dict.fromkeys(found.place for found in named):
        faults[places.get(place, "__all__")] = str(NamesStaff(found for found in named if found.place == place))
    return faults


def _warning_errors(unticked: Sequence[TextWarning]) -> dict[str, str]:
    faults = {}
    for doubt in unticked:
        state = f"「{UNDER_INVESTIGATION}」のままです" if doubt.key.startswith("open:") else "、事実が変わる前の文です"
        subject = f"「{LABELS[doubt.part]}」は{state}" if doubt.part else "確認が必要な語があります"
        faults[checkbox_name(doubt.part)] = f"{subject}。文を改めるか、このままでよい場合はチェックを入れてください。"
    return faults


def checkbox_name(part: str) -> str:
    """Return the name of the checkbox that confirms a possibly outdated text (`part`) of an incident's explanation.

    An empty `part` gives the checkbox for all other warnings.
    """
    return f"checked_{part}" if part else "checked"


def _answer_errors(questions: Sequence[Question], answers: Mapping[str, Answer]) -> dict[str, str]:
    faults = {}
    for question in questions:
        key = question.update.key
        labels = "、".join(change.label for change in question.update.changes)
        if key not in answers:
            faults[f"tells_{key}"] = f"伝えた内容と異なる点があります（{labels}）。改めて伝えるかを選択してください。"
        elif question.needs_reason and not (
            answers[key].tells or answers[key].is_by_rule or answers[key].reason.strip()
        ):
            faults[f"reason_{key}"] = f"改めて伝えない理由を入力してください（異なる点：{labels}）。"
    return faults


def _store_answers(
    incident: Incident, questions: Sequence[Question], answers: Mapping[str, Answer], actor: Actor
) -> None:
    """Store on the incident a waiver, with any reason given, for each audience that will not be told of the change.

    The stored waiver of an audience that will be told is cleared, so that it gets a task. The incident's lock is
    bumped, so that anyone editing it sees the change.
    """
    waivers = dict(incident.waived_updates or {})
    reasons = []
    for update in (question.update for question in questions):
        answer = answers[update.key]
        if answer.tells:
            waivers.pop(update.key, None)
            incident.owes_updates |= incident.status == IncidentStatus.CLOSED
        else:
            reason = answer.reason.strip()
            waivers[update.key] = {"reason": reason, "values": update.values}
            reasons += [f"{update.title}を行わない理由：{reason}"] if reason else []
    incident.check_lock(incident.lock)
    incident.store_as(actor, action=ACTION, reason="\n".join(reasons), waived_updates=waivers or None)
