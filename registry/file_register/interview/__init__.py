"""Filing a 業務 and its files by plain questions, 回答の確認, and their change.

Start at `steps.py`; fixtures/filing.toml declares the groups and questions. `cells.py` ties them to the sheet.
"""
