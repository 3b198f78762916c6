"""The base class of the project's management commands."""

from typing import Any

from django.core.checks import Tags
from django.core.management.base import BaseCommand

from nerima_core.common import municipality


class ProjectCommand(BaseCommand):
    """A management command that runs only the system checks of the settings.

    The other checks inspect the source code, which is the same on every run, and import every view to do so. That
    doubles the start-up time. `check`, `migrate` and `db_worker` run all checks.
    """

    requires_system_checks = [Tags.security]

    def execute(self, *args: Any, **options: Any) -> Any:
        """Run the command with the municipality's details loaded on demand, so that its output uses the local terms."""
        with municipality.cache_scope(reads_on_demand=True):
            return super().execute(*args, **options)
