"""A key in a URL or a form may be any number that a column holds."""

import pytest

from nerima_core.common.text import parse_pk


@pytest.mark.parametrize("key", [1, 10**18, 2**60 - 1, 2**63 - 1])
def test_a_key_of_19_digits_is_read(key):
    """A withheld part's key is a digest of 60 bits, so about one in eight has 19 digits."""
    assert parse_pk(str(key)) == key


def test_what_no_column_holds_is_no_key():
    assert {parse_pk(text) for text in ("", "-1", "１", str(2**63), "9" * 5000)} == {None}
