"""Follow-ups (要対応事項): things that the council asked a department to answer or do.

Start at `services.py`.
"""
