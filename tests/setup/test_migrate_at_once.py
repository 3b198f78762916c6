"""同時の migrate: the second waits for the first, and only then looks what is missing."""

import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from django.core.management import call_command
from django.core.management.commands import migrate
from django.db import connection

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.both_engines]


def test_two_that_begin_at_once_migrate_one_after_the_other(monkeypatch):
    course = []

    def slowly(*arguments, **options):
        course.append("begins")
        time.sleep(0.2)
        course.append("ends")

    monkeypatch.setattr(migrate.Command, "handle", slowly)

    def one(_):
        try:
            call_command("migrate")
        finally:
            connection.close()

    with ThreadPoolExecutor(2) as both:
        list(both.map(one, range(2)))
    assert course == ["begins", "ends"] * 2
