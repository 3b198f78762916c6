"""Review of a proposal: the checks before submission, comments, comparison with last time, examples and 照会.

Start at `checks/running.py`.
"""
