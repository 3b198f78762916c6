"""Compares the present facts with what the Commission, the persons, the press and the public page were last told.

Start at `updates.py`. It finds each audience's last word in `messages.py`, and compares it by `accounts.py`.
"""
