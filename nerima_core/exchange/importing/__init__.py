"""Turns spreadsheets as offices keep them into a register's rows, with an outcome for every cell (docs/import.md).

`operations` defines what can be applied to a cell range. `cell_markings` stores the operations of a sheet, from the
clerk and from `table_detection`. `entries` builds entries from those markings alone. `cell_cleanup` resolves ditto
marks (同上) and checkboxes. `workbook_reader` runs these steps over the files, and `checks` passes the entries to their
register. `cell_outcomes` and `unresolved_cells` prepare the review page.
"""

from nerima_core.exchange.importing.checks import check, digest, interpret, read, read_all

__all__ = ["check", "digest", "interpret", "read", "read_all"]
