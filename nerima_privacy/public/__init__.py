"""What other apps have published, for residents: pages, open data and the feed; `site/` exports them as a ZIP.

Start at `registers.py`; `fields.py` decides what is public (decision 0005).
"""
