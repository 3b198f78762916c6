"""The demo ward's incidents, their papers and their publication.

Start at `demo.py`.
"""
