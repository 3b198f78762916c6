"""A request's deadline and what moves it: 補正, 延長, 特例 and closed days; the reminders.

Start at `terms.py`, which counts the days.

A request follows the 期限の方針 of its day of receipt. So a new period (変更) leaves earlier requests alone, while an
edit (編集) recounts all requests under that policy. `due_on` is stored for sorting, and a request's page computes it
again: after an upgrade of jpholiday, pages follow at once, and `due_on` when the request is recounted.
"""
