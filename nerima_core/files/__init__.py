"""Stored files, the check for hidden content, and blacking out pages. Start at `services.py`."""
