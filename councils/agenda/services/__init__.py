"""Services for the agenda."""
