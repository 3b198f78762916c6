"""Benchmarks the time and memory of the public site's export.

The first run is compared with plain PDF rendering, and the second run with the first.
"""

import tempfile
from collections.abc import Iterator
from statistics import median

from django.test import override_settings
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_privacy.bench import resident_memory
from nerima_privacy.bench.prints import BARE_PRINTS, bare_print
from nerima_privacy.bench.timing import MEGABYTES, Line, line, milliseconds
from nerima_privacy.public import activities, papers, setting
from nerima_privacy.public.site import services

FIRST_TO_BARE = 1.5
SECOND_TO_FIRST = 0.4
MOST_MEGABYTES = 1000


def site_lines(*, is_whole: bool = True) -> Iterator[Line]:
    """Time the export of the public site, once per measurement, and yield the lines of the benchmark's report.

    Unless `is_whole`, the activity register (業務登録簿) is unpublished first, which leaves little to print.
    """
    known = setting.read(timezone.localdate())
    rows = activities.versions(known, known.today)
    changed, sheets = rows[0], rows.count() if is_whole else 1
    bare = bare_print(papers.paper(changed, known).document)
    one = median(milliseconds(bare) for _ in range(BARE_PRINTS))
    if known.policy and not is_whole:
        known.policy.store_as(SYSTEM, action="load_demo", activity_fields=[])
    with tempfile.TemporaryDirectory(prefix="bench-") as folder, override_settings(VAR_DIR=folder):
        with resident_memory.sampled() as megabytes:
            first = milliseconds(_export)
        yield line("公表サイトの出力：初回／同じ枚数の素のWeasyPrint", [first], [one * sheets], target=FIRST_TO_BARE)
        changed.purpose += "（変更）"
        changed.save_as(SYSTEM, action="load_demo")
        yield line("公表サイトの出力：1件の変更後／初回", [milliseconds(_export)], [first], target=SECOND_TO_FIRST)
        name = "公表サイトの出力：全プロセスのメモリーの最大／1GB"
        yield line(name, [max(megabytes)], [MOST_MEGABYTES], target=1.0, unit=MEGABYTES)


def _export() -> None:
    with tempfile.TemporaryFile() as file:
        services.store_export(services.write_zip(file), actor=SYSTEM)
