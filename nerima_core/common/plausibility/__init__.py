"""Plausibility checks for imported values: clear cases are normalized, and the rest become questions for the user.

`kinds` checks one value, `codes` finds codes that a spreadsheet has damaged, `outliers` compares a row or value with
the others, and `near_duplicates` compares a name with the known ones.
"""
