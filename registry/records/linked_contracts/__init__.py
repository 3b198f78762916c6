"""A contract and the 電算結合 of the same service, which change, are renewed and end together.

Start at `sheets.py`, which finds the other sheet of a pair.
"""
