"""Who is owed a further word: the Commission about the facts, and outsiders about the account.

Start at `updates.py`. It finds each audience's last word in `sent_notices.py`.
"""
