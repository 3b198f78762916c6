"""Words a list of register changes (異動一覧) as the text of a meeting paper."""

from collections.abc import Sequence

from django.db.models import Q

from councils.agenda.agenda import fullwidth
from nerima_core.common.wareki import format_date
from nerima_core.history.conflicts import Difference
from nerima_core.organization.models import User
from nerima_core.printing.prose.paste_cleanup import BAR
from registry.activities.models.custom_fields import defined_fields
from registry.file_register.models import PersonalFileVersion
from registry.records.proposals import late_filings
from registry.records.register.errata import excerpt
from registry.records.register_changes.descriptions import describe
from registry.records.register_changes.events import Change, Event
from registry.records.register_changes.registers import FILES

_LEFT_OUT = "（記載省略）"
_SECRET_EXCLUSIONS = {"national_interest", "criminal_investigation"}  # 法第74条第2項第1号・第2号


def paper_text(changes: Sequence[Change], conditions: Sequence[str], user: User) -> str:
    """Return a table for each kind of change, in the markup of `printing.prose`.

    A paper leaves the office, so it omits what the public register withholds (法第75条第3項) or exempts for
    secrecy, the values of internal custom fields, and the words that a correction removed.
    """
    descriptions = describe(changes, user, is_outgoing=True)
    unpublished = Q(is_withheld=True) | ~Q(withheld_parts=[]) | ~Q(exclusions=[])
    versions = PersonalFileVersion.objects.filter(unpublished).exclude(valid_from=None)
    rows = list(versions.values_list("file", "is_withheld", "withheld_parts", "exclusions"))
    unnamed = {file for file, is_whole, _, exclusions in rows if is_whole or _SECRET_EXCLUSIONS & {*exclusions}}
    undescribed = unnamed | {file for file, _, parts, _ in rows if parts}
    internal = {field.label for field in defined_fields() if not field.is_public}

    def table_row(change: Change) -> str:
        file = change.version.entry if change.register is FILES else None
        name = _LEFT_OUT if file in unnamed else change.version.name
        when = format_date(change.day) + (f"（{late_filings.MARK}）" if change.is_late else "")
        words = [_in_words(change, part, is_internal=part.label in internal) for part in descriptions[change]]
        # A line whose first cell is empty continues the row above.
        lines = [(f"{name}（{change.register.label}）", f"{when}、{change.holder.name}")]
        lines += [("", text) for text in ([_LEFT_OUT] if file in undescribed else words)]
        return "\n".join(BAR.join(" ".join(cell.replace(BAR, "／").split()) for cell in line) for line in lines)

    lines = [f"台帳の異動（{len(changes):,}件）は、つぎのとおりです。", *(f"・{text}" for text in conditions)]
    groups = {event: [change for change in changes if change.event == event] for event in Event}
    for number, event in enumerate(filter(groups.get, Event), 1):
        lines.append(f"{fullwidth(number)}　{event.label}（{len(groups[event]):,}件）")
        lines.append(BAR.join(["名称（台帳）", "異動日、所管課および内容"]))
        lines += map(table_row, sorted(groups[event], key=lambda change: change.day))
    return "\n".join(lines)


def _in_words(change: Change, difference: Difference, *, is_internal: bool) -> str:
    if is_internal or not (difference.before or difference.after):
        return difference.label
    before, after = excerpt(difference.before, difference.after)
    if change.event in (Event.NEW, Event.ENDED, Event.CORRECTED):
        return f"{difference.label}：{after or '（空欄）'}"
    return f"{difference.label}：{before or '（空欄）'} → {after or '（空欄）'}"
