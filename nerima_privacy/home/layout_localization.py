"""Signal receivers that update the print layouts when the municipality's details change or after a migration.

They are here because `printing` and `organization` do not import each other.
"""

import logging
from io import StringIO
from typing import Any

from django.core.management import call_command
from django.db import DEFAULT_DB_ALIAS
from django.utils import timezone

from nerima_core.common import schema_version
from nerima_core.history.keys import WrongKeys
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Ward
from nerima_core.printing.layouts import reword_layouts
from nerima_core.printing.models import SheetLayout

logger = logging.getLogger("home.layout_words")


def update_layouts_for_ward(sender: Any, rows: list[Ward], **kwargs: Any) -> None:
    """Reword the print layouts' unedited texts to match the municipality's saved details.

    Receives `rows_written`. On the day that the details were first saved, the existing layouts are corrected. On later
    days new versions are started, so that earlier documents print as they did.
    """
    today, trail = timezone.localdate(), list(Ward.history.order_by("history_id"))
    is_set_up = timezone.localdate(trail[0].history_date) < today
    earlier = list(dict.fromkeys(entry.instance.facts for entry in trail))
    reword_layouts(SYSTEM, rows[0].facts, earlier, since=today if is_set_up else None)


def seed_layouts_after_migrate(using: str, **kwargs: Any) -> None:
    """Seed this release's default layouts into a database that already has layouts. Receives `post_migrate`.

    This covers every way of upgrading. An empty database stays empty, so that a backup can be restored or moved into
    it.
    """
    if using != DEFAULT_DB_ALIAS or not schema_version.is_migrated() or not SheetLayout.objects.exists():
        return
    try:
        call_command("seed_layouts", stdout=StringIO())
    except WrongKeys:  # a restore is rehearsed without the ward's keys
        logger.warning(
            "鍵が合わないため、様式の初期値は更新していません。鍵を設定して seed_layouts を実行してください。"
        )
