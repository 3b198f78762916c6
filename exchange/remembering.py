"""The matching of columns and values, kept for the next file with the same headings."""

from collections.abc import Sequence
from dataclasses import replace

from common.tables.sheets import Book
from exchange.models import ImportMatching
from exchange.reading.options import Options
from exchange.reading.understanding import signature
from exchange.registers import Register
from history.writing import Actor


def recall(register: Register, books: Sequence[Book], options: Options) -> tuple[str, Options]:
    """The signature of the files' headings, and `options` over what is remembered for them."""
    key = signature(books, register.resource().columns)
    kept = None if options.is_complete else ImportMatching.objects.filter(register=register.code, signature=key).first()
    if kept is None or not (kept.columns or kept.values):
        return key, options
    values = {
        label: kept.values.get(label, {}) | options.values.get(label, {}) for label in kept.values | options.values
    }
    return key, replace(options, columns=kept.columns | options.columns, values=values, is_remembered=True)


def remember(register: str, key: str, options: Options, *, actor: Actor, reason: str) -> None:
    """Not a value for all rows, nor leave to overwrite: those hold for one file."""
    kept = ImportMatching.objects.filter(register=register, signature=key).first()
    kept = kept or ImportMatching(register=register, signature=key)
    if (kept.columns, kept.values) != (options.columns, options.values):
        kept.columns, kept.values = options.columns, options.values
        kept.save_as(actor, action="import_register", reason=reason)
