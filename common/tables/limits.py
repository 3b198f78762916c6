"""取込みの限度: how large a table may be; the one place that says so. No table of a ward comes near."""

from common.tables.shapes import TableError

MEGABYTE = 1024 * 1024
MAX_BYTES = 20 * MEGABYTE
MAX_ROWS = 100_000
OTHER_ROWS = 10_000  # titles, headers and totals, beside them
MAX_COLUMNS = 200
MAX_SHEETS = 900  # of one file; tables, in Word
MAX_FILES = 100  # of one import, which together have at most MAX_BYTES
MAX_MERGED = 2_000_000  # cells under merged ranges
# Excel's own limit for the texts of one cell.
MAX_CELL = 32_767

# An xlsx is a zip: what it may unpack to. XML of a sheet shrinks to a tenth, seldom to a fiftieth.
MAX_UNPACKED = 200 * MEGABYTE
MAX_WORD_TEXT = 50 * MEGABYTE  # Word's XML is held in memory whole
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
        raise TableError(f"行が多すぎます。取り込めるのは{MAX_ROWS:,}行までです。ファイルを分けてください。")


def check_columns(count: int) -> None:
    """TableError beyond MAX_COLUMNS."""
    if count > MAX_COLUMNS:
        raise TableError(f"列が多すぎます（{count:,}列）。取り込めるのは{MAX_COLUMNS}列までです。")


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
