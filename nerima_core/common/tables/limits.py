"""The main size limits for imported tables. No real table of a ward comes close to them."""

from nerima_core.common.tables.datatypes import TableError

MEGABYTE = 1024 * 1024
MAX_BYTES = 20 * MEGABYTE
MAX_ROWS = 100_000
OTHER_ROWS = 10_000  # allowed in addition, for titles, headers and totals
MAX_COLUMNS = 200
MAX_SHEETS = 900  # per file; in a Word file, the number of tables
MAX_FILES = 100  # per import; together they may have at most MAX_BYTES
# Excel's own limits: the characters in a cell, and the rows and columns of a sheet.
MAX_CELL = 32_767
LAST_ROW, LAST_COLUMN = 1_048_576, 16_384
MAX_TEXT = 131_072  # characters in a cell being read; the csv module's default limit
MAX_NAME = 200  # characters kept of a sheet's name, which is repeated in the location of each of its rows
MAX_LINE = 2_000_000  # characters of a row of a CSV
TOO_MANY_ROWS = f"行が多すぎます。取り込めるのは{MAX_ROWS:,}行までです。ファイルを分けてください。"

# The `Budget` for one import, regardless of its files' compressed size.
MAX_UNPACKED = 200 * MEGABYTE  # bytes, counting only the parts that are read
MAX_NODES = 12_000_000  # XML elements and attributes; an .xls is charged by its records
MAX_ELEMENTS = 1_200_000  # elements processed singly: rows, shared strings, styles, Word's cells, paragraphs and runs
MAX_REPEATED = 5_000  # non-empty rows that an .ods declares as repeats
MAX_CELLS = 5_000_000  # counted up to the last non-empty cell of each row
MAX_CHARACTERS = 40_000_000  # a shared, repeated or merged text counts each time
MAX_COPIED = 10_000_000  # characters produced by expanding "ditto" (同上, 同左)
MAX_RANGES = 300_000  # merged ranges
MAX_MERGED = 2_000_000  # cells covered by merged ranges
# A smaller budget, for files that are read and checked while the user waits.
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
# An .xlsx is a ZIP archive. A sheet's XML compresses to about a tenth, and rarely to a fiftieth.
MAX_ENTRIES = 4_000
MAX_RATIO = 200
# Below this size a high ratio does no harm (an almost empty sheet).
RATIO_COUNTS_FROM = 10 * MEGABYTE


def check_size(size: int) -> None:
    """Raise TableError if a file of `size` bytes is empty or too large to import."""
    if size == 0:
        raise TableError("ファイルが空です。")
    if size > MAX_BYTES:
        limit, actual = MAX_BYTES // MEGABYTE, -(-size // MEGABYTE)
        raise TableError(f"ファイルが大きすぎます（約{actual:,}MB）。取り込めるのは{limit}MBまでです。")


def check_rows(count: int) -> None:
    """Raise TableError if `count` exceeds MAX_ROWS."""
    if count > MAX_ROWS:
        raise TableError(TOO_MANY_ROWS)


def check_columns(count: int) -> None:
    """Raise TableError if `count` exceeds MAX_COLUMNS."""
    if count > MAX_COLUMNS:
        raise TableError(f"列が多すぎます（{count:,}列）。取り込めるのは{MAX_COLUMNS}列までです。")


def check_text(length: int) -> None:
    """Raise TableError if a cell's `length` exceeds MAX_TEXT."""
    if length > MAX_TEXT:
        raise TableError(f"{MAX_TEXT:,}文字を超えるセルがあります。セルの内容を短くしてください。")


def check_copied(count: int) -> None:
    """Raise TableError if the number of characters produced by expanding "ditto" (同上) cells exceeds MAX_COPIED."""
    if count > MAX_COPIED:
        raise TableError(
            f"「同上」などで繰り返される文字が多すぎます（{MAX_COPIED:,}文字まで）。"
            "元のセルを短くするか、ファイルを分けてください。"
        )


def check_sheets(count: int) -> None:
    """Raise TableError if `count` exceeds MAX_SHEETS."""
    if count > MAX_SHEETS:
        raise TableError(f"シートまたは表が多すぎます。1つのファイルで{MAX_SHEETS}までです。ファイルを分けてください。")


def check_files(sizes: list[int]) -> None:
    """Raise TableError if an import has too many files, an empty file, or too large a total size in bytes."""
    if len(sizes) > MAX_FILES:
        raise TableError(f"ファイルが多すぎます（{len(sizes):,}個）。{MAX_FILES}個ずつに分けて取り込んでください。")
    check_size(min(sizes))
    check_size(sum(sizes))
