"""Forms for the publication of incidents."""
