"""Sample data (見本データ) dated relative to the day of loading, on top of the ward that `records.demo.demo` loads."""
