"""What the public reads of an incident. It stays as it was published until the office publishes a correction."""

import re
import unicodedata
from collections.abc import Iterable, Mapping
from typing import Any

from incidents import occurrence
from incidents.cases.figures import UNITS
from incidents.models import Counted, Incident, IncidentDepartment, Quantity
from incidents.models.choices import RECOVERED
from incidents.models.quantities import PERSONS, count_words, total_persons
from incidents.publication.wording import WITH_MY_NUMBER, public_cause, public_words
from nerima_core.common.wareki import PartialDate, Precision
from nerima_core.history.errors import DomainError
from nerima_core.history.facts import ChangedFact

LABELS = {
    "kind": "種別", "month": "発生日", "department": "所管", "actor": "発生元", "content": "内容",
    "figures": "件数・人数", "cause": "原因",
}  # fmt: skip
# Beside LABELS, `published_facts` may hold the former values of the facts whose change made the summary untrue.
_STATED = "stated"
_FIGURE = re.compile(rf"([0-9][0-9,]{{0,12}}) ?(?:{'|'.join(UNITS)})")


def facts_from(incident: Incident, shares: Iterable[IncidentDepartment], counts: Iterable[Quantity]) -> dict[str, str]:
    """The public items, by the keys of LABELS."""
    return {
        "kind": incident.kind.name,
        "month": _month_words(incident.occurred_on),
        "department": "、".join(share.name for share in shares),
        "actor": incident.actor_words,
        "content": public_words(incident),
        "figures": "、".join(count_words(counts)),
        "cause": public_cause(incident),
    }


def present_facts(incident: Incident) -> dict[str, str]:
    """What would be published now."""
    counts = incident.quantities.filter(is_removed=False, counted=Counted.AFFECTED)
    return facts_from(incident, incident.departments.filter(is_removed=False), counts)


def differences(before: Mapping[str, str], now: Mapping[str, str]) -> list[ChangedFact]:
    """Between two results of `present_facts`."""
    return [ChangedFact(label, before[key], now[key]) for key, label in LABELS.items() if before[key] != now[key]]


def keep_published(incident: Incident, before: dict[str, str]) -> None:
    """Whoever changes a published incident calls this with its `present_facts` before the change; unsaved."""
    published, now = incident.published_facts or before, present_facts(incident)
    incident.published_facts = published if differences(published, now) or _contradicts(incident, published) else None


def summary_facts(incident: Incident) -> dict[str, object]:
    """Return the facts that the public page has no line for, but that its summary may speak of."""
    return {"recovery": incident.recovery, "has_my_number": incident.has_my_number}


def doubtful_facts(before: Mapping[str, object], now: Mapping[str, object]) -> dict[str, object]:
    """Return those of two `summary_facts` whose change can make a summary untrue, with their former values."""
    doubtful = {}
    if now["recovery"] != before["recovery"] and now["recovery"] in RECOVERED:
        doubtful["recovery"] = before["recovery"]
    if before["has_my_number"] and now["has_my_number"] is False:
        doubtful["has_my_number"] = True
    return doubtful


def review_summary(incident: Incident, page: dict[str, str], before: Mapping[str, object], holds: bool) -> None:
    """Note whether the summary of a published incident still `holds` after an edit; unsaved.

    `page` and `before` are its `present_facts` and `summary_facts` before the edit.
    """
    doubtful = doubtful_facts(before, summary_facts(incident))
    if doubtful and not holds:
        published: Mapping[str, Any] = incident.published_facts or page
        incident.published_facts = {**published, _STATED: doubtful | published.get(_STATED, {})}
    elif _STATED in (incident.published_facts or {}):  # the edit may have been taken back
        keep_published(incident, page)


def is_summary_outdated(incident: Incident, now: Mapping[str, str]) -> bool:
    """An earlier release marked an outdated summary by keeping the published facts although none of them differed."""
    published = incident.published_facts
    return published is not None and (_contradicts(incident, published) or published == now)


def _contradicts(incident: Incident, published: Mapping[str, Any]) -> bool:
    return any(getattr(incident, name) != value for name, value in published.get(_STATED, {}).items())


def _claims_my_number(incident: Incident, text: str) -> bool:
    """Only a built summary counts, because a typed sentence may deny it in the same words."""
    return incident.has_my_number is False and f"において、{WITH_MY_NUMBER}" in text


def figures_in(text: str) -> set[int]:
    return {int(digits.replace(",", "")) for digits in _FIGURE.findall(unicodedata.normalize("NFKC", text))}


def former_figure(incident: Incident, text: str) -> int | None:
    """A count in `text` that the incident has had and has no more, unless the text also gives the present ones."""
    said = figures_in(text)
    rows = list(incident.quantities.filter(counted=Counted.AFFECTED, value__isnull=False)) if said else []
    now = {row.value for row in rows if not row.is_removed}
    total = total_persons(rows)
    if (now and now <= said) or (total and total.value in said):
        return None
    told = incident.fact_records.values_list("coverage", flat=True) if rows else ()
    totals = {coverage["counts"].get(PERSONS) for coverage in told}
    return min(said & (({row.value for row in rows} | totals) - now), default=None)


def require_present_figures(incident: Incident, text: str) -> None:
    """Raise DomainError for a `former_figure`, or a My Number since ruled out, in a summary that is to go out."""
    if _claims_my_number(incident, text):
        raise DomainError(
            f"事故{incident.receipt_number}は特定個人情報を含みません。"
            f"概要（内容）の「{WITH_MY_NUMBER}」を改めてください。"
        )
    if former := former_figure(incident, text):
        raise DomainError(
            f"事故{incident.receipt_number}の概要（内容）に、変更前の数（{former:,}）が残っています。"
            "現在の件数・人数に改めるか、現在の数を併せて記載してください。"
        )


def _month_words(day: PartialDate) -> str:
    """「令和6年5月」, never the day; the year where no month is known."""
    if occurrence.is_unknown(day):
        return occurrence.display(day)
    if ends := occurrence.ends_of(day):
        return "～".join(dict.fromkeys(map(_month_words, ends)))
    if day.start is None or day.end is None or (day.start.year, day.start.month) != (day.end.year, day.end.month):
        return day.told()
    return occurrence.month_words(day.start) + ("" if day.basis == Precision.DAY else day.qualifier)
