"""Moved to `exchange.rows`."""

from exchange.rows import Line, Omitted, Place, Record, Source

__all__ = ["Line", "Omitted", "Place", "Record", "Source"]
