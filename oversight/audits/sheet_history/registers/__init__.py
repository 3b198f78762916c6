"""What differs between the registers: the rows and the fields of an entry.

Each module subclasses `base.RegisterEntry`.
"""
