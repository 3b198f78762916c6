"""測定の結果: what is kept of a run, and what the next run says of it. Nothing is measured here."""

from pathlib import Path
from xml.etree import ElementTree

import pytest
from django.core.cache import caches
from django.core.files.base import ContentFile
from whitenoise.middleware import WhiteNoiseMiddleware

from nerima_core.files.storage import store
from nerima_privacy.bench.database import own_files
from nerima_privacy.bench.results import Result
from nerima_privacy.bench.timing import Line, line

NAME = "案件の一覧／素の管理画面"


def of_lines(*lines: Line) -> Result:
    return Result.of(list(lines), rows=500, rounds=3, machine={"database": "SQLite 3", "cores": "2"})


@pytest.mark.parametrize(
    ("value", "floor", "target", "unit", "holds"),
    [
        (1.2, 1.0, 1.3, "ms", True),
        (1.4, 1.0, 1.3, "ms", False),
        (7, 7, 7, "statements", True),
        (8, 8, 7, "statements", False),
        (6, 5, 7, "statements", False),
    ],
)
def test_a_line_holds_within_its_target(value: float, floor: float, target: float, unit: str, holds: bool) -> None:
    assert line(NAME, [value], [floor], target=target, unit=unit).holds is holds


def test_a_line_says_least_median_and_slow_end_of_both_sides() -> None:
    found = line(NAME, [*range(1, 101)], [20, 10, 30], target=3)
    assert (found.value_min, found.value, found.value_p95) == (1, 50.5, 95.05)
    assert (found.floor_min, found.floor, found.floor_p95, found.ratio) == (10, 20, 29, 2.525)


@pytest.mark.parametrize(
    ("before", "now", "unit", "is_worse"),
    [
        ([10, 10, 10], [20, 20, 20], "ms", True),
        ([10, 10, 10], [11, 11, 11], "ms", False),
        ([10, 10, 10], [10, 20, 20], "ms", False),  # somebody else took the machine for a while
        ([20, 20, 20], [10, 10, 10], "ms", False),
        ([7], [8], "statements", True),
        ([7], [7], "statements", False),
    ],
)
def test_the_next_run_names_what_became_worse_beyond_the_noise(
    tmp_path: Path, before: list[float], now: list[float], unit: str, is_worse: bool
) -> None:
    of_lines(line(NAME, before, [10], target=3, unit=unit)).keep(tmp_path)
    kept = Result.last("sqlite", 500, tmp_path) or Result.last("postgresql", 500, tmp_path)
    assert kept is not None
    found = of_lines(line(NAME, now, [10], target=3, unit=unit), line("新しい項目", [9], [1], target=1))
    assert [one.name for one, _ in found.worse_than(kept)] == [NAME] * is_worse


def test_the_picture_shows_each_time_with_its_target_and_the_missed_ones_first(tmp_path: Path) -> None:
    lines = [
        line(NAME, [1], [1], target=2),
        line("<遅い>", [9], [1], target=2),
        line("文", [7], [7], target=7, unit="statements"),
    ]
    picture = of_lines(*lines).keep(tmp_path).with_suffix(".svg")
    texts = [text.text for text in ElementTree.parse(picture).getroot().iter("{http://www.w3.org/2000/svg}text")]
    assert texts[3:] == ["<遅い>", "× 9（目標 2）", NAME, "1（目標 2）"]


def test_nothing_is_compared_with_another_size_or_with_other_keys(tmp_path: Path) -> None:
    kept = of_lines(line(NAME, [1], [1], target=2)).keep(tmp_path)
    database = kept.stem.split("-")[0]
    assert Result.last(database, 10_000, tmp_path) is None
    kept.write_text(kept.read_text(encoding="utf-8").replace("value_p95", "value_p90"), encoding="utf-8")
    assert Result.last(database, 500, tmp_path) is None


def test_a_run_does_not_warn_that_no_static_files_were_collected(settings, tmp_path, recwarn) -> None:
    settings.STATIC_ROOT, settings.WHITENOISE_AUTOREFRESH = tmp_path / "static", False
    with own_files():
        WhiteNoiseMiddleware()
    assert not recwarn.list


def test_a_run_stores_and_prints_beside_the_ward_s_own_files() -> None:
    wards_files, wards_prints = store(), caches["prints"]
    with own_files():
        name = store().save("ab/cd/abcd", ContentFile(b"pdf"))
        caches["prints"].set("sheet", b"pdf")
        folder = Path(store().path(name))
        assert folder.exists()
        assert not wards_files.exists(name)
        assert wards_prints.get("sheet") is None
    assert not folder.exists()
    assert not store().exists(name)
