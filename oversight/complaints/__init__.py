"""Complaints (苦情), encrypted as requests are. Start at `services.py`."""
