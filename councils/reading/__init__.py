"""Reads existing minutes (会議要録), from text or Word, as far as they explain themselves."""
