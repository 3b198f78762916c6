"""The consistency check (台帳の点検), which finds register entries that no longer match the current facts.

Each app declares its rules in its `consistency_rules.py`.
"""
