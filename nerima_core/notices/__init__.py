"""Jobs, notifications and mail. Start at `jobs.py`."""
