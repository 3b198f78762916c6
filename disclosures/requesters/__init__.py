"""Requesters (請求者): their encrypted details, representatives, the search by name, and the access log.

Start at `services/people.py`; `services/names.py` keeps names out of unencrypted text.
"""
