"""Minutes (会議要録): drafting, editing, publishing, correcting and importing them.

Start at `services/minutes.py`.
"""
