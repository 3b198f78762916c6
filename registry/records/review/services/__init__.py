"""Services for the review of a proposal."""
