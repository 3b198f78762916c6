"""The two ways to show what a service refuses: in the form that was sent, or as a message on the next page."""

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
    """A refusal ends the block and stands in the bound `form`: beside the field that it names, else above."""
    try:
        yield
    except StaleEdit as conflict:
        conflicts.refuse(form, conflict)
    except (DomainError, ValidationError) as refusal:
        conflicts.tell(form, refusal)


@contextmanager
def errors_to_message(request: HttpRequest) -> Iterator[None]:
    """A refusal ends the block and is shown on the page that follows."""
    try:
        yield
    except DomainError as refusal:
        messages.error(request, str(refusal))
    except ValidationError as refusal:
        messages.error(request, " ".join(refusal.messages))


def refuse_output(request: HttpRequest, found: Sequence[ChangedFact], back: str) -> HttpResponse | None:
    """Instead of a file whose facts differ, a redirect to the page that shows them; None where nothing differs."""
    if not found:
        return None
    messages.error(request, f"{summary(found)}最新の内容にしてから、出力してください。")
    return htmx_redirect(request, back)
