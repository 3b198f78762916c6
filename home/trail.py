"""はじめの画面のうち、履歴: whether the trail was whole when it was last verified, and what was changed last.

A fragment that the first page fetches: bringing the index up to date may take some tenths of a second.
"""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_GET

from audits.models import IndexedChange, TrailCheck
from audits.trail import indexing
from home import access_changes

SHOWN = 8


@require_GET
def trail_state(request: HttpRequest) -> HttpResponse:
    """履歴のようす: the last verification, and the newest changes."""
    indexing.catch_up()
    changes = IndexedChange.objects.order_by("-sequence")[:SHOWN]
    context = {
        "check": TrailCheck.objects.last(),
        "changes": changes,
        "access_changes": access_changes.recent(timezone.now()),
    }
    return render(request, "home/_trail.html", context)
