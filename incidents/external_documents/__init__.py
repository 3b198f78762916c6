"""An incident's outward documents: the letter to the persons, the press release and the report to the council.

Each is made from a confirmed public explanation (対外説明). Start at `composition.py`, which composes their text
without access to the incident. `incidents.statements` issues them.
"""
