"""稼働状況のページ: a word for machines, which anybody may ask for, and the whole for the administrator."""

import logging

from django.conf import settings
from django.contrib.auth.decorators import login_not_required
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_safe
from prometheus_client import CONTENT_TYPE_LATEST

from nerima_core.organization import rules
from nerima_core.signin import visits
from nerima_privacy.operations.health import counting, figures, problems
from nerima_privacy.operations.health.parts import parts

logger = logging.getLogger("home.health.views")  # the released name: log collectors filter by it


@login_not_required
@never_cache
@require_safe
def health_live(request: HttpRequest) -> HttpResponse:
    """応答: the process answers; nothing else is asked."""
    return HttpResponse("live\n", content_type="text/plain")


@login_not_required
@never_cache
@require_safe
def health_ready(request: HttpRequest) -> HttpResponse:
    """準備: 503 while any part is missing. Which one is said in the server's log, not to whoever asks."""
    if missing := [part.name for part in parts() if part.fault]:
        logger.error("not ready: %s", "、".join(missing))
        return HttpResponse("not ready\n", content_type="text/plain", status=503)
    return HttpResponse("ready\n", content_type="text/plain")


@login_not_required
@never_cache
@require_safe
def metrics(request: HttpRequest) -> HttpResponse:
    """計数: for the hosts of the settings; for everybody else there is no such page."""
    if visits.address(request) not in settings.METRICS_HOSTS:
        raise Http404
    return HttpResponse(counting.exposition(), content_type=CONTENT_TYPE_LATEST)


@require_GET
def system_state(request: HttpRequest) -> HttpResponse:
    """稼働状況: each part in words, and what is worth a look."""
    context = {
        "problems": problems.problems(timezone.now()),
        "remarks": problems.remarks(),
        "parts": parts(),
        "release": settings.RELEASE,
        "figures": figures.read(),
        "may_see_queue": rules.may(request.user, "work_queue"),
    }
    return render(request, "operations/system_state.html", context)
