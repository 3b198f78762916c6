"""Tells the user, after a copied fact is saved, how many register entries have become outdated."""

from collections.abc import Sequence

from django.contrib import messages
from django.db.models import Model
from django.http import HttpRequest
from django.utils import timezone

from nerima_core.common.municipality import localize
from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.activities.entry_updates import queries, services
from registry.activities.entry_updates.sources import SOURCES


def announce_outdated_entries(request: HttpRequest, written: Sequence[Model]) -> None:
    """Queue a message saying how many register entries still show text that saving `written` has outdated.

    If the user may not update those entries, the privacy office is notified too. No query runs unless one of the rows
    holds text that entries copy, such as a department's name.
    """
    saved = [row for row in written if any(type(row) in source.saved_in for source in SOURCES)]
    if not (saved and isinstance(request.user, User)):
        return
    for cause, entries in queries.waiting(timezone.localdate()).items():
        sources = {entry.source for entry in entries}
        rows = [row for row in saved if any(type(row) in source.saved_in for source in sources)]
        if not any(cause.subject in (None, row.pk) for row in rows):
            continue
        words = f"{cause.title}により、{queries.count_summary(entries)}の記載が変更後の内容と異なります。"
        if rules.may(request.user, services.UPDATE):
            messages.info(request, f"{words}「変更の一括反映」で、まとめて反映できます。")
        else:
            messages.info(request, words + localize("情報公開課が、まとめて反映します。"))
            services.notify_office(cause, entries)
