"""Moved to `exchange.importing.report`."""

from exchange.importing.report import as_json, notes, omitted_words, unknown_values

__all__ = ["as_json", "notes", "omitted_words", "unknown_values"]
