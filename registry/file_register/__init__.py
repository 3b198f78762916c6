"""Personal files (個人情報ファイル). The pages on which they are filed are in `registry.activity_filing`.

Start at `duties.py`, which says what the ファイル簿 must list.
"""
