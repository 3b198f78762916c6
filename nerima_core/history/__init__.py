"""The tracked base model, the one write path, the signed chain and the keys. Start at `models.py` and `chain.py`."""
