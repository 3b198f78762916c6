"""The one account of an incident for outsiders (対外説明). No text of a department reaches them in any other way.

Start at `versions.py` for what they are given, and at `services.py` for how the office confirms it.
"""
