"""Compares closed cases with the current facts at night, so that a page need compare only those written since.

Start at `comparisons.py`.
"""
