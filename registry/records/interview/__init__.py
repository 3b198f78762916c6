"""Filing by plain questions: the sheets' forms, a few fields a page, and 回答の確認.

Start at `steps.py`; fixtures/interview.toml declares the pages, questions and choices.
"""
