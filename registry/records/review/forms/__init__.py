"""Forms for the review of a proposal."""
