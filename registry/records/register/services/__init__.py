"""Services for accepted records."""
