"""Export and import of records and partners, and the migration (移行) of a former register (docs/import.md).

Start at `record_tables.py`; `services/legacy_import.py` writes a migrated record.
"""
