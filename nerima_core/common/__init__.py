"""National law that several apps need, dates, form rendering, CSV and Excel, and the parsing of typed values."""
