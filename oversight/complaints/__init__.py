"""Complaints (苦情) about the handling of personal data, encrypted like disclosure requests. Start at `services.py`."""
