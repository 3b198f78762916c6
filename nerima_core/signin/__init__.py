"""Sign-in and sessions. Start at `middleware.py`."""
