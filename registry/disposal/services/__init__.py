"""Services for retention and disposal."""
