"""Compares the present facts with what was printed for the Commission, the persons, the press and the public page.

Start at `updates.py`. It finds each audience's last word in `messages.py`, and compares its record by `accounts.py`.
"""
