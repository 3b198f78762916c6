"""Personal files (個人情報ファイル), and the interview that files an activity with its files.

Start at `duties.py`, which says what the ファイル簿 must list.
"""
