"""見本の区の公表: the criteria of the ward, and the yearly table as it was issued."""

from datetime import date

from django.utils import timezone

from incidents.models import Incident, PublicationPolicy, YearlyTable
from incidents.public_explanation.facts import sources_of
from incidents.public_explanation.services import ExplanationInput, version_from
from incidents.public_explanation.status import ExplanationStatus
from incidents.public_explanation.text_suggestions import opening_texts
from incidents.publication.publishing import is_published
from incidents.publication.sheets import as_it_stands
from nerima_core.history.bulk import create_all_as
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.demo import read_fixture
from registry.records.demo.demo import DemoWard


def load_publication(ward: DemoWard) -> None:
    """公表の基準 and 年度の表; after the cases, whose accounts the table freezes."""
    for item in ward.data.get("publication_policies", []):
        starts = date.fromisoformat(item["valid_from"]) if item["valid_from"] else None
        policy = PublicationPolicy(**item | {"valid_from": starts})
        policy.store_as(SYSTEM, action="edit_reference")
    load_accounts()
    data = read_fixture(f"{ward.key}-incidents")
    for item in data.get("tables", []):
        note = f"出典：{data['sources'][data['source']]}　表6。{data['note']}"
        issued = date.fromisoformat(item["issued_on"])
        table = YearlyTable(**item | {"issued_on": issued, "source_note": note})
        table.full_clean()
        table.printed = as_it_stands(table)
        table.save_as(SYSTEM, action="load_demo")


def load_accounts() -> None:
    """Give each case that has none an account in the words of the table or the paper that it came from."""
    versions = []
    for source in sources_of(
        list(Incident.objects.filter(accounts=None, has_private_note=False).select_related("kind"))
    ).values():
        parts, labels = opening_texts(source, None)
        version = version_from(ExplanationInput(parts, labels), source, ExplanationStatus())
        version.number = 1
        version.confirmed_on = source.incident.published_on.end or timezone.localdate()
        version.is_on_page = is_published(source.incident)
        versions.append(version)
    create_all_as(versions, SYSTEM, action="load_demo")
