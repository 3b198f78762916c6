"""Deciding a request: the referral (照会) to departments, the documents found, the decision and 移送.

Start at `services/deciding.py`.
"""
