"""Each reversible step is taken through its service and reversed; users must then see what they saw before.

`pairs.py` says how a pair is declared. Every module in `tables/` is found by itself.
"""
