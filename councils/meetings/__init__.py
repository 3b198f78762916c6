"""A meeting: convening (招集), attendance, quorum, votes and results, and their undos.

Start at `services/meetings.py`; `services/outcomes.py` passes a result on to its proposal.
"""
