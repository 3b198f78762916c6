"""必要な手続 and 業務登録: the procedures that a plan needs, their deadline, and a proposal's link to its activity.

Start at `procedures.py`.
"""
