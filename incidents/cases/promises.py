"""What outlives an incident's closing: its measures, what a 確報 left unknown, and a publication that was decided.

The tasks, the incident's page and its closing read the same rows.
"""

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse

from incidents.models import Incident, IncidentStatus, Measure, Statement, StatementKind, StatementSection
from incidents.models.statements import disposed_incidents
from incidents.publication.publishing import PUBLISHING
from incidents.statements.completeness import LEFT_OPEN
from organization import rules
from organization.models import User


class Promise(NamedTuple):
    """One line of what is still open; `url` leads to its form, if the user may open that."""

    words: str
    owner: str
    due_on: date | None
    button: str
    url: str


def unknown_items() -> QuerySet[StatementSection]:
    """The items that the last 確報 under a law leaves open. The course of events may tell what was open then."""
    finals = Statement.objects.sent().filter(kind=StatementKind.FINAL)
    later = finals.filter(incident=OuterRef("incident"), law=OuterRef("law"), pk__gt=OuterRef("pk"))
    last = finals.filter(~Exists(later)).exclude(incident__in=disposed_incidents().values("document"))
    last = last.exclude(incident__status=IncidentStatus.CANCELLED)
    is_open = Q(text__regex="不明[（(]理由[：:]") | (Q(text__regex=LEFT_OPEN) & ~Q(key="events"))
    return StatementSection.objects.filter(is_open, statement__in=last, is_removed=False)


def promises_of(incident: Incident, user: User, *, has_final: bool = True) -> Iterator[Promise]:
    """In two queries; one for a caller who knows that there is no 確報."""
    own = rules.permitted(Measure.objects.filter(pk=OuterRef("pk")), user, "report_measure")
    for row in incident.measures.promised().select_related("department").annotate(is_own=Exists(own)):
        owner, url = row.owner.name if row.owner else "", row.get_absolute_url() if row.is_own else ""
        yield Promise(row.text, owner, row.due_on, "完了を報告", url)
    items: dict[str, list[str]] = {}
    unknown = unknown_items().filter(statement__incident=incident)
    for law, heading in unknown.values_list("statement__law", "heading") if has_final else ():
        items.setdefault(law, []).append(heading)
    for law, headings in items.items():
        button, action, query = "追完の確報を作成", "draft_statement", {"kind": StatementKind.FINAL, "law": law}
        if incident.status == IncidentStatus.CLOSED:
            button, action, query = "対応中に戻す", "reopen_incident", {}
        url = reverse(action, args=[incident.pk], query=query) if rules.may(user, action) else ""
        yield Promise(f"確報の追完（不明とした項目：{'、'.join(headings)}）", "", None, button, url)
    if (
        incident.publication in PUBLISHING
        and incident.published_on.is_blank
        and incident.status != IncidentStatus.CANCELLED
    ):
        yield Promise(f"公表（「{incident.get_publication_display()}」に決定済み）", "", None, "", "")
