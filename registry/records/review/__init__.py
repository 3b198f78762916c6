"""Review of a proposal: pre-submission checks, comments, comparison with last time, examples and inquiries (照会).

Start at `checks/running.py`.
"""
