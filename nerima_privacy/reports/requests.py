"""開示等請求 in the yearly report as data: the keys `requests`, `days` and `checks` (docs/annual-report.md)."""

from typing import Any

from disclosures.kinds import RequestKind
from disclosures.models import OutcomeKind
from disclosures.statistics.checks import checks
from disclosures.statistics.counting import Split
from disclosures.statistics.tables import Figures

_KEYS = {OutcomeKind.DECLINED.value: "refused"}  # 応じられない; the others have the keys of their codes


def request_figures(found: Figures | None) -> dict[str, Any]:
    """The three keys; None, and no check, where no request of the year is registered."""
    if found is None:
        return {"requests": None, "days": None, "checks": []}
    days = {row.code: row.count for row in found.days}
    return {
        "requests": {
            "requesters": _split(found.requesters),
            "requests": _split(found.requests),
            "outcomes": _outcomes(found),
        },
        "days": days | {"total": sum(days.values())} if days else None,
        "checks": [{"rule": check.released_rule, "holds": check.holds} for check in checks(found)],
    }


def request_totals(requesters: int | None, requests: int | None) -> dict[str, Any] | None:
    """`requests` of a year of which no more than the totals is known."""
    if requesters is None and requests is None:
        return None
    unknown = {"residents": None, "others": None}
    return {"requesters": unknown | {"total": requesters}, "requests": unknown | {"total": requests}, "outcomes": None}


def _split(split: Split) -> dict[str, int]:
    return {"residents": split.residents, "others": split.others, "total": split.total}


def _outcomes(found: Figures) -> dict[str, Any]:
    """Each kind of request; None for one that the year's regime does not know."""
    known = {group.kind: {_KEYS.get(row.code, row.code): row.count for row in group.rows} for group in found.groups}
    return {kind.value: known.get(kind) for kind in RequestKind} | {"total": found.handled}
