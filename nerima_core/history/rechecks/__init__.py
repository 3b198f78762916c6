"""Closed cases are compared with the present facts at night, so that a page compares only those written since.

Start at `comparisons.py`.
"""
