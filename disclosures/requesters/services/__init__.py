"""Services for requesters and their representatives."""
