"""Views for accepted records."""
