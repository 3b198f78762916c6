"""The pages on which a filing of any register is checked, handed on, reviewed and changed.

`filing.py` shows a whole filing and hands it on, `review.py` adds the reviewer's comments, `cells.py` asks the question
of one cell, and `replies.py` answers a comment. `activity_filing` and `records` subclass them with their own services.
"""
