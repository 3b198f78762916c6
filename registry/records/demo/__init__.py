"""The demo ward's activities, records, papers and surveys.

Start at `demo.py`, with which higher apps register their parts.
"""
