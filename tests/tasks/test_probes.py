"""A source's probe is kept for the day, so it must not hide a stored value."""

import pytest
from django.utils import timezone

from bench.timing import statements
from common import municipality
from organization.models import User
from web.tasks.registry import sources_for


@pytest.mark.django_db
@pytest.mark.quick
def test_a_probe_that_reads_the_database_names_what_it_has_read():
    municipality.current()
    day = timezone.localdate()
    reading = []
    for declared in sources_for(User(), day):
        source = type(declared)(User(), day, {}, **declared.options)
        if source.has_rows and statements(source.probe):
            reading.append(source)
    assert reading
    assert [source.code for source in reading if source.probe_settings() is None] == []
