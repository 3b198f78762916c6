"""Deciding a request: referrals (照会) to departments, the documents found, the decision and transfers (移送).

Start at `services/deciding.py`.

A decision, like an appeal's ruling, is a draft until its letter is approved (決裁). Documents found after a ruling has
overturned a decision are linked to that decision, where the new decision, the redaction and the handover look for them.
"""
