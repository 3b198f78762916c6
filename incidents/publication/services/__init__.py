"""Services for the publication of incidents."""
