"""The letter, the press release and the council's paper, each made from a confirmed account.

`composition.py` words them, and is given no incident. They are issued as any paper is (`incidents.statements`).
"""
