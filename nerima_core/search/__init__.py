"""The search index. Start at `queries.py`."""
