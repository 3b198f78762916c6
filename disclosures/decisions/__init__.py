"""Deciding a request: the referral (照会) to departments, the documents found, the decision and 移送.

Start at `services/deciding.py`.

A decision, like an appeal's ruling, is a draft until its letter's 決裁. Documents that are found after a ruling has
quashed a decision are linked to that decision, where the new one, the redaction and the handover look for them.
"""
