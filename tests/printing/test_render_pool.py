"""印刷機: several processes print what one would have printed, whatever becomes of one of them."""

import os
import signal
from itertools import batched

import pytest
from django.core.cache import caches

from nerima_core.printing import pdf, pdf_cache, render_pool
from nerima_core.printing.batch import CHUNK, Volume
from tests.printing.papers import fold, pages_of
from tests.printing.test_batch import entry, volume


@pytest.fixture(autouse=True)
def nothing_kept():
    """What an earlier test has printed is printed again."""
    caches[pdf_cache.CACHE].clear()


def pressed(entries, size):
    """The volume, and the sheets that were lost, as a press with chunks of `size` makes them."""
    made, lost = Volume("業務登録票", headings=("業務登録番号", "業務の名称")), []
    with render_pool.RenderPool() as printing:
        for left_out in made.add_each(batched(entries, size), printing):
            lost += left_out
    return made, lost


def test_the_volume_of_many_processes_is_that_of_one_byte_for_byte():
    entries = [entry(f"{number:04}-01", f"業務{number}", pages=1 + number % 3 // 2) for number in range(CHUNK + 3)]
    assert pressed(entries, CHUNK)[0].finish() == volume(entries).finish()


def write_or_die(document):
    """As a child prints, but 「致命的」 kills it."""
    if "致命的" in document.html:
        os.kill(os.getpid(), signal.SIGKILL)
    return pdf.write(*document)


def test_a_sheet_that_kills_its_process_is_named_and_the_others_are_printed_in_their_order(
    monkeypatch, expected_warnings
):
    monkeypatch.setattr(render_pool, "_write", write_or_die)
    entries = [entry(f"{number:04}-01", "致命的" if number == 2 else f"業務{number}") for number in range(5)]
    made, lost = pressed(entries, 2)
    assert lost == [entries[2]]
    _, *pages = pages_of(made.finish())
    assert [fold(page).split("名称は")[1] for page in pages] == [
        f"業務{number}。{page}" for page, number in enumerate([0, 1, 3, 4], start=1)
    ]


def write_alone(document):
    """As a child prints, but two sheets in one document are too many for it."""
    if document.html.count("<article") > 1:
        raise ValueError("too many")
    return pdf.write(*document)


def test_sheets_that_can_be_printed_only_one_by_one_are_all_in_the_volume(monkeypatch, expected_warnings):
    monkeypatch.setattr(render_pool, "_write", write_alone)
    entries = [entry(f"{number:04}-01", f"業務{number}") for number in range(2)]
    made, lost = pressed(entries, 2)
    assert lost == []
    assert [line.entry for line in made.listed] == entries
