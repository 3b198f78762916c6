"""Services for members and their appointments."""
