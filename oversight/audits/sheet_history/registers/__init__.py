"""Defines, for each register, the rows and fields that make up an entry's change history.

Each module subclasses `base.RegisterEntry`.
"""
