"""Printed sheets for a request as a whole, from its receipt to its closing."""
