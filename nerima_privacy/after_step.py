"""Middleware that runs follow-up work after any view, such as marking notices read and updating the menu count.

It is middleware because a base view would miss the function views and the admin.
"""

import logging
from dataclasses import dataclass

from django.contrib import messages
from django.http import HttpRequest, HttpResponse

from nerima_core.common.fields import completed_dates
from nerima_core.common.middleware import Middleware
from nerima_core.dispatches.services.stale_approvals import lapse_changed_approvals
from nerima_core.history.request_writes import RequestWrites, watch_writes
from nerima_core.web import menu_counts
from nerima_core.web.tasks.notices import mark_notices_read_after_step
from nerima_privacy.public.site.announcements import announce_site_update
from registry.activities.entry_updates.announcements import announce_outdated_entries

logger = logging.getLogger("nerima_privacy.after_step")


@dataclass(frozen=True)
class AnsweredRequest:
    request: HttpRequest
    response: HttpResponse
    writes: RequestWrites
    date_sentences: list[str]  # messages saying how each date entered without a year was interpreted

    @property
    def is_redirect(self) -> bool:
        """Whether the response is a redirect, which for a form means that it was accepted."""
        return self.response.has_header("Location") or self.response.has_header("HX-Redirect")


class AfterStepMiddleware(Middleware):
    """Middleware that calls each of `FOLLOW_UPS` after the view.

    The view's work is already saved, so a follow-up that fails is only logged.
    """

    def __call__(self, request: HttpRequest) -> HttpResponse:
        date_sentences: list[str] = []
        with watch_writes() as writes, completed_dates.set(date_sentences):
            response = self.get_response(request)
        answered = AnsweredRequest(request, response, writes, date_sentences)
        for follow_up in FOLLOW_UPS:
            try:
                follow_up(answered)
            except Exception:
                logger.exception("%s failed after the view", follow_up.__name__)
        return response


def read_done_notices(answered: AnsweredRequest) -> None:
    mark_notices_read_after_step(answered.request, answered.response)


def store_menu_count(answered: AnsweredRequest) -> None:
    menu_counts.store(answered.request, answered.response, answered.writes)


def lapse_approvals(answered: AnsweredRequest) -> None:
    """After a successful POST, void the approvals of documents whose facts have changed.

    Whether any document is submitted for approval is loaded with the user, so most requests need no query.
    """
    is_write = answered.request.method == "POST" and answered.response.status_code < 400
    if is_write and getattr(answered.request.user, "has_submitted_papers", False):
        lapse_changed_approvals()


def announce_publication(answered: AnsweredRequest) -> None:
    if answered.is_redirect:
        announce_site_update(answered.request, answered.writes.actions)


def announce_copies(answered: AnsweredRequest) -> None:
    if answered.is_redirect:
        announce_outdated_entries(answered.request, answered.writes.rows)


def echo_dates(answered: AnsweredRequest) -> None:
    """After an accepted form, show a message that says how dates without a year were interpreted.

    Without JavaScript, that is otherwise shown beside the field only when the form is rejected.
    """
    if answered.date_sentences and answered.request.method == "POST" and answered.is_redirect:
        messages.info(answered.request, "".join(dict.fromkeys(answered.date_sentences)))


# The messages are shown in this order.
FOLLOW_UPS = (read_done_notices, store_menu_count, lapse_approvals, announce_publication, announce_copies, echo_dates)
