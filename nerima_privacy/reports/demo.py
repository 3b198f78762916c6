"""見本の区の運用状況: the year that a source has, not issued here, since no source says on which day it went out."""

from nerima_core.history.write_context import SYSTEM
from nerima_privacy.reports.models import AnnualReport, PresumedCompletion, ReportedRegister
from registry.records.demo.demo import DemoWard


def load_reports(ward: DemoWard) -> None:
    """The reports of a demo ward; their figures come from its registers, as in a ward that has long been running."""
    for register in ReportedRegister:
        PresumedCompletion.objects.get_or_create(register=register)
    for item in ward.data.get("annual_reports", []):
        AnnualReport(**item).store_as(SYSTEM, action="load_demo")
