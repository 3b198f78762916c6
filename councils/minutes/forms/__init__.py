"""Forms for minutes (会議要録)."""
