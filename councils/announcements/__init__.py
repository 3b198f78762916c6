"""A meeting's announcement (開催案内) on the public site.

Start at `contents.py`, which builds what residents read. `services.py` publishes, withdraws and updates it.
"""
