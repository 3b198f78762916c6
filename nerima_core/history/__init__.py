"""The audit trail (履歴): the tracked base model, its write path, the signed hash chain and the encryption keys.

Start at `models.py` and `chain.py`.
"""
