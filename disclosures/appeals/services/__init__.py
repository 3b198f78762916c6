"""Writes of an appeal."""
