"""Forms for members and their appointments."""
