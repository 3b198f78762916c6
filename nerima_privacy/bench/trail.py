"""履歴の速さ: verifying the trail, and eight people who save at the same moment."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from itertools import count

from django.db import connection, models

from nerima_core.history.chain import tables
from nerima_core.history.links import Link
from nerima_core.history.verification import verify
from nerima_core.history.write_context import SYSTEM
from nerima_privacy.bench.rows import ACTION, BenchWard
from nerima_privacy.bench.timing import Line, in_turn, line, milliseconds
from registry.records.models import LinkageVersion

ROUNDS = 3
TO_READING = 4.0  # chosen: no design names it
WRITERS, SAVES = 8, 10
TO_ONE_WRITER = 1.0  # together they are no slower than one after the other


def trail_lines(ward: BenchWard) -> Iterator[Line]:
    """Verifying on both databases; writers at once on PostgreSQL alone, since SQLite has one."""
    yield _verify_line(min(ROUNDS, ward.most_rounds))
    if connection.vendor == "postgresql":
        yield _writers_line(ward)


def _verify_line(rounds: int) -> Line:
    """The whole verification against reading the same rows, each for 1,000 links."""
    thousands = Link.objects.count() / 1000
    sides = in_turn(lambda: list(verify()), _read_everything, rounds)
    whole, floor = ([took / thousands for took in side] for side in sides)
    return line("履歴の検証（1,000件あたり）／同じ行を読むだけ", whole, floor, target=TO_READING)


def _read_everything() -> None:
    """Chain, history rows and registers, each row once."""
    for model in (Link, *tables().values(), *(one.instance_type for one in tables().values())):
        for _ in models.QuerySet(model).order_by("pk").values_list().iterator(2000):
            pass


def _writers_line(ward: BenchWard) -> Line:
    """One save of eight writers at once, each on a row of their own, against one save of a single one."""
    keys = list(LinkageVersion.objects.order_by("-pk").values_list("pk", flat=True)[:WRITERS])
    numbers = count()

    def save(key: int) -> None:
        row = LinkageVersion.objects.get(pk=key)
        for _ in range(SAVES):
            row.purpose = f"{ward.draft.purpose}{next(numbers)}"
            row.save_as(SYSTEM, action=ACTION)

    def elsewhere(key: int) -> None:
        try:
            save(key)
        finally:
            connection.close()

    def together() -> None:
        with ThreadPoolExecutor(WRITERS) as writers:
            list(writers.map(elsewhere, keys))

    save(keys[0])
    alone = milliseconds(lambda: save(keys[0])) / SAVES
    each = milliseconds(together) / (SAVES * len(keys))
    return line("8人が同時に保存（1件あたり）／1人の保存", [each], [alone], target=TO_ONE_WRITER)
