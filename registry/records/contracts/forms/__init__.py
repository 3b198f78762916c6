"""Forms for contracts, partners, supervision and the yearly renewal."""
