"""A 諮問 has two outgoing papers, its 諮問書 and its 答申書.

Start at `steps.py`, which gives their order. `letter_texts.py` makes their words.
"""
