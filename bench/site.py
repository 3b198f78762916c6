"""The export of the public site: the first against bare prints, the second against the first, and its memory."""

import tempfile
from collections.abc import Iterator
from statistics import median

from django.test import override_settings
from django.utils import timezone

from bench.prints import BARE_PRINTS, bare_print
from bench.timing import MEGABYTES, Line, line, milliseconds, peak_megabytes
from history.writing import SYSTEM
from public import activities, papers, setting
from public.site import services

FIRST_TO_BARE, SECOND_TO_FIRST, MEMORY_TO_ZIP = 1.5, 0.4, 3.0


def site_lines(*, is_whole: bool = True) -> Iterator[Line]:
    """Each is measured once. Unless `is_whole`, the 業務登録簿 is closed first, which leaves little to print."""
    known = setting.read(timezone.localdate())
    rows = activities.versions(known, known.today)
    changed, sheets = rows[0], rows.count() if is_whole else 1
    bare = bare_print(papers.paper(changed, known).document)
    one = median(milliseconds(bare) for _ in range(BARE_PRINTS))
    if known.policy and not is_whole:
        known.policy.store_as(SYSTEM, action="load_demo", activity_fields=[])
    with tempfile.TemporaryDirectory(prefix="bench-") as folder, override_settings(VAR_DIR=folder):
        first = milliseconds(services.build)
        yield line("公表サイトの出力：初回／同じ枚数の素のWeasyPrint", [first], [one * sheets], target=FIRST_TO_BARE)
        changed.purpose += "（変更）"
        changed.save_as(SYSTEM, action="load_demo")
        yield line(
            "公表サイトの出力：1件の変更後／初回", [milliseconds(services.build)], [first], target=SECOND_TO_FIRST
        )
        sizes: list[float] = []
        peak = peak_megabytes(lambda: sizes.append(len(services.build().content) / 1_000_000))
        yield line("公表サイトの出力：メモリーの最大／ZIPの大きさ", [peak], sizes, target=MEMORY_TO_ZIP, unit=MEGABYTES)
