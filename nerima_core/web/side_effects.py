"""Tells the user which other rows a save has changed."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.contrib import messages
from django.http import HttpRequest

from nerima_core.history import side_effects


@contextmanager
def side_effects_as_message(request: HttpRequest) -> Iterator[None]:
    """Queue a message that names the other rows that the block's services report having changed.

    Let errors propagate out of the block: an error undoes the writes, so no message must be queued.
    """
    with side_effects.collected() as names:
        yield
    if names:
        messages.info(request, f"保存に伴い、つぎの内容も変更しました：{'、'.join(names)}")
