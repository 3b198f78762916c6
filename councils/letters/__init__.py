"""The two outgoing documents of a consultation (諮問): the consultation letter (諮問書) and the opinion (答申書).

Start at `steps.py`, which gives their order. `letter_texts.py` generates their text.
"""
