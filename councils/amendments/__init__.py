"""Ordinance amendments (条例改正) with their comparison tables (新旧対照表), until they are enacted and filed.

Start at `services.py`.
"""
