"""Partners (相手方): who the other side of a 外部委託, 電算結合 or 外部提供 is, and from when.

Start at `replacements.py` for another partner, or at `links.py` for the row of the register to which a sheet points.
"""
