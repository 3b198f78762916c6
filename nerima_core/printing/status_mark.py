"""The mark on the printed sheet of a version that is not in force."""

from datetime import date

from nerima_core.common.wareki import format_date
from nerima_core.history.versions import VersionModel


def mark(version: VersionModel, day: date, state: str) -> str:
    """Return the "not in force" mark for a version's printed sheet, or "" if the version is in force on `day`.

    `state` is the reason shown for a version that has no period in force at all. If the version was cancelled
    (取りやめ), the cancellation's label is shown instead.
    """
    if call_off := version.call_off:
        state = call_off.label
    if version.valid_from is None or version.valid_from == version.valid_to:
        return f"効力なし（{state}）"
    if day < version.valid_from:
        return f"効力発生前（{format_date(version.valid_from)}から有効）"
    last = version.last_day
    return f"失効（{format_date(last)}まで有効）" if last and last < day else ""
