"""Every write of an approval, an issue or a sending."""
