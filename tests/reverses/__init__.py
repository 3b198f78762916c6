"""Each reversible step is taken through its service and reversed; users must then see what they saw before.

`pairs.py` says how a pair is declared. Every module in `tables/` is found by itself. `undo_walk.py` does
the same for the registers, the renewals and the partners after other steps, which a seed chooses.
"""
