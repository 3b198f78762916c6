"""見本の区の公表: the criteria of the ward, and the yearly table as it was issued."""

from datetime import date

from incidents.models import PublicationPolicy, YearlyTable
from incidents.publication.sheets import as_it_stands
from nerima_core.history.writing import SYSTEM
from nerima_core.organization.demo import read_fixture
from registry.records.demo.demo import DemoWard


def load_publication(ward: DemoWard) -> None:
    """公表の基準 and 年度の表; after the cases, which the table freezes."""
    for item in ward.data.get("publication_policies", []):
        starts = date.fromisoformat(item["valid_from"]) if item["valid_from"] else None
        policy = PublicationPolicy(**item | {"valid_from": starts})
        policy.store_as(SYSTEM, action="edit_reference")
    data = read_fixture(f"{ward.key}-incidents")
    for item in data.get("tables", []):
        note = f"出典：{data['sources'][data['source']]}　表6。{data['note']}"
        issued = date.fromisoformat(item["issued_on"])
        table = YearlyTable(**item | {"issued_on": issued, "source_note": note})
        table.full_clean()
        table.printed = as_it_stands(table)
        table.save_as(SYSTEM, action="load_demo")
