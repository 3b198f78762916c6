"""経緯: an incident's timeline, as it is typed, ordered and printed.

Start at `services.py`.
"""
