"""Council meetings: convening (招集), attendance, quorum, votes and results, and undoing these steps.

Start at `services/meetings.py`; `services/outcomes.py` applies a result to its proposal.
"""
