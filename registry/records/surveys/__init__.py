"""状況調査: the yearly survey of uses and provisions, from its opening to the departments' sheets.

Start at `surveys.py`, which says what a year's survey covers.
"""
