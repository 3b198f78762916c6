"""Demo data: the demo ward's incidents, their documents and their publication.

Start at `demo.py`.
"""
