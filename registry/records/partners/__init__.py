"""Partners (相手方): the other party of an outsourcing, linkage or provision record, and its changes over time.

Start at `replacements.py` for a change to another partner, or at `links.py` for how a record is linked to the partner
register.
"""
