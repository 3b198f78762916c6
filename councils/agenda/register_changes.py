"""Words a list of register changes (異動一覧) as the text of a meeting paper."""

from collections.abc import Sequence
from datetime import date
from itertools import takewhile

from django.db.models import Q
from django.utils import timezone

from councils.agenda.agenda import fullwidth
from councils.minutes.confidentiality import closed_proposals
from nerima_core.common.wareki import format_date
from nerima_core.history.conflicts import Difference
from nerima_core.organization.models import User
from nerima_core.printing.prose.paste_cleanup import BAR
from registry.activities.models.custom_fields import defined_fields
from registry.file_register.duties import judged, with_facts
from registry.file_register.models import PersonalFileVersion
from registry.file_register.publication import Outcome
from registry.records.proposals import late_filings
from registry.records.register.errata import excerpt
from registry.records.register_changes.descriptions import describe
from registry.records.register_changes.events import Change, Event
from registry.records.register_changes.registers import FILES, REGISTERS, RecordRegister, Register

_LEFT_OUT = "（記載省略）"
_OPENING = "までに台帳に入力された異動"


def paper_text(changes: Sequence[Change], conditions: Sequence[str], user: User) -> str:
    """Return a table for each kind of change, in the markup of `printing.prose`.

    A paper leaves the office, so it omits what the public register of files does not show, the records of closed
    sessions, the values of internal custom fields, and the words that a correction removed.
    """
    descriptions = describe(changes, user, is_outgoing=True)
    today = timezone.localdate()
    unnamed = _unpublished_files(changes, today)
    undescribed = unnamed | _files_with_version(~Q(withheld_parts=[]))
    internal = {field.label for field in defined_fields() if not field.is_public}
    closed = _records_of_closed_sessions()

    def table_row(change: Change) -> str:
        if (change.register, change.version.entry) in closed:
            # The department is left out too, as it is from the public agenda.
            return BAR.join([f"{_LEFT_OUT}（{change.register.label}）", format_date(change.day)])
        file = change.version.entry if change.register is FILES else None
        name = _LEFT_OUT if file in unnamed else change.version.name
        when = format_date(change.day) + (f"（{late_filings.MARK}）" if change.is_late else "")
        words = [_in_words(change, part, is_internal=part.label in internal) for part in descriptions[change]]
        words = [*_counterpart_lines(change, descriptions[change]), *words]
        # A line whose first cell is empty continues the row above.
        lines = [(f"{name}（{change.register.label}）", f"{when}、{change.holder.name}")]
        lines += [("", text) for text in ([_LEFT_OUT] if file in undescribed else words)]
        return "\n".join(BAR.join(" ".join(cell.replace(BAR, "／").split()) for cell in line) for line in lines)

    lines = [f"{format_date(today)}{_OPENING}（{len(changes):,}件）は、つぎのとおりです。"]
    lines += [f"・{text}" for text in conditions]
    groups = {event: [change for change in changes if change.event == event] for event in Event}
    for number, event in enumerate(filter(groups.get, Event), 1):
        lines.append(f"{fullwidth(number)}　{event.label}（{len(groups[event]):,}件）")
        lines.append(BAR.join(["名称（台帳）", "異動日、所管課および内容"]))
        lines += map(table_row, sorted(groups[event], key=lambda change: change.day))
    return "\n".join(lines)


def has_same_scope(text: str, other: str) -> bool:
    """Return whether two texts from `paper_text` have the same period and conditions.

    A period that runs up to the day of drafting, as the current fiscal year does, is the same on a later day.
    """
    day, conditions = _scope(text)
    other_day, other_conditions = _scope(other)
    if not (day and other_day):
        return False
    moved_on = [line.replace(f"から{day}まで", f"から{other_day}まで") for line in conditions]
    return other_conditions in (conditions, moved_on)


def _scope(text: str) -> tuple[str, list[str]]:
    """Return a paper's day of drafting and its lines of conditions. The day is "" for any other kind of paper."""
    first, *lines = text.splitlines() or [""]
    day, opening, _ = first.partition(_OPENING)
    return day if opening else "", list(takewhile(lambda line: line.startswith("・"), lines))


def _counterpart_lines(change: Change, differences: Sequence[Difference]) -> list[str]:
    """Return the line that names a record's other party, unless the row's own description does."""
    label = change.register.summary_label
    name = change.version.counterpart
    is_described = any((part.label, part.after) == (label, name) for part in differences)
    return [f"{label}：{name}"] if name and not is_described else []


def _records_of_closed_sessions() -> set[tuple[Register, int]]:
    """Return the register and key of each record of which any version was on the agenda of a closed session."""
    proposals = closed_proposals()
    return {
        (register, entry)
        for register in REGISTERS
        if isinstance(register, RecordRegister)
        for entry in register.rows.filter(proposal__in=proposals).values_list(register.identity, flat=True)
    }


def _unpublished_files(changes: Sequence[Change], day: date) -> set[int]:
    """Return the files that have no place in the public register on `day`, or that were ever kept out of it."""
    files = _files_with_version(Q(is_withheld=True) | ~Q(exclusions=[]))
    keys = {change.version.pk for change in changes if change.register is FILES}
    for version in with_facts(PersonalFileVersion.objects.filter(pk__in=keys), day):
        decision, _ = judged(version, day=day)
        is_published_until_counted = decision.outcome is Outcome.UNDECIDED and version.entry_register
        if not (decision.register or is_published_until_counted):
            files.add(version.file_id)
    return files


def _files_with_version(condition: Q) -> set[int]:
    versions = PersonalFileVersion.objects.filter(condition).exclude(valid_from=None)
    return set(versions.values_list("file", flat=True))


def _in_words(change: Change, difference: Difference, *, is_internal: bool) -> str:
    if is_internal or not (difference.before or difference.after):
        return difference.label
    before, after = excerpt(difference.before, difference.after)
    if change.event in (Event.NEW, Event.ENDED, Event.CORRECTED):
        return f"{difference.label}：{after or '（空欄）'}"
    return f"{difference.label}：{before or '（空欄）'} → {after or '（空欄）'}"
