"""The base views with which a filing of any register is checked, submitted, reviewed and changed.

`filing.py` shows a whole filing and submits it, `review.py` adds the reviewer's comments, `cells.py` edits one cell,
and `replies.py` answers a comment. `activity_filing` and `records` subclass them with their own services.
"""
