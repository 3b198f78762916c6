"""Views for the review of a proposal."""
