"""Forms for a request's deadlines."""
