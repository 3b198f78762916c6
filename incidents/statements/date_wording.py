"""Formats an incident's dates for a report to the Commission."""

import re

from incidents import occurrence
from incidents.models import Incident
from nerima_core.common.municipality import localize


def without_receivers(text: str) -> str:
    """Return an overview text without the sentence on how many people received the data.

    This gives the text as it was drafted before that number was known.
    """
    return re.sub(r"\n対象の個人情報を受け取った方は、[\d,]+名です。", "", text)


def occurred_words(incident: Incident) -> str:
    """Return the incident's occurrence date as text.

    An unknown date is just 不明, without the fiscal year in which it is counted, because no user entered that year.
    """
    if incident.occurred_on.text == occurrence.UNKNOWN:
        return occurrence.UNKNOWN
    return incident.occurred_words


def known_days(incident: Incident) -> list[str]:
    """Return labelled lines for when the incident became known, except on its discovery date (発覚日).

    One is for the responsible department. The privacy office gets one only if there is no discovery date and the
    incident was first known on another date than the department's.
    """
    days = {"所管課が知った日": incident.department_knew_on.told()}
    if not incident.noticed_on and incident.first_known_on != incident.department_knew_on:
        days = {localize("情報公開課が知った日"): incident.office_knew_on.told(), **days}
    return [f"{label}：{day}" for label, day in days.items() if day not in ("", incident.noticed_on.told())]
