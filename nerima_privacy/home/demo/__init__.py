"""Sample data (見本データ) dated relative to the day of loading, added to the ward that `records.demo.demo` loads."""
