"""Finds who needs a follow-up notice: the Commission if the facts changed, and outsiders if the public explanation did.

Start at `updates.py`. It gets the last message to each audience from `sent_notices.py`.
"""
