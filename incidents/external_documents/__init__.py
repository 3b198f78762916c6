"""The letter, the press release and the council's paper, each made from a confirmed account.

Start at `composition.py`, which words them and is given no incident. `incidents.statements` issues them.
"""
