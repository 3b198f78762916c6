"""A disclosure request as a whole: its receipt, number, page, list, closing and erasure.

Start at `services/receiving.py`; `steps/` has the steps that its page shows.
"""
