"""Views for the safeguards pages."""
