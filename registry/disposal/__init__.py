"""Retention periods and disposal. Start at `kinds.py`."""
