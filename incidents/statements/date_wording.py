"""How a report to the Commission words an incident's days."""

import re

from incidents import occurrence
from incidents.models import Incident
from nerima_core.common.municipality import localize


def without_receivers(text: str) -> str:
    """Return an overview as it was drafted before the number of receivers was known."""
    return re.sub(r"\n対象の個人情報を受け取った方は、[\d,]+名です。", "", text)


def occurred_words(incident: Incident) -> str:
    """Return the day of occurrence. The fiscal year in which a plain 不明 is counted was entered by nobody."""
    if incident.occurred_on.text == occurrence.UNKNOWN:
        return occurrence.UNKNOWN
    return incident.occurred_words


def known_days(incident: Incident) -> list[str]:
    """Return the days of knowing other than the 発覚日, each under its own label."""
    days = {"所管課が知った日": incident.department_knew_on.told()}
    if not incident.noticed_on and incident.first_known_on != incident.department_knew_on:
        days = {localize("情報公開課が知った日"): incident.office_knew_on.told(), **days}
    return [f"{label}：{day}" for label, day in days.items() if day not in ("", incident.noticed_on.told())]
