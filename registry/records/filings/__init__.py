"""The on-screen sheets on which a proposal is checked, corrected and reviewed, and on which a change (変更) starts.

Start at `sheets.py`, which reads the sheet, and `question_groups.py`, which finds the questions behind each edit link.
"""
