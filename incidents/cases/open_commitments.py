"""Commitments that outlast an incident's closing: measures, unknown items in a final report (確報), and publication.

The home page tasks, the incident's page and the closing page all read the same rows.
"""

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse
from django.utils import timezone

from incidents.duties.standing import duties_of
from incidents.models import Incident, IncidentStatus, Measure, Statement, StatementKind, StatementSection
from incidents.models.statements import disposed_incidents
from incidents.publication.publishing import PUBLISHING, is_undecided, policy_on, suggestion
from incidents.statements.completeness import LEFT_OPEN
from nerima_core.organization import rules
from nerima_core.organization.models import User


class Commitment(NamedTuple):
    """One outstanding commitment of an incident, for display.

    `url` leads to its form, or is empty if the user has none.
    """

    words: str
    owner: str
    due_on: date | None
    button: str
    url: str


def unknown_items() -> QuerySet[StatementSection]:
    """Return the sections that an incident's latest sent final report (確報) under each law left as unknown.

    A section counts if it has a follow-up date, or if its text says that it is unknown or still open. Cancelled
    incidents, and those whose records were disposed of, are left out.
    """
    finals = Statement.objects.sent().filter(kind=StatementKind.FINAL)
    later = finals.filter(incident=OuterRef("incident"), law=OuterRef("law"), pk__gt=OuterRef("pk"))
    last = finals.filter(~Exists(later)).exclude(incident__in=disposed_incidents().values("document"))
    last = last.exclude(incident__status=IncidentStatus.CANCELLED)
    in_words = Q(text__regex=LEFT_OPEN, is_asked=False) & ~Q(key="events")
    is_open = Q(follow_up_on__isnull=False) | Q(text__regex="不明[（(]理由[：:]") | in_words
    return StatementSection.objects.filter(is_open, statement__in=last, is_removed=False)


def open_commitments_of(incident: Incident, user: User, *, has_final: bool = True) -> Iterator[Commitment]:
    """Yield what remains to be done for an incident: preventive measures, gaps in its final report, publication.

    A gap is an item that the final report (確報) left as unknown. Pass `has_final=False` to save a query if the
    incident is known to have no final report.
    """
    own = rules.permitted(Measure.objects.filter(pk=OuterRef("pk")), user, "report_measure")
    for row in incident.measures.promised().select_related("department").annotate(is_own=Exists(own)):
        owner, url = row.owner.name if row.owner else "", row.get_absolute_url() if row.is_own else ""
        yield Commitment(row.text, owner, row.due_on, "完了を報告", url)
    items: dict[str, list[tuple[str, date | None]]] = {}
    if has_final:
        unknown = unknown_items().filter(statement__incident=incident)
        for law, heading, day in unknown.values_list("statement__law", "heading", "follow_up_on"):
            items.setdefault(law, []).append((heading, day))
    for law, found in items.items():
        headings, days = zip(*found, strict=True)
        button, action, query = "追完の確報を作成", "draft_statement", {"kind": StatementKind.FINAL, "law": law}
        if incident.status == IncidentStatus.CLOSED:
            button, action, query = "対応中に戻す", "reopen_incident", {}
        url = reverse(action, args=[incident.pk], query=query) if rules.may(user, action) else ""
        due_on = min(filter(None, days), default=None)
        yield Commitment(f"確報の追完（不明とした項目：{'、'.join(headings)}）", "", due_on, button, url)
    if (
        incident.publication in PUBLISHING
        and incident.published_on.is_blank
        and incident.status != IncidentStatus.CANCELLED
    ):
        yield Commitment(f"公表（「{incident.get_publication_display()}」に決定済み）", "", None, "", "")
    if is_undecided(incident) and (policy := policy_on(today := timezone.localdate())):
        duties = duties_of(incident, today)
        if not duties.open_points and (told := suggestion(incident, policy, duties)) and told.way:
            url = reverse("decide_publication", args=[incident.pk]) if rules.may(user, "decide_publication") else ""
            yield Commitment(f"公表（基準では「{told.way.label}」。公表方法が未決定です）", "", None, "決定", url)
