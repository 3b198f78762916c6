"""Views for the agenda."""
