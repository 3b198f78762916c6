"""Printed sheets for a request's letters."""
