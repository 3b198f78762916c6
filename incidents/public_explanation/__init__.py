"""An incident's single public explanation (対外説明). A department's text reaches outsiders only through it.

Start at `versions.py` for what outsiders are given, and at `services.py` for how the office confirms it.
"""
