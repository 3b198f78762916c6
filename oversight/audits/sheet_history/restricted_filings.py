"""Collapses a filing that the reader may not open into one history step: its acceptance, with the accepted content."""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace

from django.db.models import Model

from nerima_core.organization.row_history import COUNCIL_STEPS
from oversight.audits.sheet_history.approvals import grants_abolition
from oversight.audits.sheet_history.replay import version_key
from oversight.audits.sheet_history.writes import Write


def without_restricted_filings(writes: Iterable[Write], readable: Collection[int]) -> list[Write]:
    """Return the writes without the drafts, returns and approvals of any version that is not `readable`."""
    shown: list[Write] = []
    held: dict[int, list[Write]] = {}  # writes held back until their version is accepted, by version id
    for write in writes:
        version = version_key(write)
        if version is None and held and not any(earlier.is_of_version for earlier in shown):
            version = next(iter(held))  # the entry so far exists only as its first draft
        if version is None or version in readable:
            shown.append(write)
        elif not write.is_of_version:
            held.get(version, shown).append(write)
        elif write.row.serializable_value("valid_from") is None:
            held.setdefault(version, []).append(write)
        elif any(grants_abolition(earlier, write) for filing in held.values() for earlier in filing):
            shown.append(replace(write, hides_filing=True))
        else:
            shown += _accepted(_without_council_reason(write), held.pop(version, []))
    return list(_relinked(shown))


def _without_council_reason(write: Write) -> Write:
    """Return the write with its reason blanked if it is a council step, because the session may have been closed."""
    return replace(write, reason="") if write.action in COUNCIL_STEPS else write


def _accepted(acceptance: Write, filing: Sequence[Write]) -> list[Write]:
    """Return the history write that accepted a version, and a copy of it for each related row written while drafting.

    The drafting writes in `filing` are hidden from the reader, so the acceptance appears to have written the last state
    of those rows, such as the forms that collect the data (帳票).
    """
    # An import, a transfer (移管) or a renewal (年度更新) drafts and accepts at once, so no approval is hidden.
    has_filing = any(not write.is_in_same_request(acceptance) for write in filing)
    acceptance = replace(acceptance, hides_filing=has_filing)
    parts = {write.row: write for write in filing if not write.is_of_version}
    return [
        acceptance,
        *(
            replace(acceptance, table=part.table, number=part.number, row=part.row, version_row=None)
            for part in parts.values()
        ),
    ]


def _relinked(writes: Iterable[Write]) -> Iterator[Write]:
    """Yield the writes with `before` set to the row's last visible state, since the actual previous state may be
    hidden.
    """
    last: dict[Model, Model] = {}
    for write in writes:
        yield replace(write, before=last.get(write.row))
        last[write.row] = write.row
