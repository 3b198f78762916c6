"""Bodies (審議体), their terms and members (委員), and the import of a roster.

Start at `services/members.py`.
"""
