"""Helpers that show a service's errors in the submitted form, or as a message on the next page."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.forms import BaseForm
from django.http import HttpRequest, HttpResponse

from nerima_core.common.views import htmx_redirect
from nerima_core.history import conflicts
from nerima_core.history.errors import DomainError, StaleEdit
from nerima_core.history.fact_snapshots import ChangedFact, summary


@contextmanager
def errors_to_form(form: BaseForm) -> Iterator[None]:
    """Catch a DomainError, ValidationError or StaleEdit from the block, and add it to the bound form's errors.

    An error that names a field is shown beside that field, and any other above the form.
    """
    try:
        yield
    except StaleEdit as conflict:
        conflicts.add_stale_edit_error(form, conflict)
    except (DomainError, ValidationError) as refusal:
        conflicts.add_service_error(form, refusal)


@contextmanager
def errors_to_message(request: HttpRequest) -> Iterator[None]:
    """Catch a DomainError or ValidationError from the block, and show it as a message on the next page."""
    try:
        yield
    except DomainError as refusal:
        messages.error(request, str(refusal))
    except ValidationError as refusal:
        messages.error(request, " ".join(refusal.messages))


def redirect_if_facts_changed(request: HttpRequest, found: Sequence[ChangedFact], back: str) -> HttpResponse | None:
    """Block a download whose facts have changed: queue an error message and return a redirect to `back`.

    Return None if `found` lists no changed facts.
    """
    if not found:
        return None
    messages.error(request, f"{summary(found)}最新の内容にしてから、出力してください。")
    return htmx_redirect(request, back)
