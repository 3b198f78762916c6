"""The list of what began, changed, moved and ended in the six registers during a period (異動一覧).

Start at `events.py`. Nothing is stored: the rows follow from the versions' dates, and corrections from the audit trail.
"""
