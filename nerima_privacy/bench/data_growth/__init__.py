"""Benchmarks an installation with many past years of data against one with a single year (docs/performance.md).

Start at `comparison.py`. `past_years.py` generates the data, and `pages.py` lists the pages that are measured.
"""
