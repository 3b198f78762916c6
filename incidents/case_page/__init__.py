"""An incident's case page, with the next step's form in place and its document beside it. Start at `views.py`."""
