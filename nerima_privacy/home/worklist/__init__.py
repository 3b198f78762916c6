"""Arranges tasks into the rows of the home. Start at `piles.py`; `home.inbox` reads the tasks."""
