"""Compares a ward that has many closed years with one that has a single year (docs/performance.md).

Start at `comparison.py`. `ageing.py` makes the wards, and `pages.py` lists what is opened in them.
"""
