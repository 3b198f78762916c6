"""Views for minutes (会議要録)."""
