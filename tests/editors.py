"""What a released program sends to the editors of all fields, whose pages now lead to the sheet."""

from uuid import uuid4

from django.utils import timezone

from signin import buffering


def with_unsaved_input(client, url):
    """The form of an activity or a file, which opens only for who left something unsaved in it."""
    user = client.get("/").wsgi_request.user
    buffering.keep(user, f"{url}#0", uuid4().hex[:20], "{}", at=timezone.now())
    return client.get(url)
