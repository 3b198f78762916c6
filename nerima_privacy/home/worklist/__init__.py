"""Arranges tasks into the rows of the home page. Start at `grouping.py`; `home.inbox` reads the tasks."""
