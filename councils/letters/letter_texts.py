"""Generates a council letter's text from the agenda, the result and the roster, so that nothing is entered twice."""

from datetime import date
from typing import TYPE_CHECKING, TypedDict

from django.db.models import Q
from django.utils import timezone

from councils.agenda.presenters import presenters_of, presenting_departments
from councils.letters import queries
from councils.models import AgendaItem, Body, Consultation, CouncilLetter, LetterKind, Office, OfficeHolding, Outcome
from incidents.statements.text_merge import merge_text
from nerima_core.common.request_cache import request_cached
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import Dispatch
from nerima_core.history.fact_snapshots import Fact, Snapshot
from nerima_core.organization.models import Department
from nerima_core.organization.municipality import organ_name, signature
from nerima_core.printing import sheets

if TYPE_CHECKING:
    from django_stubs_ext import WithAnnotations

# The sections printed below the heading 記, in this order.
SECTIONS: dict[str, tuple[str, ...]] = {
    LetterKind.CONSULTATION: ("question", "reasons", "ground", "presenter"),
    LetterKind.OPINION: ("conclusion", "conditions", "opinion", "reasons", "dissent", "course"),
}
_PROSE = {"question", "conclusion", "conditions", "opinion", "dissent", "ground", "course"}


def departments_of(item: AgendaItem) -> list[Department]:
    """Return the department that owns the agenda item's proposal or, without a proposal, those that
    present the item.
    """
    if item.proposal is not None:
        return [item.proposal.owner]
    return presenting_departments(presenters_of(item), item.meeting.held_on)


@request_cached
def issued_consultation_letter(consultation: int | None) -> CouncilLetter | None:
    """Return the consultation's issued consultation letter (諮問書) that is in force, or None."""
    return CouncilLetter.objects.in_force().filter(Q(consultation=consultation), kind=LetterKind.CONSULTATION).last()


def proposed_organ(item: AgendaItem) -> Department | None:
    """Return the authority (実施機関) to name by default in a council agenda item's letter. None means the mayor.

    It is the one in the issued consultation letter (諮問書), or else the one to which all the item's departments
    belong. If they belong to several, it is None.
    """
    request = issued_consultation_letter(item.consultation_id)
    if request is not None:
        return request.organ
    organs = {department.lineage[-1] for department in departments_of(item)}
    if len(organs) != 1:
        return None
    organ = organs.pop()
    return None if organ_name(organ) == organ_name() else organ


@request_cached
def chair_of(body: Body, day: date) -> str:
    """Return the title and name of the body's chair (会長) on `day`, or only the title if the roster names none."""
    holdings = OfficeHolding.objects.as_of(day).filter(office=Office.CHAIR, appointment__member__body=body)
    holding = holdings.select_related("appointment__member").last()
    if holding is None:
        return str(Office.CHAIR.label)
    member = holding.appointment.member.named_on(day)
    return f"{Office.CHAIR.label}　{member.surname} {member.given_name}".strip()


def source_item(letter: CouncilLetter) -> AgendaItem | None:
    """Return the agenda item from which a council letter would be generated now, or None if there is none.

    It is the consultation's (諮問) latest item; for a written opinion (答申書), the latest one that was decided.
    """
    return _last_item(letter.consultation, is_decided=letter.is_opinion)


@request_cached
def _last_item(consultation: Consultation, *, is_decided: bool) -> AgendaItem | None:
    items = queries.items_of(consultation)
    if is_decided:
        items = items.filter(pk__in=queries.decisions().values("item"))
    return items.last()


def facts_of(letter: CouncilLetter) -> list[Fact]:
    """Return what a council letter's fields, such as addressee and title, would say if generated from current data.

    Each Fact is named after the field that it fills.
    """
    item = source_item(letter) or letter.item
    consultation = letter.consultation
    day = max(letter.paper_day, timezone.localdate())
    chair = [consultation.body.name, chair_of(consultation.body, day)]
    head = signature(letter.organ, day)
    title = item.asked_title
    if letter.is_opinion:
        words = {"addressee": head, "sender": "　".join(chair), "title": title, **_opinion_words(letter, item)}
    else:
        question = with_plain_breaks(item.point) or title
        words = {"addressee": "\n".join(chair), "sender": head, "title": title, "question": question}
        words |= {"ground": consultation.ground, "presenter": item.presenter}
    words["consultation_number"] = str(consultation.number)
    labels = {field.name: str(field.verbose_name) for field in CouncilLetter._meta.fields}
    return [Fact(name, labels[name], text) for name, text in words.items()]


def fill(letter: CouncilLetter, made_from: Snapshot) -> None:
    """Regenerate the fields of a council letter whose source data has changed since it was drafted. Does not save.

    `made_from` has the generated values from that time. A user's edits are kept in the prose sections, but overwritten
    in other changed fields, such as the title.
    """
    letter.item = source_item(letter) or letter.item
    for fact in facts_of(letter):
        if fact.name not in made_from:
            setattr(letter, fact.name, fact.value)
            continue
        _, drafted = made_from[fact.name]
        if drafted == fact.value:
            continue
        if fact.name in _PROSE:
            setattr(letter, fact.name, merge_text(drafted, getattr(letter, fact.name), fact.value))
        else:
            setattr(letter, fact.name, fact.value)


class _Resolution(TypedDict):
    resolution: str


@request_cached
def _decision_on(item: AgendaItem) -> WithAnnotations[Outcome, _Resolution] | None:
    return queries.decisions().filter(item=item).select_related("item").first()


def _opinion_words(letter: CouncilLetter, item: AgendaItem) -> dict[str, str]:
    outcome = _decision_on(item)
    if outcome is None:
        return {"resolution": ""}
    words = {
        "resolution": outcome.resolution,
        "conclusion": _conclusion(letter, outcome),
        "conditions": with_plain_breaks(outcome.conditions),
        "opinion": with_plain_breaks(outcome.opinion),
        "dissent": with_plain_breaks(outcome.dissent),
        "citation": "",
    }
    events = []
    request = issued_consultation_letter(letter.consultation_id)
    if request is not None:
        words["title"] = request.title
        words["citation"] = Dispatch.objects.of(request.PAPER_KIND, request.pk).get().citation
        corrected = queries.replaced().filter(consultation=request.consultation_id, kind=request.kind)
        asked_on = min([request.paper_day, *corrected.values_list("paper_day", flat=True)])
        events.append(f"{format_date(asked_on)}　諮問")
        # Quote the question, because the consultation letter (諮問書) is never published. A draft that an attached PDF
        # replaced was never asked.
        if request.upload_id is None and request.question != request.title and not item.point:
            events.append(f"諮問事項：{with_plain_breaks(request.question)}")
    for heard in queries.items_of(letter.consultation).filter(outcome__is_undone=False):
        result = heard.outcome.label
        if heard.meeting.lacked_quorum and heard != item:
            result = "流会"
        events.append(f"{format_date(heard.outcome.decided_on)}　{heard.meeting}（{result}）")
    return words | {"course": "\n".join(events)}


def _conclusion(letter: CouncilLetter, outcome: Outcome) -> str:
    """Return the conclusion of the council's written opinion (答申書): a sentence that states the result.

    It quotes the question if the agenda item has an issue to discuss (論点), and otherwise is the layout's standard
    sentence. The result's wording for the minutes follows, unless it only names the result.
    """
    layout = sheets.layout_for(sheets.get(letter.sheet_code), letter, today=letter.paper_day)
    sentence = str(layout.wording["phrases"][outcome.result])
    if outcome.item.point:
        request = issued_consultation_letter(letter.consultation_id)
        question = request.question if request and not request.upload_id else outcome.item.point
        sentence = f"諮問のあった「{''.join(question.splitlines())}」については、{outcome.label}ものと認めます。"
    if outcome.phrase == outcome.label:
        return sentence
    return f"{sentence}\n{outcome.phrase}"


def with_plain_breaks(text: str) -> str:
    """Return the text with its line breaks normalized to LF, since browsers send CRLF."""
    return "\n".join(text.splitlines())
