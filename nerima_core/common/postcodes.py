"""Formats postcodes for documents. They are stored as entered, with or without the postal mark (〒)."""

POSTCODE_EXAMPLE = "例：123-4567"
_MARKS_AND_BLANKS = "〒〠〶 \u3000"


def without_postal_mark(postcode: str) -> str:
    return postcode.lstrip(_MARKS_AND_BLANKS)


def with_postal_mark(postcode: str) -> str:
    """Return the postcode after exactly one 〒, or "" if there is no postcode."""
    number = without_postal_mark(postcode)
    return f"〒{number}" if number else ""
