"""Bulk staff moves (一括異動), which reassign many people on one date from one table.

Moves and reorganisations can be cancelled until they take effect.
"""
