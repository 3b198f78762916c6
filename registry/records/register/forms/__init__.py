"""Forms for accepted records."""
