"""The base class of the project's management commands."""

from typing import Any

from django.core.checks import Tags
from django.core.management.base import BaseCommand

from nerima_core.common import municipality


class ProjectCommand(BaseCommand):
    """Checks the settings before it runs, and nothing else.

    The other system checks inspect the source, which is the same at every call, and import every view to do so: that
    doubles the start-up time. `check`, `migrate` and `db_worker` run them all.
    """

    requires_system_checks = [Tags.security]

    def execute(self, *args: Any, **options: Any) -> Any:
        """In the municipality's words."""
        with municipality.holding(reads_on_demand=True):
            return super().execute(*args, **options)
