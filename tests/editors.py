"""What a released program sends to the editors of all fields, whose pages now lead to the sheet."""

from uuid import uuid4

from django.utils import timezone

from records.sheets.forms.by_kind import FORMS
from records.sheets.kinds import kind_of
from signin import buffering


def record_values(record):
    """Every field of a record as it is stored."""
    records = record.proposal.records()
    siblings = {
        number: other for number, other in enumerate(records, 1) if type(other) is type(record) and other != record
    }
    form = FORMS[kind_of(record).code](instance=records[records.index(record)], siblings=siblings)
    return {field.name: field.value() for field in form if field.value() is not None and field.value() is not False}


def with_unsaved_input(client, url):
    """The form of an activity or a file, which opens only for who left something unsaved in it."""
    user = client.get("/").wsgi_request.user
    buffering.keep(user, f"{url}#0", uuid4().hex[:20], "{}", at=timezone.now())
    return client.get(url)
