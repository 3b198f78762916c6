"""The procedures that a plan requires (必要な手続), their deadline, and a proposal's link to its activity (業務登録).

Start at `procedures.py`.
"""
