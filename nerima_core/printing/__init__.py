"""Sheet layouts, PDF and Word. Start at `sheets.py`."""
