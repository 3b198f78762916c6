"""Views for a proposal's sheets (記録票)."""
