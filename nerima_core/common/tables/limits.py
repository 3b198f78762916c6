"""取込みの限度: how large a table may be; the one place that says so. No table of a ward comes near."""

from nerima_core.common.tables.datatypes import TableError

MEGABYTE = 1024 * 1024
MAX_BYTES = 20 * MEGABYTE
MAX_ROWS = 100_000
OTHER_ROWS = 10_000  # titles, headers and totals, beside them
MAX_COLUMNS = 200
MAX_SHEETS = 900  # of one file; tables, in Word
MAX_FILES = 100  # of one import, which together have at most MAX_BYTES
# Excel's own limits: for the texts of one cell, and of a sheet.
MAX_CELL = 32_767
LAST_ROW, LAST_COLUMN = 1_048_576, 16_384
MAX_TEXT = 131_072  # characters of a cell that is read at all, as the csv module has it
MAX_NAME = 200  # characters of a sheet's name that are kept: each of its rows is told by it
MAX_LINE = 2_000_000  # characters of a row of a CSV
TOO_MANY_ROWS = f"行が多すぎます。取り込めるのは{MAX_ROWS:,}行までです。ファイルを分けてください。"

# The `Budget` of one import, whatever its files are packed to.
MAX_UNPACKED = 200 * MEGABYTE  # of the parts that are read
MAX_NODES = 12_000_000  # elements and attributes of their XML; an .xls counts by its records
MAX_ELEMENTS = 1_200_000  # those taken one by one: rows, shared texts, styles, Word's cells, paragraphs and runs
MAX_REPEATED = 5_000  # filled rows that an .ods only says to repeat
MAX_CELLS = 5_000_000  # up to the last filled one of each row
MAX_CHARACTERS = 40_000_000  # a shared, repeated or merged text counts each time
MAX_COPIED = 10_000_000  # characters that 同上 and 同左 stand for
MAX_RANGES = 300_000  # merged ones
MAX_MERGED = 2_000_000  # cells under them
# A smaller budget: what is read and checked while a person waits.
AT_ONCE = {
    "unpacked": 20 * MEGABYTE,
    "nodes": 1_000_000,
    "elements": 100_000,
    "rows": 1_000,
    "cells": 50_000,
    "characters": 1_000_000,
    "ranges": 10_000,
    "merged": 50_000,
}

MAX_HELD = 1_000_000  # nodes in memory at one time
# An xlsx is a zip. XML of a sheet shrinks to a tenth, seldom to a fiftieth.
MAX_ENTRIES = 4_000
MAX_RATIO = 200
# Below this size a high ratio does no harm (an almost empty sheet).
RATIO_COUNTS_FROM = 10 * MEGABYTE


def check_size(size: int) -> None:
    """Refuse a file by its size alone, before it is read: TableError when it is empty or too large."""
    if size == 0:
        raise TableError("ファイルが空です。")
    if size > MAX_BYTES:
        limit, actual = MAX_BYTES // MEGABYTE, -(-size // MEGABYTE)
        raise TableError(f"ファイルが大きすぎます（約{actual:,}MB）。取り込めるのは{limit}MBまでです。")


def check_rows(count: int) -> None:
    """TableError beyond MAX_ROWS."""
    if count > MAX_ROWS:
        raise TableError(TOO_MANY_ROWS)


def check_columns(count: int) -> None:
    """TableError beyond MAX_COLUMNS."""
    if count > MAX_COLUMNS:
        raise TableError(f"列が多すぎます（{count:,}列）。取り込めるのは{MAX_COLUMNS}列までです。")


def check_text(length: int) -> None:
    """TableError beyond MAX_TEXT."""
    if length > MAX_TEXT:
        raise TableError(f"{MAX_TEXT:,}文字を超えるセルがあります。セルの内容を短くしてください。")


def check_copied(count: int) -> None:
    """TableError beyond MAX_COPIED."""
    if count > MAX_COPIED:
        raise TableError(
            f"「同上」などで繰り返される文字が多すぎます（{MAX_COPIED:,}文字まで）。"
            "元のセルを短くするか、ファイルを分けてください。"
        )


def check_sheets(count: int) -> None:
    """TableError beyond MAX_SHEETS."""
    if count > MAX_SHEETS:
        raise TableError(f"シートまたは表が多すぎます。1つのファイルで{MAX_SHEETS}までです。ファイルを分けてください。")


def check_files(sizes: list[int]) -> None:
    """Refuse the files of one import by their number and sizes, before they are read."""
    if len(sizes) > MAX_FILES:
        raise TableError(f"ファイルが多すぎます（{len(sizes):,}個）。{MAX_FILES}個ずつに分けて取り込んでください。")
    check_size(min(sizes))
    check_size(sum(sizes))
