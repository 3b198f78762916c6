"""Views for the administration of departments, users, layouts and imports."""
