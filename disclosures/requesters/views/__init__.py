"""Views for requesters and their representatives."""
