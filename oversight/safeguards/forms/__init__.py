"""The forms of the safeguards."""
