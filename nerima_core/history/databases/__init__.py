"""Database backends that sign the audit trail's new rows before each commit."""
