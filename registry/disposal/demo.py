"""見本の区の保存年限: of the kinds whose documents do not say their own; no source names those of the ward."""

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.demo import SAMPLE
from registry.disposal.models import KindRetention
from registry.records.demo.demo import DemoWard
from registry.records.models import RetentionPeriod


def load_retention(ward: DemoWard) -> None:
    """種類ごとの保存年限, as samples."""
    for item in ward.data.get("kind_retention", []):
        row = KindRetention(
            kind=item["kind"],
            period=RetentionPeriod.objects.get(name=item["period"]),
            source_note=f"{SAMPLE}：保存年限の例",
        )
        row.store_as(SYSTEM, action="edit_reference")
