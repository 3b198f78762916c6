"""From files as offices keep them to the rows of a register, with a fate for every cell (docs/import.md).

`operations` are what can be said of a range; `layouts` holds what is said of a sheet, by the clerk and
by `proposals`; `entries` follows it and knows no layout of its own; `values` resolves 同上 and tick boxes; `books` runs
them over the files; `checks` hands the entries to their register. `fates` and `open_cells` prepare the review page.
"""

from nerima_core.exchange.importing.checks import check, digest, interpret, read, read_all

__all__ = ["check", "digest", "interpret", "read", "read_all"]
