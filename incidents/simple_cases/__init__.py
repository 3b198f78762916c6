"""A one-page procedure for a simple incident, which needs no report and has no unknown facts.

Start at `conditions.py`.
"""
