"""A request's deadline and what moves it: 補正, 延長, 特例 and closed days; the reminders.

Start at `terms.py`, which counts the days.
"""
