"""Forms for the safeguards pages."""
