"""A file too large is refused by its size."""

import pytest

from nerima_core.common.tables import limits
from nerima_core.common.tables.datatypes import TableError
from tests.exported import read_table


def test_the_refusal_names_the_size_and_the_limit():
    with pytest.raises(TableError, match="約200MB）。取り込めるのは20MBまで"):
        limits.check_size(200 * limits.MEGABYTE)


def test_a_table_over_the_limit_is_not_read():
    with pytest.raises(TableError, match="大きすぎます"):
        read_table("業務.csv", b"a" * (limits.MAX_BYTES + 1))
