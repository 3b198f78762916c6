"""The interview, in which a clerk fills in a record's sheet by answering plain questions on one page.

Start at `pages.py`; fixtures/interview.toml declares the groups, questions and choices.
"""
