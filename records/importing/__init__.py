"""The records and the partners as tables, for export and import (docs/import-records.md)."""
