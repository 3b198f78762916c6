"""A request as a case: receipt, number, page, list, closing and erasure.

Start at `services/receiving.py`; `steps/` has the steps that its page shows.
"""
