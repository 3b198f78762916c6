"""Arranges tasks into the rows of the home. Start at `grouping.py`; `home.inbox` reads the tasks."""
