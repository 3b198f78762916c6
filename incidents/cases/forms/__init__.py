"""Forms for an incident as a whole, from its report to its closing."""
