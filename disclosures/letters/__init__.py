"""通知書等: a request's letters, from the draft to the issued paper.

Start at `services.py`; `drafting.py` fills a layout with the values of `facts.py`.
"""
