"""The yearly survey (状況調査) of uses and provisions, from its opening to the departments' answer sheets.

Start at `surveys.py`, which says what a year's survey covers.
"""
