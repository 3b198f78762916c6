"""Services for a request's deadlines."""
