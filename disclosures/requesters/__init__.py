"""請求者: who asks, stored encrypted; representation, the search by name, and the log of each access.

Start at `services/people.py`; `services/names.py` keeps names out of unencrypted text.
"""
