"""A request's deadline, its reminders, and what moves it: corrections (補正), extensions (延長, 特例) and closed days.

Start at `terms.py`, which counts the days.

A request uses the term policy (期限の方針) in force on its day of receipt. A new period (変更) therefore leaves earlier
requests alone, while an edit (編集) recalculates all requests under that policy. `due_on` is stored for sorting, and a
request's page computes it again: after an upgrade of jpholiday, pages are right at once, and `due_on` when the request
is recalculated.
"""
