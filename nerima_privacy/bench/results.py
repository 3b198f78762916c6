"""測定の結果: what a run found, on which machine, kept under docs/bench and compared with the next one."""

import json
import os
import platform
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Self

import django
from django.conf import settings
from django.db import connection
from django.template.loader import render_to_string
from django.utils import timezone

from nerima_privacy.bench.picture import drawn
from nerima_privacy.bench.timing import Line

FOLDER = settings.BASE_DIR / "docs" / "bench"


@dataclass(frozen=True)
class Result:
    """One run: `rows` in each register, each pair measured `rounds` times at most."""

    measured_on: str
    machine: dict[str, str]
    rows: int
    rounds: int
    lines: list[Line]

    @classmethod
    def of(cls, lines: list[Line], *, rows: int, rounds: int, machine: dict[str, str]) -> Self:
        """What was just measured."""
        return cls(timezone.localdate().isoformat(), machine, rows, rounds, lines)

    @classmethod
    def last(cls, database: str, rows: int, folder: Path = FOLDER) -> Self | None:
        """The one that was kept of the same database and size; None where none can be compared."""
        path = folder / f"{database}-{rows}.json"
        if not path.exists():
            return None
        kept = json.loads(path.read_text(encoding="utf-8"))
        try:
            return cls(**kept | {"lines": [Line(**line) for line in kept["lines"]]})
        except TypeError:  # other keys, of another release
            return None

    def keep(self, folder: Path = FOLDER) -> Path:
        """Write it as JSON and as a picture, in place of the last one; gives the path of the first."""
        path = folder / f"{self.lines[0].database}-{self.rows}.json"
        folder.mkdir(parents=True, exist_ok=True)
        path.write_text(f"{self.as_json()}\n", encoding="utf-8")
        path.with_suffix(".svg").write_text(
            render_to_string("bench/bench.svg", {"result": self, "picture": drawn(self.lines)}), encoding="utf-8"
        )
        return path

    def as_json(self) -> str:
        """The keys of docs/performance.md."""
        return json.dumps(asdict(self), ensure_ascii=False, indent=2)

    def worse_than(self, before: Self) -> list[tuple[Line, Line]]:
        """What became worse beyond the noise, with what it was."""
        known = {line.name: line for line in before.lines}
        pairs = [(line, known[line.name]) for line in self.lines if line.name in known]
        return [(line, old) for line, old in pairs if line.is_worse_than(old)]


def this_machine() -> dict[str, str]:
    """The machine and what runs on it, with the load that others put on it at this moment."""
    memory = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES") / 1024**3
    models = [line for line in Path("/proc/cpuinfo").read_text().splitlines() if line.startswith("model name")]
    with connection.cursor() as cursor:
        cursor.execute("SELECT sqlite_version()" if connection.vendor == "sqlite" else "SHOW server_version")
        version = cursor.fetchone()[0]
    return {
        "processor": models[0].partition(": ")[2] if models else platform.machine(),
        "cores": str(os.cpu_count()),
        "memory": f"{memory:.0f} GB",
        "system": platform.freedesktop_os_release()["PRETTY_NAME"],
        "python": platform.python_version(),
        "django": django.get_version(),
        "database": f"{connection.display_name} {version}",
        "load": f"{os.getloadavg()[0]:.1f}",
    }
