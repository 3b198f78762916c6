"""The two ways to show what a service refuses: in the form that was sent, or as a message on the next page."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.forms import BaseForm
from django.http import HttpRequest

from history import conflicts
from history.errors import DomainError, StaleEdit


@contextmanager
def refusals_in(form: BaseForm) -> Iterator[None]:
    """A refusal ends the block and stands in the bound `form`: beside the field that it names, else above."""
    try:
        yield
    except StaleEdit as conflict:
        conflicts.refuse(form, conflict)
    except (DomainError, ValidationError) as refusal:
        conflicts.tell(form, refusal)


@contextmanager
def refusals_as_message(request: HttpRequest) -> Iterator[None]:
    """A refusal ends the block and is shown on the page that follows."""
    try:
        yield
    except DomainError as refusal:
        messages.error(request, str(refusal))
    except ValidationError as refusal:
        messages.error(request, " ".join(refusal.messages))
