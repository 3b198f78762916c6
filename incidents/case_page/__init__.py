"""An incident's page: the next step's form in place, and its paper beside it. Start at `views.py`."""
