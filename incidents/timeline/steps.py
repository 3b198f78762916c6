"""The case page step for a department's new facts: the office reviews them before any document while the department
waits.
"""

from collections.abc import Collection, Iterator

from django.urls import reverse

from incidents.models import Incident, IncidentStatus
from nerima_core.common.municipality import localize
from nerima_core.web.steps import Button, PendingEvent, Step


def new_fact_steps(incident: Incident, may: Collection[str]) -> Iterator[Step]:
    """Yield the incident page's step for a department's report of new facts: the office reviews, the department waits.

    `may`, the user's permitted actions, decides which is shown. The page annotates `incident` with `has_new_facts`.
    """
    has_new_facts = getattr(incident, "has_new_facts", False)
    title = "追加の報告の確認"
    if "review_new_facts" in may:
        if has_new_facts:
            yield Step(title, button=Button("追加の報告を確認", reverse("review_new_facts", args=[incident.pk])))
    elif "send_new_facts" in may:
        note = "新たに判明したことは、「新しい事実を報告」で伝えてください。"
        if has_new_facts:
            yield Step(
                title,
                note=f"追加の報告を送りました。{note}",
                wait=PendingEvent(localize("情報公開課の確認を待っています")),
            )
        elif incident.status == IncidentStatus.OPEN:
            yield Step(
                localize("情報公開課の対応"), note=note, wait=PendingEvent(localize("情報公開課の対応を待っています"))
            )
