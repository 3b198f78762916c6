"""Services for the import of records."""
