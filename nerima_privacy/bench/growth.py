"""Measures how page times and the move to PostgreSQL grow from 500 rows per register to the benchmark's full size."""

import os
import shutil
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from typing import Any

from django.conf import settings
from django.db import connection
from django.urls import reverse

from nerima_privacy.bench import councils
from nerima_privacy.bench.processes import MANAGE, Usage, usage
from nerima_privacy.bench.rows import BenchWard
from nerima_privacy.bench.timing import MEGABYTES, Line, line, milliseconds
from nerima_privacy.bench.visitors import Visitor

FEW = 500
ROUNDS, IMPORT_ROUNDS = 15, 3
TO_FEW, MEMORY_TO_FEW = 2.0, 1.5
_MOST_MOVED = 10_000  # rows per register; more would take an hour


@dataclass(frozen=True)
class Sample:
    """The measurements taken at one database size.

    `move` is the cost of moving to PostgreSQL. It is None unless the database is SQLite and the run is small enough.
    """

    rows: int
    times: dict[str, list[float]]
    move: Usage | None


def sample(ward: BenchWard, rows: int, *, of_run: int) -> Sample:
    """Time some pages and an import of minutes on the current database, which has `rows` rows per register.

    On SQLite it also measures the move to PostgreSQL, unless the run's full size `of_run` is too large.
    """
    office, rounds = Visitor(ward.office), min(ROUNDS, ward.most_rounds)
    pages = {"情報の流れ": "flow_map", "はじめの画面（情報公開課）": "home", "期限の暦": "due_calendar"}
    times = {name: _warm(partial(office.get, reverse(page)), rounds) for name, page in pages.items()}
    times["会議要録の取込み"] = [councils.import_time() for _ in range(min(IMPORT_ROUNDS, rounds))]
    return Sample(rows, times, _move() if connection.vendor == "sqlite" and of_run <= _MOST_MOVED else None)


def growth_lines(few: Sample, many: Sample) -> Iterator[Line]:
    """Yield benchmark lines that compare the large sample with the small one.

    The samples are taken minutes apart, so the results are reliable only on an idle machine.
    """
    for name, times in many.times.items():
        yield line(f"{name}／{few.rows}件のとき", times, few.times[name], target=TO_FEW)
    if few.move and many.move:
        name, linear = "PostgreSQLへの移行", many.rows / few.rows
        yield line(f"{name}／{few.rows}件のとき", [many.move.milliseconds], [few.move.milliseconds], target=linear)
        memory = [many.move.megabytes], [few.move.megabytes]
        yield line(f"{name}：メモリーの最大／{few.rows}件のとき", *memory, target=MEMORY_TO_FEW, unit=MEGABYTES)


def _warm(call: Callable[[], object], rounds: int) -> list[float]:
    call()
    return [milliseconds(call) for _ in range(rounds)]


def _move() -> Usage:
    """Measure moving the database into a temporary PostgreSQL cluster.

    VAR_DIR is set to the run's own directory, because verification writes the audit trail's anchor there.
    """
    storages: Any = settings.STORAGES
    folder = Path(storages["files"]["OPTIONS"]["location"]).parent
    for path in settings.KEY_FILES.values():
        shutil.copy(path, folder / path.name)
    environment = os.environ | {"VAR_DIR": str(folder)}
    source = f"DATABASE_URL=sqlite:///{connection.settings_dict['NAME']}"
    command = ["env", source, *MANAGE, "move_database", "--to", "$DATABASE_URL"]
    return usage(command, inside=["bash", str(settings.BASE_DIR / "bin" / "with-postgresql")], environment=environment)
