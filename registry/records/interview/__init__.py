"""Filing by plain questions: the sheets' forms, all questions on one page, and 回答の確認.

Start at `pages.py`; fixtures/interview.toml declares the groups, questions and choices.
"""
