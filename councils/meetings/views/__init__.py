"""Views for meetings."""
