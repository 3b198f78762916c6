"""Views for members and their appointments."""
