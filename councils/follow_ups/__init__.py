"""要対応事項: what the council asked a department to answer or do.

Start at `services.py`.
"""
