"""回答の確認: a draft is checked and corrected on its sheet, and a 変更 starts on the sheet in force.

Start at `margins.py`, which draws the sheet, and `topics.py`, which says what each 変更 link asks.
"""
