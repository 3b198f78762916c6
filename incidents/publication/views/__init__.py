"""Views for the publication of incidents."""
