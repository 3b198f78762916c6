"""Services that write the safeguards models."""
