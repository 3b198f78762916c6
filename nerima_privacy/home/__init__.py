"""What greets a user: the tasks (要対応), the calendar, search, the manual, the first set-up and the demo.

Start at `inbox.py`, `worklist/` and `deadline_calendar/`.
"""
