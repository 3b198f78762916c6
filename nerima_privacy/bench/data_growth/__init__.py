"""Compares a ward that has many closed years with one that has a single year (docs/performance.md).

Start at `comparison.py`. `past_years.py` makes the wards, and `pages.py` lists what is opened in them.
"""
