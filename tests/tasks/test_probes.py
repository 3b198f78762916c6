"""A source's probe is kept for the day, so it must not hide a stored value."""

import pytest
from django.utils import timezone

from nerima_core.common import municipality
from nerima_core.organization.models import User
from nerima_core.web.tasks.registry import sources_for
from nerima_privacy.bench.timing import statements


@pytest.mark.django_db
@pytest.mark.quick
def test_building_a_probe_reads_nothing():
    municipality.current()
    day = timezone.localdate()
    reading = []
    for declared in sources_for(User(), day):
        source = type(declared)(User(), day, {}, **declared.options | declared.probe_options())
        if source.has_rows and statements(source.probe):
            reading.append(source.code)
    assert reading == []
