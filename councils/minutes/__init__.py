"""会議要録: drafting, editing, publishing and correcting minutes, and their import.

Start at `services/minutes.py`.
"""
