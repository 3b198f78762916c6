"""Services for planning a proposal and linking it to its activity."""
