"""The form of a paper at the desk. Only a button saves; the preview is of unsaved rows."""

from collections.abc import Mapping
from copy import copy
from dataclasses import replace
from typing import Any, cast
from uuid import UUID

from incidents.models import Counted, Quantity, Statement, StatementSection, Strand
from incidents.models.quantities import count_words
from incidents.statements.checks import drafted_from, finished_page, has_letterhead, sections_to_edit, wording_of
from incidents.statements.choices import Choices, previewed
from incidents.statements.completeness import missing_parts
from incidents.statements.completion import (
    EVENTS,
    MEASURES,
    columns_of,
    event_lines,
    measure_lines,
    typed_facts,
    write_statement,
)
from incidents.statements.facts import facts_of
from incidents.statements.forms import CompleteStatementForm
from incidents.statements.joint_releases import incidents_of
from incidents.statements.merging import refreshed
from incidents.statements.views import CompleteStatementView
from incidents.timeline.printed_rows import Entry, in_order
from nerima_core.dispatches.steps import SUBMIT

_HAS_GAPS = "決裁依頼には、全ての項目の入力が必要です。途中で保存するときは、「保存して確認」を押してください。"


class WritePaper(CompleteStatementView):
    """For a draft, or for one that is not saved yet and then takes `token`."""

    token: UUID

    def validate(self, form: CompleteStatementForm) -> bool:
        """A paper that is submitted with gaps is refused whole, so that each is named beside its field."""
        if form.is_valid() and SUBMIT in self.request.POST:
            row, sections = completed(self.object, form.arguments())
            row.pk = None  # as for a new paper, saving adds the sections that its layout has gained
            for part in missing_parts(row, sections, has_letterhead=has_letterhead(row)):
                names = [name for name in (part.field.removeprefix("text_"), part.field) if name in form.fields]
                form.add_error(names[0] if names else None, f"{part.label}：{part.words}。")
            if form.errors:
                form.add_error(None, _HAS_GAPS)
        return form.is_valid()

    def perform(self, form: CompleteStatementForm) -> Statement:
        if self.object.pk:
            return cast(Statement, super().perform(form))
        return write_statement(self.object, token=self.token, on=self.today, actor=self.user, **form.arguments())

    def page_context(self, form: CompleteStatementForm) -> dict[str, Any]:
        form.is_valid()
        typed = form.arguments() if form.is_bound else {"texts": form.proposed}
        fragment = finished_page(*completed(self.object, typed))
        return {"statement": self.object, "fragment": fragment, "standing": self.standing}


def completed(statement: Statement, typed: Mapping[str, Any]) -> tuple[Statement, list[StatementSection]]:
    """Unsaved copies of the paper and its sections, as `complete_statement` would leave them with `typed`."""
    row, texts, damage = copy(statement), typed.get("texts", {}), typed.get("secondary_damage", "")
    for name in typed.keys() & {"number", "seal", "issuer"}:
        setattr(row, name, typed[name])
    days, incident = typed.get("follow_ups", {}), copy(statement.incident)
    told = {key: text for key, text in typed_facts(statement, texts, damage).items() if not days.get(key)}
    for name, value in {**typed.get("values", {}), **columns_of(told, damage)}.items():
        setattr(incident, name, value)
    row.incident = incident
    facts, *others = (facts_of(one, row.paper_day) for one in incidents_of(statement))
    lines = [*typed.get("events", ()), *(one for key in EVENTS for one in event_lines(told.get(key, ""), incident))]
    course = in_order([*facts.strands[Strand.COURSE], *(Entry(*line) for line in lines)])
    typed_measures = [line for key in MEASURES for line in measure_lines(told.get(key, ""))]
    measures = [*facts.measures, *typed_measures]
    facts = replace(facts, incident=incident, strands=facts.strands | {Strand.COURSE: course}, measures=measures)
    if typed.get("measures_done_on"):
        facts = replace(facts, done_measures=[*facts.done_measures, *typed_measures])
    if due_on := typed.get("measures_due_on"):
        facts = replace(facts, measure_days={**facts.measure_days, **dict.fromkeys(typed_measures, due_on)})
    if counts := typed.get("counts"):
        affected = [Quantity(**figure._asdict()) for figure in counts.affected]
        handled = [Quantity(**figure._asdict()) for figure in counts.handled]
        figures: dict[str, list[str]] = {Counted.AFFECTED: count_words(affected), Counted.HANDLED: count_words(handled)}
        facts = replace(facts, counts=affected, figures=figures)
        told["persons"] = ""
    all_facts = previewed(row, [facts, *others], typed.get("choices", Choices()))
    now = {section.key: section.text for section in drafted_from(all_facts, row, wording_of(row))}
    sections = [copy(one) for one in sections_to_edit(statement)]
    for section in sections:
        key = section.key
        follow_up_on = days.get(key, section.follow_up_on)
        section.text = section.text_with(texts.get(key, section.text), follow_up_on)
        section.follow_up_on = follow_up_on
        if now.get(key, section.drafted) != section.drafted:
            section.text = now[key] if key in told else refreshed(section, now[key])
    return row, sections
