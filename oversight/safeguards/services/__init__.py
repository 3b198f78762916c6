"""Every write of the safeguards."""
