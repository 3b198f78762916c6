"""Pairs of a contract and the linkage (電算結合) for the same service, which are changed, renewed and ended together.

Start at `sheets.py`, which finds the other sheet of a pair.
"""
