"""A proposal is checked, corrected and reviewed on its sheets, and a 変更 starts on the sheet in force.

Start at `sheets.py`, which reads the sheet, and `question_groups.py`, which says what each 変更 link asks.
"""
