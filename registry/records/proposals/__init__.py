"""案件: a proposal from its draft to the decision, with its route, its undos and the lists.

Start at `services/steps.py`, which changes its state; `progress.py` has the steps that its page shows.
"""
